"""Reads environments from stdin as JSON lines, and imports production's settings with each.

Prints a line for each: `started`, or the error. Each import runs in a fork, which has loaded the
libraries but none of the settings, and so costs a fraction of a new interpreter.
"""

import json
import os
import sys
from importlib import import_module

_LIBRARIES = ("django.db.models", "environs", "redis")


def _import_settings(environment: dict[str, str]) -> str:
    os.environ.update(environment)  # noqa: TID251 settings read the environment
    try:
        import_module("twitter_project.settings.prod")
    except Exception as error:
        return str(error).partition("\n")[0]
    return "started"


if __name__ == "__main__":
    for library in _LIBRARIES:
        import_module(library)
    for line in sys.stdin:
        if os.fork() == 0:
            print(_import_settings(json.loads(line)), flush=True)  # noqa: T201
            os._exit(0)
        if os.wait()[1]:
            sys.exit("the import ended its process")

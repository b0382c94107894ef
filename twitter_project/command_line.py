"""The commands of `manage.py`, which an installed copy calls `microblog`."""

import os
import sys
from collections.abc import Sequence
from importlib.metadata import version

from django.core.exceptions import ImproperlyConfigured
from django.core.management import execute_from_command_line
from django.db import DatabaseError
from environs import EnvError

from common.errors import OUTAGES, ServiceError, one_line
from upkeep.program import INSTALLED, PROGRAM

_SETTINGS = "DJANGO_SETTINGS_MODULE"


def run(arguments: Sequence[str]) -> None:
    """Reports Ctrl-C and errors of the environment or a server in one line, not in a traceback."""
    os.environ.setdefault(_SETTINGS, "twitter_project.settings.dev")
    if PROGRAM.startswith(INSTALLED) and "--version" in arguments:
        print(version(INSTALLED))  # noqa: T201 Django would print its own
        return
    try:
        execute_from_command_line([PROGRAM, *arguments[1:]])
    except (DatabaseError, ServiceError, *OUTAGES) as error:
        _end_for_server(error)
    except (EnvError, ImproperlyConfigured, OSError) as error:
        sys.exit(one_line(error))
    except ModuleNotFoundError as error:
        if not f"{os.environ[_SETTINGS]}.".startswith(f"{error.name}."):
            raise
        sys.exit(f"{_SETTINGS}: there is no module {error.name}")
    except KeyboardInterrupt:
        sys.exit("interrupted")


def _end_for_server(error: Exception) -> None:
    from upkeep.unmigrated import REMEDY, is_unmigrated  # needs the settings

    if is_unmigrated():
        sys.exit(REMEDY)
    if isinstance(error, DatabaseError) and not isinstance(error, OUTAGES):
        raise error
    sys.exit(f"a server does not answer: {one_line(error)}")

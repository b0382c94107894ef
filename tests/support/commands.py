"""Runs Python in a child process with a known environment."""

import json
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from types import MappingProxyType

ROOT = Path(__file__).resolve().parents[2]

# These variables are unset, so that the child process uses embedded backends, whatever the tests
# use.
_UNSET = [
    "DJANGO_SETTINGS_MODULE", "DATABASE_URL", "REDIS_URL", "RABBITMQ_URL",
    "ELASTICSEARCH_URL", "USERS_GRPC", "TWEETS_GRPC", "FEED_GRPC", "SEARCH_GRPC",
    "NOTIFICATIONS_GRPC", "MEDIA_GRPC", "SERVICES", "MEDIA_DIR", "ELASTICSEARCH_INDEX",
    "PYTEST_XDIST_WORKER",
]  # fmt: skip
# Tunes the garbage collector as manage.py does.
_TUNE_GC = "from twitter_project import gc_tuning; gc_tuning.defer_collection()\n"


def make_command(
    *arguments: str, environment: Mapping[str, str] = MappingProxyType({})
) -> list[str]:
    unset = [word for name in _UNSET for word in ("-u", name)]
    settings = [f"{name}={value}" for name, value in environment.items()]
    return ["env", *unset, *settings, sys.executable, *arguments]


def run(
    *command: str, environment: Mapping[str, str] = MappingProxyType({}), stdin: str = ""
) -> subprocess.CompletedProcess[str]:
    """Runs Python with these arguments."""
    if command[0] == "-c":
        command = ("-c", _TUNE_GC + command[1], *command[2:])
    return subprocess.run(
        make_command(*command, environment=environment),
        cwd=ROOT, input=stdin, capture_output=True, text=True, timeout=60, check=False,
    )  # fmt: skip


# Runs the management commands of a JSON list in one process and prints how each ended.
_RUN_EACH = """
import json, sys
from twitter_project import command_line
for command in json.load(sys.stdin):
    name, *options = command.split()
    try:
        command_line.run(["manage.py", name, "--traceback", *options])
        print(json.dumps("it succeeded"))
    except SystemExit as error:
        print(json.dumps(error.code))
    except Exception as error:
        print(json.dumps(f"{type(error).__name__}: {error}"))
"""


def run_each(
    commands: Sequence[str], *, environment: Mapping[str, str]
) -> subprocess.CompletedProcess[str]:
    """Runs management commands one after the other. Prints each outcome as a line of JSON."""
    return run("-c", _RUN_EACH, environment=environment, stdin=json.dumps(commands))

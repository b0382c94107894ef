"""Runs another program to completion."""

import subprocess
from pathlib import Path

from deploy.local.errors import DeployError
from deploy.services.launching import BASE_ENVIRONMENT

_TIMEOUT_SECONDS = 60


def run(*command: str | Path, stdin: str = "", **variables: str) -> str:
    """Runs the command and returns its output, or raises DeployError.

    The error message contains the command line, so do not pass secrets as arguments.
    """
    command_line = " ".join([Path(command[0]).name, *map(str, command[1:])])
    try:
        result = subprocess.run(
            command,
            env=BASE_ENVIRONMENT | variables,
            input=stdin,
            capture_output=True,
            text=True,
            timeout=_TIMEOUT_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise DeployError(f"`{command_line}` did not end within {_TIMEOUT_SECONDS} s") from None
    if result.returncode != 0:
        output = (result.stdout + result.stderr).strip()
        raise DeployError(f"`{command_line}` failed:\n{output[-2000:]}")
    return result.stdout

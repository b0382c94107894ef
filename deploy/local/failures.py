"""Turns the failure of a command into one line for the user, and into an exit status."""

import sys

from deploy.local.errors import DeployError
from deploy.local.interrupts import Interrupted

FAILURES = (Interrupted, DeployError, OSError)


def report_failure(command: str, error: Exception) -> int:
    """Prints the error, and returns the exit status for it."""
    print(f"{command}: {error}", file=sys.stderr)
    return error.exit_status if isinstance(error, Interrupted) else 1

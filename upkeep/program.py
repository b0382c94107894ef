"""The name of the command that the user typed, for messages that name a command."""

import sys
from pathlib import Path

INSTALLED = "microblog"


def find_program(called: Path) -> str:
    """`called` is the file that Python runs."""
    if called.name == "__main__.py":  # python -m microblog
        called = called.parent
    # pipx can install it with a suffix
    return called.name if called.name.startswith(INSTALLED) else "manage.py"


PROGRAM = find_program(Path(sys.argv[0]))

"""The name of the command that the user typed, for messages that name a command."""

import sys
from pathlib import Path

INSTALLED_NAME = "microblog"


def find_program(script: Path) -> str:
    """Returns the command's name for the script that Python runs."""
    if script.name == "__main__.py":  # python -m microblog
        script = script.parent
    # pipx can install it with a suffix
    return script.name if script.name.startswith(INSTALLED_NAME) else "manage.py"


PROGRAM = find_program(Path(sys.argv[0]))

"""Creates files atomically, and never overwrites an existing file."""

import os
import tempfile
from pathlib import Path

from django.core.management.base import CommandError


def create(path: Path, text: str, *, mode: int) -> bool:
    """Creates the file and returns True, or returns False if it already exists."""
    if os.path.lexists(path):
        return False
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.NamedTemporaryFile(dir=path.parent, prefix=f"{path.name}.") as file:
            file.write(text.encode())
            file.flush()
            os.fchmod(file.fileno(), mode)
            os.fsync(file.fileno())
            os.link(file.name, path)
    except FileExistsError:
        return False
    except OSError as error:
        raise CommandError(
            f"can't write {path} ({error.strerror}); correct that, and run init again"
        ) from None
    return True

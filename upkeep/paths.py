"""Tests of paths that raise `OSError` if they cannot tell, for example in a forbidden folder.

The methods of `Path` return False then, so that intact data would look missing.
"""

import stat
from pathlib import Path


def exists(path: Path) -> bool:
    return _find_mode(path) is not None


def is_file(path: Path) -> bool:
    return stat.S_ISREG(_find_mode(path) or 0)


def is_dir(path: Path) -> bool:
    return stat.S_ISDIR(_find_mode(path) or 0)


def _find_mode(path: Path) -> int | None:
    try:
        return path.stat().st_mode
    except FileNotFoundError, NotADirectoryError:
        return None

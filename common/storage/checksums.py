"""Checksums of local files. `restore` imports this module before the settings are loaded."""

import hashlib
from pathlib import Path


def hash_file(file: Path) -> str:
    """Returns the SHA-256 in hexadecimal. Bans and backups store it, so it must not change."""
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()

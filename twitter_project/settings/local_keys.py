"""Keys for development and tests, generated once and kept in a file that git ignores."""

import contextlib
import json
import os
import secrets
import tempfile
from pathlib import Path
from typing import TypedDict

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from django.core.exceptions import ImproperlyConfigured


class Keys(TypedDict):
    secret_key: str
    signing_key: str  # Ed25519, PEM
    verifying_key: str


def keys(path: Path) -> Keys:
    """Returns the keys in the file, creating it if needed. If processes race, the first wins."""
    try:
        return _read_or_create(path)
    except OSError as error:
        raise ImproperlyConfigured(
            f"DATA_DIR: can't write to {path.parent} ({error.strerror}); choose another folder"
        ) from None


def _read_or_create(path: Path) -> Keys:
    if not path.exists():
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        # A temporary file is readable only by this user.
        with tempfile.NamedTemporaryFile("w", dir=path.parent) as file:
            json.dump(generate(), file)
            file.flush()
            with contextlib.suppress(FileExistsError):
                os.link(file.name, path)
    stored_keys: Keys = json.loads(path.read_text())
    return stored_keys


def generate() -> Keys:
    private_key = Ed25519PrivateKey.generate()
    return {
        "secret_key": secrets.token_urlsafe(50),
        "signing_key": private_key.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption(),
        ).decode(),
        "verifying_key": private_key.public_key()
        .public_bytes(serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo)
        .decode(),
    }

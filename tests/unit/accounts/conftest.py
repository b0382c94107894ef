from typing import Any

import bcrypt
import pytest


@pytest.fixture
def hashes(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """A list that gains one element each time a password is hashed."""
    counted: list[int] = []
    real = bcrypt.hashpw

    def count(*args: Any) -> bytes:
        counted.append(1)
        return real(*args)

    monkeypatch.setattr(bcrypt, "hashpw", count)
    return counted

from typing import Any

import bcrypt
import pytest


@pytest.fixture
def hashes(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """One element per hashed password."""
    counted: list[int] = []
    real = bcrypt.hashpw

    def count(*args: Any) -> bytes:
        counted.append(1)
        return real(*args)

    monkeypatch.setattr(bcrypt, "hashpw", count)
    return counted

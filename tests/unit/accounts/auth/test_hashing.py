"""Hashes are Django's, and yield the processor to other work."""

import os
import sys
from typing import Any

import bcrypt
import pytest
from django.contrib.auth.hashers import BCryptSHA256PasswordHasher, check_password, make_password

from accounts.hashers import LowPriorityBCrypt


def test_a_hash_of_djangos_hasher_stays_current() -> None:
    hasher = BCryptSHA256PasswordHasher()
    encoded = hasher.encode("secret", hasher.salt())
    assert check_password("secret", encoded)
    assert not LowPriorityBCrypt().must_update(encoded)


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has a priority for each thread")
def test_only_the_hash_has_a_lower_priority(monkeypatch: pytest.MonkeyPatch) -> None:
    usual, hash_password, seen = os.nice(0), bcrypt.hashpw, []

    def record(*arguments: Any) -> bytes:
        seen.append(os.nice(0))
        return hash_password(*arguments)

    monkeypatch.setattr(bcrypt, "hashpw", record)

    assert check_password("secret", make_password("secret"))
    assert seen == [min(usual + 5, 19)] * 2
    assert os.nice(0) == usual

"""The audit of pictures, their files and their copies."""

from collections.abc import Callable
from io import BytesIO
from typing import Any

import pytest
from django.core.management import CommandError, call_command

from accounts.models import User
from media import files
from media.models import Media, State
from media.services import claims
from tests.support.audit import Audit
from tests.support.uploads import (
    make_picture,
    post_picture,
    stored_keys,
)


@pytest.fixture
def picture(alice: User, sign_in: Any, drain: Callable[[], None]) -> Media:
    post_picture(sign_in(alice), make_picture(alice.id))
    claims.confirm_claims()
    drain()
    return Media.objects.get()


def test_a_file_without_a_row_is_deleted(picture: Media, audit: Audit) -> None:
    files.save("files/stray.jpg", BytesIO(b"x"))
    [found] = audit(only=["media"])
    assert "files/stray.jpg has no row" in found
    assert stored_keys() == set(picture.storage_keys)


def test_a_row_without_a_file_is_removed(picture: Media, audit: Audit) -> None:
    files.delete([picture.file_key])
    [found] = audit(only=["media"])
    assert f"picture {picture.id} has no file" in found
    call_command("audit", wait=0, only=["media"])


def test_an_empty_storage_removes_no_picture(picture: Media) -> None:
    files.delete(picture.storage_keys)
    with pytest.raises(CommandError):
        call_command("audit", wait=0, only=["media"], repair=True)
    assert Media.objects.get().state == State.READY


@pytest.mark.parametrize(
    ("damage", "problem"),
    [
        ({"generation": 7}, "outdated copy"),
        ({"state": State.REMOVED}, "still shown"),
        ({"holder_id": None}, "wrong record"),
        ({"is_hidden": True}, "suspension"),
        ({"user_id": 1}, "deleted account"),
    ],
)
def test_lost_changes_are_repaired(
    picture: Media, audit: Audit, damage: dict[str, Any], problem: str
) -> None:
    Media.objects.update(**damage)
    [found] = audit(only=["media"])
    assert problem in found
    call_command("audit", wait=0, only=["media"])

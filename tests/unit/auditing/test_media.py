"""The audit of pictures, their files and their copies."""

from io import BytesIO
from typing import Any

import pytest
from django.core.management import CommandError, call_command
from PIL import Image
from rest_framework.test import APIClient

from accounts.models import User
from grpc_services.clients.media import load
from media import files
from media.models import Media, State
from media.services import claims, encoding
from messaging.pairing import storage
from tests.support.features.audit import Audit
from tests.support.features.uploads import (
    loads,
    make_image,
    post_image,
    send_file,
    stored_keys,
    tiny_image,
)
from tests.support.fixture_types import Drain, SignIn
from upkeep.auditing import runner


@pytest.fixture
def picture(alice: User, sign_in: SignIn, drain: Drain) -> Media:
    post_image(sign_in(alice), make_image(alice.id))
    claims.confirm_claims()
    drain()
    return Media.objects.get()


def test_a_file_without_a_row_is_deleted(picture: Media, audit: Audit) -> None:
    files.save("files/stray.jpg", BytesIO(b"x"))
    [found] = audit(only=["media"])
    assert "files/stray.jpg has no row" in found
    assert stored_keys() == set(picture.storage_keys)


def test_a_row_without_a_file_is_removed(picture: Media, audit: Audit) -> None:
    files.delete(picture.storage_keys)
    [found] = audit(only=["media"])
    assert f"picture {picture.id} has no file" in found
    call_command("audit", wait=0, only=["media"])


@pytest.mark.parametrize("lost", ["preview_key", "file_key"])
def test_one_file_of_a_small_picture_is_made_from_the_other(
    picture: Media, api: APIClient, lost: str
) -> None:
    files.delete([getattr(picture, lost)])

    call_command("audit", wait=0, only=["media"], repair=True)

    [shown] = api.get(f"/tweet/{picture.holder_id}").json()["tweet"]["media"]
    for url in (shown["url"], shown["preview_url"]):
        assert Image.open(BytesIO(api.get(url).getvalue())).size == (48, 32)
    call_command("audit", wait=0, only=["media"])


def test_an_avatar_is_made_from_its_preview(alice: User, sign_in: SignIn) -> None:
    avatar, client = make_image(alice.id, purpose="avatar"), sign_in(alice)
    assert client.patch("/users/me", {"avatar_id": str(avatar.id)}).status_code == 200
    files.delete([avatar.file_key])

    call_command("audit", wait=0, only=["media"], repair=True)

    [copy] = load(User.objects.get(id=alice.id).avatar)
    assert loads(copy.url)


@pytest.mark.long
def test_a_video_gets_its_poster_again(alice: User, sign_in: SignIn) -> None:
    send_file(sign_in(alice), tiny_image("red", "blue"))
    encoding.encode(encoding.take_next())
    video = Media.objects.get()
    files.delete([video.preview_key])

    call_command("audit", wait=0, only=["media"], repair=True)

    poster = Media.objects.get().preview_key
    assert poster.endswith(".jpg")
    assert stored_keys() == {video.file_key, poster}


@pytest.mark.parametrize("large", [{"width": 4000}, {"kind": "video"}])
def test_the_preview_of_a_lost_file_stays(
    alice: User, large: dict[str, Any], capsys: pytest.CaptureFixture[str]
) -> None:
    picture = make_image(alice.id)
    Media.objects.update(**large)
    files.delete([picture.file_key])

    with pytest.raises(CommandError, match="1 of 1 differences remain"):
        call_command("audit", wait=0, only=["media"], repair=True, allow_mass_deletion=True)

    assert f"copy {picture.file_key} from a backup" in capsys.readouterr().out
    assert (Media.objects.get().state, stored_keys()) == (State.READY, {picture.preview_key})


def test_a_truncated_file_is_reported_and_stays(
    picture: Media, capsys: pytest.CaptureFixture[str]
) -> None:
    files.delete([picture.file_key])
    files.save(picture.file_key, BytesIO(b""))

    with pytest.raises(CommandError, match="1 of 1 differences remain"):
        call_command("audit", wait=0, only=["media"], repair=True, allow_mass_deletion=True)

    assert "has a file of the wrong size" in capsys.readouterr().out
    assert stored_keys() == set(picture.storage_keys)


def test_a_file_that_gives_no_preview_stays(picture: Media) -> None:
    files.delete(picture.storage_keys)
    files.save(picture.file_key, BytesIO(b"x" * picture.file_bytes))

    with pytest.raises(CommandError, match="1 of 1 differences remain"):
        call_command("audit", wait=0, only=["media"], repair=True, allow_mass_deletion=True)

    assert (Media.objects.get().state, stored_keys()) == (State.READY, {picture.file_key})


def test_a_half_copied_storage_removes_no_picture(picture: Media, alice: User) -> None:
    files.delete(picture.storage_keys)
    make_image(alice.id)

    with pytest.raises(CommandError, match=r"delete pictures \(1\).*--allow-mass-deletion"):
        call_command("audit", wait=0, only=["media"], repair=True)

    assert not Media.objects.filter(state=State.REMOVED)


def test_a_small_share_is_deleted_without_the_flag(alice: User) -> None:
    storage.adopt()
    kept = {key for _ in range(20) for key in make_image(alice.id).storage_keys}
    files.save("files/stray.jpg", BytesIO(b"x"))

    call_command("audit", wait=0, only=["media"], repair=True)

    assert stored_keys() == kept


def test_no_batch_is_deleted_before_the_share_is_known(
    alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(runner, "_MAX_SUSPECTS", 1)
    storage.adopt()
    lost, *_ = (make_image(alice.id) for _ in range(20))
    files.delete(lost.storage_keys)
    stray = files.save("files/stray.jpg", BytesIO(b"x"))

    with pytest.raises(CommandError, match=r"pictures \(1\) and files \(1\)"):
        call_command("audit", wait=0, only=["media"], repair=True)

    assert files.exists(stray)
    assert not Media.objects.filter(state=State.REMOVED)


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


@pytest.mark.parametrize("is_deleted", [False, True])
def test_the_record_of_a_picture_in_a_history_is_repaired(
    is_deleted: bool, picture: Media, alice: User, sign_in: SignIn, drain: Drain, audit: Audit
) -> None:
    id, author = picture.holder_id, sign_in(alice)
    author.patch(f"/tweet/{id}", {"media_ids": []})
    if is_deleted:
        author.delete(f"/tweet/{id}")
    drain()
    lost = {"former_holder_id": id, "unused_since": None} if is_deleted else {"holder_id": id}
    Media.objects.update(claimed_at=None, **lost)

    [found] = audit(only=["media"])

    assert "has a wrong record of its use" in found
    assert (Media.objects.get().unused_since is not None) == is_deleted

"""Uploads, their quotas, and the encoding of videos."""

from functools import partial

import pytest
from django.utils import timezone
from PIL import Image
from rest_framework.test import APIClient

from accounts.models import User
from common.errors import TooMany
from common.limits import media as limits
from deploy.local.conditions import wait_until
from media import files
from media.models import Media
from media.processing import Busy, pool, stop_idle_decoders
from media.services import encoding, pruning
from tests.support.features.uploads import (
    loads,
    make_image,
    post_image,
    send_file,
    stored_keys,
    tiny_image,
)
from tests.support.fixture_types import Drain, SignIn
from tests.support.races import run_concurrently
from tests.support.samples.archives import import_file, own_tweet, own_zip
from tests.support.samples.media import encoded
from tests.support.settings import read_settings

GIF = tiny_image("red", "green", "blue")


@pytest.mark.core
def test_an_image_is_ready_at_once_and_its_upload_is_deleted(author: APIClient) -> None:
    answer = send_file(author, alt="teal")
    shown = answer.json()["media"]
    assert (answer.status_code, shown["state"], shown["alt"]) == (200, "ready", "teal")
    assert loads(shown["url"])
    assert loads(shown["preview_url"])
    row = Media.objects.get()
    assert stored_keys() == {row.file_key, row.preview_key}


@pytest.mark.core
def test_a_refused_file_leaves_nothing(author: APIClient) -> None:
    answer = send_file(author, b"no picture")
    assert (answer.status_code, list(answer.json()["error"]["fields"])) == (422, ["file"])
    assert not stored_keys()
    assert not Media.objects.exists()


def test_a_crop_must_lie_inside_the_image(author: APIClient) -> None:
    for crop in ("a", "0,0,1", "0,0,0,1", "0.5,0,0.6,1", "nan,0,1,1", "0,0,inf,1", "-1,0,1,1"):
        assert send_file(author, purpose="avatar", crop=crop).status_code == 422, crop
    assert send_file(author, crop="0,0,1,1").status_code == 422
    assert send_file(author, purpose="avatar", crop="0.3334,0,0.6667,1").status_code == 200


@pytest.mark.core
def test_a_repeated_key_gives_the_first_upload(author: APIClient) -> None:
    assert send_file(author, key="k").json() == send_file(author, key="k").json()
    assert send_file(author, tiny_image("red"), key="k").status_code == 422
    assert len(stored_keys()) == 2


@pytest.mark.django_db(transaction=True)
def test_parallel_requests_with_one_key_make_one_upload(alice: User, sign_in: SignIn) -> None:
    answers = run_concurrently([partial(send_file, sign_in(alice), key="k") for _ in range(3)])
    pruning.prune_media()
    assert {one.json()["media"]["id"] for one in answers} == {str(Media.objects.get().id)}
    assert len(stored_keys()) == 2


@pytest.mark.django_db(transaction=True)
def test_uploads_wait_for_a_decoder_longer_than_background_work(
    alice: User, sign_in: SignIn, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "DECODER_WAIT_SECONDS", 0)
    stop_idle_decoders()  # a decoder takes long to start, so the uploads meet
    responses = run_concurrently([partial(send_file, sign_in(alice)) for _ in range(6)])
    assert [response.status_code for response in responses] == [200] * 6


@pytest.mark.parametrize(
    ("used", "status"), [(limits.QUOTA_DAILY_BYTES, 429), (limits.QUOTA_BYTES, 422)]
)
def test_quotas_hold_for_each_person(
    author: APIClient, alice: User, bob: User, sign_in: SignIn, used: int, status: int
) -> None:
    make_image(alice.id)
    Media.objects.update(file_bytes=used)
    assert send_file(author).status_code == status
    assert send_file(sign_in(bob)).status_code == 200


def test_waiting_videos_hold_back_videos_and_no_images(author: APIClient) -> None:
    for _ in range(limits.QUOTA_WAITING_VIDEOS):
        assert send_file(author, GIF).status_code == 202
    assert send_file(author, GIF).status_code == 429
    assert send_file(author).status_code == 200


def test_a_description_is_checked_and_reaches_the_tweet(
    author: APIClient, alice: User, drain: Drain
) -> None:
    picture = make_image(alice.id)
    tweet = post_image(author, picture)
    describe = partial(author.patch, f"/media/{picture.id}")
    for focus in ({"x": 2, "y": 0}, {"x": "0", "y": 0}, {"x": 0}, [], None):
        assert describe({"focus": focus}).status_code in (400, 422)
    assert describe({"alt": "a" * (limits.MAX_ALT_LENGTH + 1)}).status_code == 422
    describe({"alt": "teal", "focus": {"x": -1, "y": 0.5}})
    drain()
    [shown] = author.get(f"/tweet/{tweet['id']}").json()["tweet"]["media"]
    assert (shown["alt"], shown["focus"]) == ("teal", {"x": -1, "y": 0.5})


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_video_is_encoded_after_its_first_worker_died(author: APIClient) -> None:
    waiting = send_file(author, GIF).json()["media"]
    assert (waiting["state"], waiting["url"]) == ("processing", None)
    assert encoding.take_next()
    assert encoding.take_next() is None
    Media.objects.update(due_at=timezone.now())

    encoding.encode_videos()
    wait_until(lambda: not any(files.iter_keys("uploads")), 60)
    shown = author.get(f"/media/{waiting['id']}").json()["media"]
    assert (shown["state"], shown["kind"]) == ("ready", "gif")
    assert author.head(shown["url"])["Content-Type"] == "video/mp4"


def test_a_video_fails_after_too_many_attempts(author: APIClient) -> None:
    id = send_file(author, GIF).json()["media"]["id"]
    Media.objects.update(attempts=encoding.MAX_ATTEMPTS)
    leased = encoding.take_next()
    assert leased
    encoding.encode(leased)
    shown = author.get(f"/media/{id}").json()["media"]
    assert shown["state"] == "failed"
    assert "upload it again" in shown["error"]
    assert not stored_keys()


def test_pages_serve_the_files_unless_media_has_a_server() -> None:
    assert "media" in read_settings({"SERVICES": "web", "MEDIA_GRPC": ""})["SERVICES"]
    assert read_settings({"SERVICES": "web", "MEDIA_GRPC": "127.0.0.1:1"})["SERVICES"] == ["web"]


@pytest.mark.slow
def test_a_busy_server_responds_with_503_and_an_import_waits(
    author: APIClient, alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "DECODER_IMAGE_SECONDS", 0.05)
    stop_idle_decoders()
    monkeypatch.setattr(pool, "FILE_FAULT_CPU_SHARE", 1000)  # as if the decoder had got no CPU time
    slow = encoded(Image.new("L", (6000, 6000)), "JPEG")
    tweet = own_tweet(1, media=[{"path": "a.jpg"}])

    response = send_file(author, slow)

    assert (response.status_code, response["Retry-After"]) == (503, "1")
    with pytest.raises(TooMany):
        import_file(alice, own_zip({"tweets.jsonl": tweet, "a.jpg": slow}))


@pytest.mark.slow
def test_a_video_that_never_finishes_in_time_is_given_up(
    author: APIClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    send_file(author, GIF)
    monkeypatch.setattr(limits, "DECODER_VIDEO_SECONDS", 0.001)
    monkeypatch.setattr(
        pool, "FILE_FAULT_CPU_SHARE", 10**6
    )  # as if the decoder had got no CPU time
    monkeypatch.setattr(encoding, "MAX_ATTEMPTS", 1)
    with pytest.raises(Busy):
        encoding.encode(encoding.take_next())
    Media.objects.update(due_at=timezone.now())

    encoding.encode(encoding.take_next())

    assert Media.objects.get().error == "the file could not be processed; upload it again"

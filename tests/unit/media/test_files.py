"""Files are stored and served alike from a folder and from S3."""

from datetime import timedelta

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from media import files, names
from media.models import Media, State
from media.services import pruning
from tests.support.features.uploads import (
    loads,
    make_image,
    send_file,
    stored_keys,
    tiny_image,
)

CONTENT = tiny_image()
SIZE = len(CONTENT)


@pytest.fixture(params=["folder", "s3"], autouse=True)
def _storage(request: pytest.FixtureRequest) -> None:
    if request.param == "s3":
        request.getfixturevalue("s3")


@pytest.fixture
def url(alice: User) -> str:
    picture = make_image(alice.id, holder_id=1, visibility="public")
    return names.url_of(picture, picture.file_key)


def test_a_file_is_private_and_not_sniffed(api: APIClient, url: str) -> None:
    answer = api.get(url, headers={"Accept": "image/*"})
    assert answer.getvalue() == CONTENT
    assert (answer["Content-Type"], answer["X-Content-Type-Options"]) == ("image/jpeg", "nosniff")
    assert answer["Cache-Control"].startswith("private")
    assert api.get(url, headers={"If-None-Match": answer["ETag"]}).status_code == 304


def test_ranges(api: APIClient, url: str) -> None:
    expected = {
        "0-1": (206, f"bytes 0-1/{SIZE}", CONTENT[:2]),
        "10-": (206, f"bytes 10-{SIZE - 1}/{SIZE}", CONTENT[10:]),
        "10-99999": (206, f"bytes 10-{SIZE - 1}/{SIZE}", CONTENT[10:]),
        "-5": (206, f"bytes {SIZE - 5}-{SIZE - 1}/{SIZE}", CONTENT[-5:]),
        **dict.fromkeys((f"{SIZE}-", "-0"), (416, f"bytes */{SIZE}", b"")),
        **dict.fromkeys(("5-1", "-", "0-1,4-5", "x"), (200, None, CONTENT)),
    }
    for asked, result in expected.items():
        answer = api.get(url, headers={"Range": f"bytes={asked}"})
        assert (answer.status_code, answer.get("Content-Range"), answer.getvalue()) == result
    assert api.get(url, headers={"Range": "bytes=0-1", "If-Range": '"x"'}).getvalue() == CONTENT


def test_other_names_and_lost_files_are_not_found(api: APIClient, url: str) -> None:
    for wrong in (url[:-5] + ".jpg", url[:-3] + "html", url + "é", url.partition("-")[0]):
        assert not loads(wrong)
    files.delete(stored_keys())
    assert api.get(url).status_code == 404


def test_an_upload_from_its_arrival_to_its_deletion(author: APIClient) -> None:
    answer = author.get(send_file(author).json()["media"]["url"])
    assert len(answer.getvalue()) == int(answer["Content-Length"]) > 0
    assert [files.is_older(key, timedelta(hours=1)) for key in stored_keys()] == [False, False]
    Media.objects.update(state=State.REMOVED)
    pruning.prune_media()
    assert not stored_keys()

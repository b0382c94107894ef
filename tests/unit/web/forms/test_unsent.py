"""Texts that could not be sent, from browsers without scripts."""

import random

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from accounts.models import User
from common.http import transfers
from common.limits import media
from tests.support.factories import PASSWORD
from tests.unit.web.conftest import Visit
from tweets.models import Tweet

LONG = "".join(map(chr, random.Random(1).choices(range(0x4E00, 0x9FFF), k=2000)))


def photo(size: int = 200_000) -> SimpleUploadedFile:
    return SimpleUploadedFile("photo.png", bytes(size))


@pytest.mark.parametrize(
    ("path", "text_field", "file_field", "size"),
    [
        ("/compose", "content", "file_1", 200_000),
        ("/compose", "content", "file_1", 100),
        ("/settings/profile", "bio", "avatar", 200_000),
    ],
)
def test_a_text_beside_a_file_returns_after_the_log_in(
    alice: User, client: Client, path: str, text_field: str, file_field: str, size: int
) -> None:
    sent = client.post(path, {text_field: "Half a thought", file_field: photo(size)})
    client.post("/login", {"email": alice.email, "password": PASSWORD})

    page = client.get(path).text

    assert sent["Location"] == f"/login?next={path}"
    assert ">Half a thought</textarea>" in page
    assert "Add your files and their descriptions again" in page


def test_a_text_outlives_too_many_uploads(
    alice: User, visit: Visit, monkeypatch: pytest.MonkeyPatch
) -> None:
    client = visit(alice)
    monkeypatch.setattr(media, "MAX_ARRIVING_PER_PERSON", 0)

    refused = client.post("/compose", {"content": "Half a thought", "file_1": photo()})

    assert (refused.status_code, "Back to your text" in refused.text) == (429, True)
    assert ">Half a thought</textarea>" in client.get("/compose").text


def test_only_the_beginning_of_one_refused_upload_is_read(db: None, client: Client) -> None:
    with transfers.reading_refused():
        second = client.post("/compose", {"content": "Hi", "file_1": photo()})
    late = client.post("/compose", {"file_1": photo(), "content": "Hi"})

    assert "unsent" not in second.cookies
    assert "unsent" not in late.cookies


def test_the_text_of_another_site_is_not_kept(db: None) -> None:
    form, headers = {"content": "Hi", "file_1": photo()}, {"Sec-Fetch-Site": "cross-site"}

    refused = Client(enforce_csrf_checks=True).post("/compose", form, headers=headers)

    assert (refused.status_code, "unsent" in refused.cookies) == (403, False)


def test_a_text_that_no_cookie_holds_stays_in_the_page(db: None, client: Client) -> None:
    page = client.post("/messages/@bob", {"content": LONG})
    part = client.post("/compose", {"content": LONG}, headers={"HX-Request": "true"})

    assert f'name="content" value="{LONG}"' in page.text
    assert "Log in in a new tab" in page.text
    assert (part.status_code, "another tab" in part["X-Reason"]) == (403, True)


def test_a_form_that_lost_its_button_with_its_files_is_not_posted(
    alice: User, visit: Visit
) -> None:
    client = visit(alice)

    page = client.post("/compose", {"content": "For tomorrow", "lost_files": "yes"})

    assert ">For tomorrow</textarea>" in page.text
    assert not Tweet.objects.exists()

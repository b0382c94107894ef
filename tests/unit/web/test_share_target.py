"""Other apps share texts, links and photos, which open in the composer."""

import json
import re
from html import unescape
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from PIL import Image

from accounts.models import User
from tests.unit.web.conftest import Visit
from tweets.models import Tweet

# The system's share sheet is no page of the site.
FROM_SHARE_SHEET = {"X-Page-Version": "", "Sec-Fetch-Site": "none"}
URL = "https://example.org/a"


def read_text(page: str) -> str:
    return unescape(re.search(r'(?s)<textarea name="content".*?>(.*?)</textarea>', page)[1])


def make_photo() -> SimpleUploadedFile:
    file = BytesIO()
    Image.new("RGB", (40, 30), "red").save(file, "JPEG")
    return SimpleUploadedFile("photo.jpg", file.getvalue())


@pytest.mark.parametrize(
    ("query", "text"),
    [
        ({"text": "</textarea><b>Hi"}, "</textarea><b>Hi"),
        ({"title": "News", "text": "Look", "url": URL}, f"News\nLook\n{URL}"),
        ({"title": "News", "text": f"News {URL}", "url": URL}, f"News {URL}"),
        ({"text": f"{URL}bc", "url": URL}, f"{URL}bc\n{URL}"),
        ({"text": "雪" * 900}, "雪" * 900),
        ({}, ""),
    ],
)
def test_a_link_fills_the_composer(alice: User, visit: Visit, query: dict, text: str) -> None:
    page = visit(alice).get("/share", query, follow=True).text

    assert read_text(page) == text
    assert 'data-autosave="link-' in page  # the text on Home is kept
    assert not Tweet.objects.exists()


def test_photos_are_attached_and_nothing_is_posted(alice: User, visit: Visit) -> None:
    target = Client().get("/about/manifest.json").json()["share_target"]
    names, client = target["params"], visit(alice)
    files = [make_photo(), SimpleUploadedFile("broken.jpg", b"\0\1\2"), make_photo()]
    form = {names["text"]: "At the lake", names["files"][0]["name"]: files}

    page = client.post(target["action"], form, headers=FROM_SHARE_SHEET, follow=True).text

    assert read_text(page) == "At the lake"
    assert "“broken.jpg”" in page
    assert not Tweet.objects.exists()
    ids = re.findall(r'name="media_id" value="(\d+)"', page)
    client.post("/compose", {"content": "At the lake", "media_id": ids, "media_alt": ["", ""]})
    assert len(json.loads(Tweet.objects.get().media)) == 2


def test_a_reload_keeps_the_text_and_the_first_ten_photos(alice: User, visit: Visit) -> None:
    client, form = visit(alice), {"text": "At the lake", "files": [make_photo() for _ in range(11)]}
    url = client.post("/share", form, headers=FROM_SHARE_SHEET)["Location"]
    assert "Only the first 10 pictures" in client.get(url).text

    page = client.get(url).text

    assert (read_text(page), page.count('name="media_id"')) == ("At the lake", 10)


def test_a_link_shows_no_upload_of_somebody_else(alice: User, bob: User, visit: Visit) -> None:
    url = visit(alice).post("/share", {"files": make_photo()}, headers=FROM_SHARE_SHEET)["Location"]

    assert "/media/files/" in visit(alice).get(url).text
    assert "/media/files/" not in visit(bob).get(f"{url}&media_id=x").text


def test_another_site_cannot_upload(alice: User, visit: Visit) -> None:
    client = visit(alice)
    client.handler.enforce_csrf_checks = True
    headers = FROM_SHARE_SHEET | {"Sec-Fetch-Site": "cross-site"}

    assert client.post("/share", {"files": make_photo()}, headers=headers).status_code == 403


@pytest.mark.parametrize("has_photo", [False, True])
def test_the_text_outlasts_a_log_in(alice: User, visit: Visit, has_photo: bool) -> None:
    form = {"text": "At the lake", "files": [make_photo()] * has_photo}
    response = Client().post("/share", form, headers=FROM_SHARE_SHEET)
    client = visit(alice)
    client.cookies["unsent"] = response.cookies["unsent"].value

    page = client.get("/share", follow=True).text

    assert unescape(response["Location"]).replace("%2F", "/") == "/login?next=/share"
    assert read_text(page) == "At the lake"
    assert ("Add your files" in page) is has_photo

"""Forms with files, as browsers without scripts send them."""

import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from accounts.models import User
from tests.support.samples.form_files import stripes
from tests.support.samples.media import animated_gif
from tests.unit.web.conftest import Visit
from tweets.models import Tweet

SCRIPT = {"hx-request": "true"}


def file(content: bytes, name: str = "photo.png") -> SimpleUploadedFile:
    return SimpleUploadedFile(name, content)


def upload(client: Client) -> str:
    answer = client.post("/compose/media", {"file": file(stripes("red"))}, headers=SCRIPT)
    return str(answer.json()["media"]["id"])


def kept_ids(page: str) -> list[str]:
    return re.findall(r'name="media_id" value="(\d+)"', page)


@pytest.mark.core
def test_a_form_sent_twice_posts_once_and_another_file_posts_again(
    alice: User, visit: Visit
) -> None:
    client = visit(alice)

    first, again, other = (
        client.post("/compose", {"key": "k", "file_1": file(stripes(colour))})["Location"]
        for colour in ("red", "red", "blue")
    )

    assert first == again != other
    assert Tweet.objects.count() == 2


def test_a_bad_file_is_named_and_all_else_is_kept(alice: User, visit: Visit) -> None:
    bad = {"file_1": file(b"Text", "<notes>.png"), "alt_1": "My notes"}
    good = {"file_2": file(stripes("red")), "alt_2": "A red square"}

    answer = visit(alice).post("/compose", {"content": "Look", "sensitive": "on"} | bad | good)

    assert (answer.status_code, len(kept_ids(answer.text))) == (422, 1)
    for part in ("&lt;notes&gt;.png", "My notes", "A red square", "Look", '"sensitive" checked'):
        assert part in answer.text


def test_a_video_stays_in_the_form_while_it_is_processed(alice: User, visit: Visit) -> None:
    page = visit(alice).post("/compose", {"file_1": file(animated_gif())}).text

    assert "still being processed" in page
    assert 'data-label="No preview"' in page
    assert len(kept_ids(page)) == 1


def test_a_removed_picture_is_not_posted(alice: User, visit: Visit) -> None:
    client = visit(alice)
    ids = [upload(client), upload(client)]
    form = {"media_id": ids, "media_alt": ["Dropped", "Wanted"], "media_removed": ids[0]}

    page = client.post("/compose", form, follow=True).text

    assert ("Dropped" in page, 'alt="Wanted"' in page) == (False, True)


def test_pictures_outlive_an_ended_session(alice: User, visit: Visit) -> None:
    client, stranger = visit(alice), Client()
    media_id = upload(client)

    stranger.post("/compose", {"media_id": media_id, "media_alt": "Red"})
    client.cookies["unsent"] = stranger.cookies["unsent"].value

    assert kept_ids(client.get("/compose").text) == [media_id]


def test_an_upload_is_its_owners_alone(alice: User, bob: User, visit: Visit) -> None:
    media_id, client = upload(visit(alice)), visit(bob)

    answers = [
        client.get(f"/compose/media/{media_id}"),
        client.post("/compose", {"media_id": media_id, "media_alt": "Mine"}),
        client.post("/settings/profile", {"display_name": "Bob", "avatar_id": media_id}),
    ]

    assert [answer.status_code for answer in answers] == [404, 422, 422]
    assert not any("/media/files/" in answer.text for answer in answers)


def test_a_bad_profile_picture_is_explained_at_its_field(alice: User, visit: Visit) -> None:
    form = {"avatar": file(b"Text"), "header": file(stripes("red"))}

    page = visit(alice).post("/settings/profile", form).text

    assert re.search(r'id="avatar-status"[^>]*>[^<]*JPEG', page)
    assert re.search(r'name="header_id" value="\d+"', page)

"""The form that edits a tweet."""

import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from accounts.models import User
from grpc_services.clients.media import load
from media.models import Media
from tests.support.features.polls import read_poll, vote
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image
from tests.support.samples.form_files import stripes
from tests.unit.web.conftest import Visit
from tweets.models import Tweet, TweetVersion

CAKE = {"content": "Cake?", "poll_1": "Yes", "poll_2": "No"}


@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_a_changed_option_resets_the_votes_after_a_warning(
    alice: User, bob: User, visit: Visit
) -> None:
    client = visit(alice)
    page = client.post("/compose", CAKE | {"poll_expires_in": "300"})["Location"]
    id = Tweet.objects.get().id
    vote(Person(bob), id, 0)

    client.post(f"{page}/edit", CAKE | {"content": "Cake?\r\n", "poll_expires_in": "3600"})
    warned = client.post(f"{page}/edit", CAKE | {"content": "Ban cats?", "poll_2": "Never"})

    assert "This change resets the poll. 1 person has voted" in warned.text
    assert ">Ban cats?</textarea>" in warned.text
    assert '<input type="checkbox" name="votes" value="reset" required autofocus>' in warned.text
    assert (Tweet.objects.get().content, read_poll(Person(bob), id)["num_voters"]) == ("Cake?", 1)

    client.post(
        f"{page}/edit", CAKE | {"content": "Ban cats?", "poll_2": "Never", "votes": "reset"}
    )

    assert Tweet.objects.get().content == "Ban cats?"
    assert read_poll(Person(bob), id)["num_voters"] == 0


@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_a_description_is_saved_with_the_text_or_not_at_all(alice: User, visit: Visit) -> None:
    client, file = visit(alice), SimpleUploadedFile("photo.png", stripes("red"))
    page = client.post("/compose", {"content": "Lok", "file_1": file})["Location"]
    [media_id] = re.findall(r'name="media_id" value="(\d+)"', client.get(f"{page}/edit").text)

    form = {"content": "Look", "media_id": media_id, "media_alt": "<Red>"}
    assert client.post(f"{page}/edit", form | {"content": "a" * 300}).status_code == 422
    assert Media.objects.get().alt == ""

    client.post(f"{page}/edit", form)

    assert 'alt="&lt;Red&gt;"' in client.get(page).text
    assert ">&lt;Red&gt;</textarea>" in client.get(f"{page}/edit").text
    assert TweetVersion.objects.count() == 2


def test_a_form_without_scripts_adds_moves_and_removes_pictures(alice: User, visit: Visit) -> None:
    ids = [str(make_image(alice.id).id) for _ in range(3)]
    client, page = visit(alice), f"/@alice/{Person(alice).post(media_ids=ids)}"
    form = {
        "content": "hello",
        "media_id": ids,
        "media_alt": ["Lake", "Hill", "Wood"],
        "media_place": [1, 2, 1],
        "media_removed": ids[1],
        "file_1": SimpleUploadedFile("photo.png", stripes("red")),
        "alt_1": "Stripes",
    }
    assert "stays in those versions until you delete" in client.get(f"{page}/edit").text

    client.post(f"{page}/edit", form)

    assert [one.alt for one in load(Tweet.objects.get().media)] == ["Wood", "Lake", "Stripes"]
    assert f"/media/files/{ids[1]}-" in client.get(f"{page}/history").text


def test_a_refused_form_keeps_its_new_picture(alice: User, visit: Visit) -> None:
    page, file = f"/@alice/{Person(alice).post()}", SimpleUploadedFile("photo.png", stripes("red"))

    refused = visit(alice).post(f"{page}/edit", {"content": "a" * 300, "file_1": file})

    assert f'<img src="/media/files/{Media.objects.get().id}-' in refused.text
    assert not Tweet.objects.get().media


def test_the_pictures_of_a_history_wait_for_a_press(alice: User, bob: User, visit: Visit) -> None:
    author, media_ids = Person(alice), [str(make_image(alice.id).id)]
    id = author.post("@bob look", visibility="mentioned", media_ids=media_ids)
    author.edit(id, "@bob look here")

    page = visit(bob).get(f"/@alice/{id}/history").text

    assert page.count("/media/files/") > 0
    assert "/media/files/" not in re.sub("<details.*?</details>", "", page, flags=re.DOTALL)

"""The last release and this code share polls with names, and posts with ten options or photos."""

from pathlib import Path

import pytest

from accounts.models import User
from tests.formats.released_code import authorize, serve_released
from tests.support.features.polls import ask, read_poll, read_voters, vote
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image

pytestmark = [
    pytest.mark.real,
    pytest.mark.long,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("empty_redis"),
]

TEN_DAYS = [f"May {day}" for day in range(1, 11)]


def test_the_last_release_changes_a_vote_and_keeps_the_polls_names(
    alice: User, bob: User, tmp_path: Path
) -> None:
    author, voter = Person(alice), Person(bob)
    id = ask(author, options=TEN_DAYS, shows_voters=True)
    vote(author, id, 0)
    vote(voter, id, 8)
    read_poll(voter, id)  # now it is cached

    with serve_released(tmp_path) as released:
        authorize(released, bob)
        cached = released.get(f"/tweet/{id}").json()["tweet"]["poll"]
        released.post(f"/tweet/{id}/vote", json={"choices": [9]}).raise_for_status()

    assert (cached["shows_voters"], cached["choices"]) == (True, [8])
    assert read_poll(voter, id)["choices"] == [9]
    assert read_voters(author, id) == {"alice": [0], "bob": [9]}


def test_this_code_warns_the_voters_in_a_poll_of_the_last_release(
    alice: User, bob: User, tmp_path: Path
) -> None:
    voter, poll = Person(bob), {"options": TEN_DAYS, "shows_voters": True}
    with serve_released(tmp_path) as released:
        authorize(released, alice)
        id = released.post("/tweet", json={"content": "When?", "poll": poll}).json()["tweet"]["id"]
        released.get(f"/tweets?ids={id}").raise_for_status()  # now it is cached

        assert read_poll(voter, id)["shows_voters"]
        assert vote(voter, id, 9, shows_voters=False).status_code == 409
        vote(voter, id, 9)

        [listed] = released.get(f"/tweet/{id}/voters").json()["users"]
        assert (listed["username"], listed["choices"]) == ("bob", [9])


def test_an_edit_at_the_last_release_keeps_ten_photos(alice: User, tmp_path: Path) -> None:
    author, photo_ids = Person(alice), [str(make_image(alice.id).id) for _ in range(10)]
    id = author.post("one", media_ids=photo_ids)

    with serve_released(tmp_path) as released:
        authorize(released, alice)
        edit = {"content": "two", "media_ids": photo_ids[::-1]}
        released.patch(f"/tweet/{id}", json=edit).raise_for_status()

    [tweet] = author.client.get(f"/tweets?ids={id}").json()["tweets"]
    assert tweet["content"] == "two"
    assert [photo["id"] for photo in tweet["media"]] == photo_ids[::-1]

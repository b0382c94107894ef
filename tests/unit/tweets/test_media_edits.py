"""Edits that add, remove and reorder media."""

from typing import Any

import pytest
from django.core.management import call_command

from accounts.models import User
from common.limits import media
from media.models import Ban, Media, State
from media.services import changes
from moderation.models import Snapshot
from search.index import index
from tests.support.features.moderation import CaseAdminClient, make_moderator, report
from tests.support.features.timelines import Person
from tests.support.features.uploads import loads, make_image, pass_a_day, prune
from tests.support.fixture_types import Drain
from tests.unit.access.test_visibility_table import clean_index  # noqa: F401 fixture
from tests.unit.moderation.test_own_data import grant_appeal
from tweets.models import TweetMedia, TweetVersion
from tweets.selectors.own_data import OWN_DATA


@pytest.fixture
def author(alice: User) -> Person:
    return Person(alice)


def upload(owner: Person, alt: str = "") -> str:
    return str(make_image(owner.id, alt=alt).id)


def edit(author: Person, tweet_id: int, *media_ids: str, **fields: Any) -> Any:
    return author.client.patch(f"/tweet/{tweet_id}", {"media_ids": media_ids, **fields})


def history(reader: Person, tweet_id: int, field: str = "id") -> list[list[str]]:
    """The media of each version, newest first."""
    versions = reader.client.get(f"/tweet/{tweet_id}/history").json()["versions"]
    return [[attachment[field] for attachment in version["media"]] for version in versions]


def post_and_remove(author: Person, content: str = "Look", **options: Any) -> tuple[int, str]:
    """Returns the ids of a tweet, and of a picture that only its first version has."""
    picture = upload(author)
    id = author.post(content, media_ids=[picture], **options)
    assert edit(author, id).status_code == 200
    return id, picture


@pytest.mark.core
def test_each_version_keeps_its_own_media(author: Person, drain: Drain) -> None:
    lake, hill = upload(author, "Lake"), upload(author, "Hill")
    id = author.post()

    for media_ids in ([lake], [lake, hill], [hill, lake], [hill, lake], [], [hill]):
        assert edit(author, id, *media_ids).status_code == 200
    drain()
    pass_a_day()
    prune()

    assert history(author, id) == [[hill], [], [hill, lake], [lake, hill], [lake], []]
    assert all(loads(url) for urls in history(author, id, "url") for url in urls)
    call_command("audit", wait=0, only=["media"])


def test_a_version_of_format_4_gets_no_later_picture(author: Person) -> None:
    id, picture = author.post("One"), upload(author)
    author.edit(id, "Two")
    TweetVersion.objects.update(descriptions=None)

    edit(author, id, picture)

    assert history(author, id) == [[picture], [], []]


def test_a_refused_edit_changes_nothing(author: Person, bob: User) -> None:
    own = upload(author)
    id = author.post("", media_ids=[own])
    _, in_a_history = post_and_remove(author)
    video = str(make_image(author.id, kind="video").id)
    refused = {
        "content: must not be empty": [],
        "no such upload": [upload(Person(bob))],
        "another tweet has this upload": [upload(author), in_a_history],
        "twice": [own, own],
        "a video, GIF or sound": [own, video],
    }

    for problem, media_ids in refused.items():
        assert problem in edit(author, id, *media_ids).json()["error"]["message"]

    assert history(author, id) == [[own]]
    assert TweetMedia.objects.count() == 2


def test_the_versions_have_a_limit_of_uploads(author: Person) -> None:
    id, size = author.post(), media.MAX_PER_TWEET
    for _ in range(media.MAX_PER_HISTORY // size):
        assert edit(author, id, *(upload(author) for _ in range(size))).status_code == 200

    assert "20 uploads in all" in edit(author, id, upload(author)).json()["error"]["message"]


@pytest.mark.usefixtures("clean_index")
def test_search_and_the_media_tab_follow_the_edit(author: Person, drain: Drain) -> None:
    gaining, losing = author.post(), author.post(media_ids=[upload(author)])

    def find() -> set[int]:
        drain()
        index().refresh()
        hits = author.client.get("/search", {"q": "has:media"}).json()["results"]
        tab = author.client.get("/users/alice/tweets", {"only": "media"}).json()["tweets"]
        feed = [tweet for tweet in author.feed()["tweets"] if tweet["media"]]
        assert len(hits) == len(tab) == len(feed) == 1
        return {int(tweet["id"]) for tweet in (*hits, *tab, *feed)}

    assert find() == {losing}
    edit(author, gaining, upload(author))
    edit(author, losing)
    assert find() == {gaining}


def test_a_removed_picture_loses_its_url_with_its_tweet(author: Person, drain: Drain) -> None:
    id, _ = post_and_remove(author, "look", visibility="followers")
    drain()
    _, [url] = history(author, id, "url")
    assert loads(url)

    author.delete(id)
    drain()

    assert not loads(url)


def test_a_later_reader_neither_sees_nor_reports_a_removed_picture(
    author: Person, bob: User, carol: User
) -> None:
    id, picture = post_and_remove(author, "@bob look", visibility="mentioned")
    author.edit(id, "@bob @carol look")

    for reader in (Person(bob), Person(carol)):
        assert report(reader, author, id).status_code == 200

    assert history(Person(carol), id) == [[]]
    copies = Snapshot.objects.filter(tweet_id=id).order_by("id")
    assert [[str(one["id"]) for one in copy.pictures] for copy in copies] == [[picture], []]


def test_a_removed_picture_goes_a_day_after_its_tweet(author: Person, drain: Drain) -> None:
    id, _ = post_and_remove(author)
    author.delete(id)
    drain()
    assert not TweetMedia.objects.exists()

    pass_a_day()
    prune()

    assert not Media.objects.exists()


def test_delete_media_removes_the_uploads_of_all_versions(author: Person, drain: Drain) -> None:
    id, _ = post_and_remove(author)
    edit(author, id, upload(author))

    author.client.delete(f"/tweet/{id}?delete_media=true")
    drain()

    assert list(Media.objects.values_list("state", flat=True)) == [State.REMOVED] * 2


def test_a_moderators_removal_bans_a_removed_picture_until_an_appeal(
    author: Person, drain: Drain
) -> None:
    id, picture = post_and_remove(author)
    desk = CaseAdminClient(make_moderator("mod"), author.id)

    action_id = desk.act("remove", id)
    drain()

    assert Media.objects.get().state == State.REMOVED
    assert not Ban.objects.get(id=picture).is_lifted
    grant_appeal(author, desk, action_id)
    drain()
    assert Ban.objects.get(id=picture).is_lifted


def test_a_picture_that_moderators_remove_leaves_the_history(author: Person, drain: Drain) -> None:
    id, _ = post_and_remove(author)

    changes.remove(Media.objects.all())
    drain()

    assert (history(author, id), TweetMedia.objects.count()) == ([[], []], 0)


def test_the_authors_mark_goes_with_the_last_picture(author: Person) -> None:
    id = author.post(media_ids=[upload(author)], sensitive=True)

    assert edit(author, id).json()["tweet"]["sensitive"] is False


def test_no_edit_of_media_escapes_a_moderators_mark(author: Person, drain: Drain) -> None:
    id = author.post(media_ids=[upload(author)])
    CaseAdminClient(make_moderator("mod"), author.id).act("sensitive", id)
    drain()

    assert edit(author, id).json()["tweet"]["sensitive"] is True
    assert edit(author, id, upload(author)).status_code == 403


def test_a_moderators_mark_veils_the_media_of_earlier_versions(
    author: Person, drain: Drain
) -> None:
    id, _ = post_and_remove(author)
    desk = CaseAdminClient(make_moderator("mod"), author.id)

    def read_first_version() -> Any:
        drain()
        return author.client.get(f"/tweet/{id}/history").json()["versions"][-1]

    action_id = desk.act("sensitive", id)
    assert read_first_version()["sensitive"] is True
    desk.undo(action_id)
    assert read_first_version()["sensitive"] is False


def test_an_export_has_the_media_of_each_version(author: Person) -> None:
    _, picture = post_and_remove(author)
    source = OWN_DATA["tweets"]

    [row] = source.serialize(list(source.select(author.id)))

    assert (row["media"], [one["id"] for one in row["versions"][0]["media"]]) == ([], [picture])

"""The facts that operators look for reach the index, and stay current."""

import sqlite3
from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest
from rest_framework.test import APIClient

from accounts import services as accounts
from accounts.models import User
from common.errors import Unavailable
from grpc_services.domain.link_previews import LinkPreview
from media.models import Media
from media.services import changes
from search import handlers
from search.backends.sqlite import SqliteIndex
from search.backends.sqlite.tables import CURRENT_TABLES
from search.index import STALE, index
from search.indexing import audit
from search.indexing.outdated import rewrite_outdated
from search.text import analysis, spellings
from tests.support.factories import TweetFactory
from tests.support.features.moderation import CaseAdminClient, make_moderator
from tests.support.features.search import document
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tweets.events import tweet_created
from tweets.models import Tweet
from tweets.services.backfill import backfill_tweets
from tweets.services.link_previews import remove_previews, store_previews

Count = Callable[[str], int]


@pytest.fixture
def count(as_bob: APIClient, drain: Drain, refresh: Callable[[], None]) -> Count:
    def count(q: str) -> int:
        drain()
        refresh()
        return int(as_bob.get("/search", {"q": q}).json()["total"])

    return count


def test_traits_follow_every_change(count: Count, as_alice: APIClient, alice: User) -> None:
    poll = {"options": ["yes", "no"], "expires_in": 3600}
    asked = as_alice.post("/tweet", {"content": "Tea?", "poll": poll}).json()["tweet"]["id"]
    body = {"content": "@bob example.com", "media_ids": [str(make_image(alice.id).id)]}
    reply = as_alice.post(f"/tweet/{asked}/reply", body | {"language": "de"}).json()["tweet"]["id"]
    assert count("has:poll") == count("to:alice @bob has:link has:media lang:de") == 1
    assert audit.recheck([int(asked), int(reply)]) == {}

    as_alice.patch(f"/tweet/{reply}", {"content": "Oui", "language": "fr"})
    assert count("lang:fr has:media -has:link -@bob") == 1

    changes.remove(Media.objects.all())
    assert count("has:media") == 0

    accounts.suspend(user_id=alice.id)
    assert count("lang:fr") == 0
    accounts.restore(user_id=alice.id)
    assert count("lang:fr") == 1


def test_a_moderators_mark_reaches_the_index(
    count: Count, as_alice: APIClient, alice: User
) -> None:
    id = int(as_alice.post("/tweet", {"content": "Tea"}).json()["tweet"]["id"])
    desk = CaseAdminClient(make_moderator("mona"), alice.id)

    action_id = desk.act("sensitive", id)
    assert (count("is:sensitive"), audit.recheck([id])) == (1, {})

    desk.undo(action_id)
    assert (count("is:sensitive"), audit.recheck([id])) == (0, {})


def test_other_texts_follow_every_change(count: Count, as_alice: APIClient, alice: User) -> None:
    poll = {"options": ["green tea", "coffee"], "expires_in": 3600}
    body = {"content": "Which one", "content_warning": "breakfast", "poll": poll}
    asked = as_alice.post("/tweet", body).json()["tweet"]["id"]
    otter, heron = (make_image(alice.id, alt=alt).id for alt in ("An otter", "A heron"))
    body = {"content": "", "media_ids": [str(otter), str(heron)]}
    shown = as_alice.post("/tweet", body).json()["tweet"]["id"]
    assert count('which breakfast "green tea"') == count("otter heron") == 1
    assert count('"tea coffee"') == 0
    assert audit.recheck([int(asked), int(shown)]) == {}

    as_alice.patch(f"/tweet/{asked}", {"content_warning": "drinks"})
    as_alice.patch(f"/media/{otter}", {"alt": "A beaver"})
    assert (count("breakfast OR otter"), count("drinks OR beaver")) == (0, 2)

    changes.remove(Media.objects.filter(id=heron))
    assert (count("heron"), count("beaver")) == (0, 1)

    accounts.suspend(user_id=alice.id)
    assert count("beaver") == 0
    accounts.restore(user_id=alice.id)
    assert count("beaver") == 1


def add_preview(tweet_id: int) -> None:
    preview = LinkPreview(url="https://example.com/a", host="example.com", title="Otters return")
    store_previews({tweet_id: preview})


def test_a_preview_is_found_by_its_title_until_it_is_removed(count: Count, alice: User) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content="https://example.com/a")

    add_preview(tweet.id)
    assert count("otters") == 1
    assert audit.recheck([tweet.id]) == {}

    remove_previews([tweet.id])
    assert (count("otters"), count("example.com")) == (0, 1)


def test_documents_of_earlier_versions_get_the_titles_of_previews(
    count: Count, alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content="https://example.com/a")
    add_preview(tweet.id)
    count("otters")
    index().clear()
    with monkeypatch.context() as earlier:
        earlier.setattr(analysis, "VERSION", 2)
        earlier.setattr(CURRENT_TABLES, "write_texts", "REPLACE INTO texts VALUES (?, ?, 2, ?)")
        handlers.add([tweet_created(tweet, ())])
    accounts.suspend(user_id=alice.id)  # copies the document, which stays outdated
    accounts.restore(user_id=alice.id)
    assert count("otters") == 0
    assert list(index().iter_outdated_ids()) == [tweet.id]

    rewrite_outdated()

    assert count("otters") == 1


@pytest.fixture
def earlier_tweet(count: Count, alice: User, monkeypatch: pytest.MonkeyPatch) -> Tweet:
    """Returns a tweet that 0.6.0 has indexed, without the spelling "koeln"."""
    tweet = TweetFactory.create(user_id=alice.id, content="Köln", content_warning="Karneval")
    count("köln")
    index().clear()
    with monkeypatch.context() as earlier:
        earlier.setattr(analysis, "VERSION", 3)
        earlier.setattr(spellings, "find_in_text", lambda text: [])
        earlier.setattr(CURRENT_TABLES, "write_texts", "REPLACE INTO texts VALUES (?, ?, 3, ?)")
        handlers.add([tweet_created(tweet, ())])
    return tweet


def test_documents_of_earlier_versions_get_new_spellings(
    count: Count, earlier_tweet: Tweet
) -> None:
    assert (count("köln"), count("koeln")) == (1, 0)
    assert list(index().iter_outdated_ids()) == [earlier_tweet.id]

    rewrite_outdated()

    assert (count("koeln karneval"), audit.recheck([earlier_tweet.id])) == (1, {})


def test_the_audit_accepts_the_tokens_of_earlier_versions(earlier_tweet: Tweet) -> None:
    assert audit.recheck([earlier_tweet.id]) == {}


@pytest.mark.parametrize("field", ["content", "content_warning"])
def test_the_audit_finds_a_wrong_text_of_an_earlier_version(
    earlier_tweet: Tweet, field: str
) -> None:
    Tweet.objects.filter(id=earlier_tweet.id).update(**{field: "Bonn"})

    assert audit.recheck([earlier_tweet.id]) == {earlier_tweet.id: STALE}


def test_documents_and_events_of_earlier_versions_get_other_texts(
    count: Count, alice: User
) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content_warning="spoiler")
    earlier = document(1, tweet.content, user_id=alice.id, traits=("lang:und",), other_texts=None)
    index().write([replace(earlier, id=tweet.id)])
    queued = TweetFactory.create(user_id=alice.id, content_warning="spoiler")
    handlers.add([replace(tweet_created(queued, ()), other_texts=())])
    accounts.suspend(user_id=alice.id)  # copies the documents, which stay outdated
    accounts.restore(user_id=alice.id)
    assert count("spoiler") == 0

    rewrite_outdated()

    assert count("spoiler") == 2
    assert list(index().iter_outdated_ids()) == []


def test_documents_and_events_of_earlier_versions_get_traits(count: Count, alice: User) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content="Hallo @bob", language="de")
    index().write([replace(document(1, tweet.content, user_id=alice.id), id=tweet.id)])
    queued = TweetFactory.create(user_id=alice.id, language="de")
    handlers.add([replace(tweet_created(queued, ()), language="")])
    assert (count("hallo from:alice"), count("lang:de")) == (1, 0)

    rewrite_outdated()
    assert (count("lang:de"), count("@bob")) == (2, 0)

    backfill_tweets(tweet_ids=[tweet.id])
    assert count("@bob") == 1


@pytest.mark.usefixtures("closed_index", "empty_redis")
def test_rewriting_is_retried_at_once_after_an_outage() -> None:
    for _ in range(2):
        with pytest.raises(Unavailable):
            rewrite_outdated()


@pytest.mark.parametrize(
    "statement",
    [
        "DROP TABLE traits",
        "DROP TABLE texts",
        "REPLACE INTO entries VALUES ({}, 2, 0, 1, 'new', 0, NULL)",
    ],
)
def test_sqlite_finds_the_writes_of_earlier_versions(tmp_path: Path, statement: str) -> None:
    path, tweet = str(tmp_path / "search.sqlite3"), document(1, traits=("lang:de",))
    SqliteIndex(path).write([tweet])
    assert list(SqliteIndex(path).iter_outdated_ids()) == []

    with closing(sqlite3.connect(path)) as database, database:
        database.execute(statement.format(tweet.id))

    assert list(SqliteIndex(path).iter_outdated_ids()) == [tweet.id]

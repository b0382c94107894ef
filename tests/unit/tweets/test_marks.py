"""Bookmarks, pins and muted threads: a user's own marks on tweets."""

from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from accounts.services import block
from grpc_services.clients.tweets import ThreadMute as Muted
from tests.support.factories import TweetFactory
from tests.support.features.tweets import write
from tests.support.responses import assert_refused, published
from tweets import selectors, services
from tweets.models import Bookmark, Pin, ThreadMute, Tweet


def bookmark(client: APIClient, tweet: Tweet, **body: str) -> Any:
    return client.post(f"/tweet/{tweet.id}/bookmark", body or None)


def bookmarks(client: APIClient, **query: Any) -> list[int]:
    return [int(one["id"]) for one in client.get("/users/me/bookmarks", query).json()["tweets"]]


def pinned(client: APIClient) -> list[int]:
    return [int(one["id"]) for one in client.get("/users/alice/tweets").json()["pinned"]]


@pytest.mark.django_db(transaction=True)  # the cache is invalidated after the commit
@pytest.mark.parametrize(
    ("mark", "field"), [("bookmark", "bookmarked"), ("pin", "pinned"), ("mute", "muted")]
)
def test_marking_twice_is_marking_once(
    as_alice: APIClient, alice: User, mark: str, field: str
) -> None:
    tweet = services.post_tweet(user_id=alice.id, content="hello")
    events = published()
    for method, is_marked in (("post", True), ("delete", False)):
        for _ in range(2):
            shown = getattr(as_alice, method)(f"/tweet/{tweet.id}/{mark}").json()["tweet"]
            assert shown[field] is is_marked
            assert as_alice.get(f"/tweet/{tweet.id}").json()["tweet"] == shown
            assert as_alice.get("/feed").json()["tweets"] == [shown]
    assert published() == [*events, *["tweets.marks_changed"] * 2]  # which name no tweet


# Bookmarks


@pytest.mark.core
def test_bookmarks_are_listed_by_the_time_of_the_mark(as_bob: APIClient, alice: User) -> None:
    tweets = [write(alice) for _ in range(3)]
    for tweet in (tweets[1], tweets[2], tweets[0]):
        bookmark(as_bob, tweet)
    assert bookmarks(as_bob) == [tweets[0].id, tweets[2].id, tweets[1].id]
    assert bookmarks(as_bob, limit=1) == [tweets[0].id]


def test_a_bookmark_is_in_one_folder(as_bob: APIClient, alice: User) -> None:
    bread, soup = (write(alice) for _ in range(2))
    bookmark(as_bob, bread, folder=" recipes ")
    bookmark(as_bob, soup)
    assert bookmarks(as_bob, folder="recipes") == [bread.id]
    assert bookmarks(as_bob, folder="") == [soup.id]
    assert bookmarks(as_bob, folder="others") == []

    bookmark(as_bob, bread)  # names no folder, so it stays
    assert bookmarks(as_bob, folder="recipes") == [bread.id]
    bookmark(as_bob, bread, folder="")
    assert bookmarks(as_bob, folder="") == [soup.id, bread.id]


def test_the_first_page_of_bookmarks_names_the_folders(
    as_alice: APIClient, as_bob: APIClient, alice: User
) -> None:
    for folder in ("recipes", "boats", "recipes", ""):
        bookmark(as_bob, write(alice), folder=folder)

    first = as_bob.get("/users/me/bookmarks", {"limit": 1}).json()
    second = as_bob.get("/users/me/bookmarks", {"limit": 1, "cursor": first["next"]}).json()

    assert first["folders"] == ["boats", "recipes"]
    assert "folders" not in second
    assert as_alice.get("/users/me/bookmarks").json()["folders"] == []


@pytest.mark.core
def test_bookmarks_are_private(as_alice: APIClient, as_bob: APIClient, tweet: Tweet) -> None:
    bookmark(as_bob, tweet)
    assert bookmarks(as_alice) == []
    assert not as_alice.get(f"/tweet/{tweet.id}").json()["tweet"]["bookmarked"]


# Pins


@pytest.mark.core
def test_a_profile_begins_with_at_most_5_pinned_tweets(as_alice: APIClient, alice: User) -> None:
    tweets = [write(alice) for _ in range(6)]
    answers = [as_alice.post(f"/tweet/{tweet.id}/pin") for tweet in tweets]
    assert [answer.status_code for answer in answers] == [200] * 5 + [422]
    assert pinned(as_alice) == [tweet.id for tweet in tweets[4::-1]]

    as_alice.delete(f"/tweet/{tweets[0].id}/pin")
    assert as_alice.post(f"/tweet/{tweets[5].id}/pin").status_code == 200
    assert as_alice.post(f"/tweet/{tweets[5].id}/pin").status_code == 200
    assert len(pinned(as_alice)) == 5


def test_only_the_first_page_has_the_pinned_tweets(as_alice: APIClient, alice: User) -> None:
    for _ in range(2):
        as_alice.post(f"/tweet/{write(alice).id}/pin")
    first = as_alice.get("/users/alice/tweets?limit=1").json()
    second = as_alice.get(f"/users/alice/tweets?limit=1&cursor={first['next']}").json()
    assert (len(first["pinned"]), "pinned" in second) == (2, False)


def test_a_deleted_tweet_leaves_no_pin_or_bookmark(as_alice: APIClient, tweet: Tweet) -> None:
    as_alice.post(f"/tweet/{tweet.id}/pin")
    bookmark(as_alice, tweet)
    as_alice.delete(f"/tweet/{tweet.id}")
    assert not Pin.objects.exists()
    assert not Bookmark.objects.exists()


# Muted threads


def test_muting_a_reply_mutes_its_whole_thread(
    as_bob: APIClient, alice: User, bob: User, tweet: Tweet
) -> None:
    reply = services.reply(parent_id=tweet.id, user_id=alice.id, content="hi")
    inner = services.reply(parent_id=reply.id, user_id=bob.id, content="hi")
    as_bob.post(f"/tweet/{inner.id}/mute")
    later = services.reply(parent_id=reply.id, user_id=alice.id, content="hi")
    other: Tweet = TweetFactory.create(user_id=alice.id)

    pairs = [Muted(id, bob.id) for id in (tweet.id, reply.id, inner.id, later.id, other.id)]

    assert selectors.find_thread_mutes(pairs) == set(pairs[:-1])
    assert selectors.find_thread_mutes([Muted(tweet.id, alice.id)]) == set()
    assert as_bob.get(f"/tweet/{tweet.id}").json()["tweet"]["muted"]


def test_a_thread_stays_muted_without_its_first_tweets(
    as_bob: APIClient, alice: User, tweet: Tweet
) -> None:
    reply = services.reply(parent_id=tweet.id, user_id=alice.id, content="hi")
    inner = services.reply(parent_id=reply.id, user_id=alice.id, content="hi")
    as_bob.post(f"/tweet/{tweet.id}/mute")
    for id in (reply.id, tweet.id):
        services.delete_tweet(tweet_id=id, user_id=alice.id)
        services.delete_dependent_rows({id: alice.id}, batches=1)
    assert as_bob.get(f"/tweet/{inner.id}").json()["tweet"]["muted"]


def test_marking_no_tweet_is_not_found(as_bob: APIClient, db: None) -> None:
    for mark in ("bookmark", "pin", "mute"):
        assert_refused(as_bob.post(f"/tweet/7/{mark}"), 404)


# Marks of tweets that one may not see any more


@pytest.mark.django_db(transaction=True)
def test_a_bookmark_of_a_hidden_tweet_is_named_and_leaves_its_folder(
    as_bob: APIClient, alice: User, bob: User
) -> None:
    hidden, other = write(alice), write(bob)
    for tweet in (hidden, other):
        bookmark(as_bob, tweet, folder="recipes")
    block(user_id=alice.id, target_id=bob.id)

    page = as_bob.get("/users/me/bookmarks?folder=recipes&limit=1").json()
    assert (page["unavailable"], len(page["tweets"])) == ([], 1)
    page = as_bob.get(f"/users/me/bookmarks?cursor={page['next']}").json()
    assert (page["unavailable"], page["tweets"]) == ([str(hidden.id)], [])

    for tweet in (hidden, other):
        as_bob.delete(f"/tweet/{tweet.id}/bookmark")
    page = as_bob.get("/users/me/bookmarks").json()
    assert (page["unavailable"], page["folders"]) == ([], [])


def test_a_thread_whose_first_tweet_is_gone_can_be_unmuted_by_its_id(
    as_bob: APIClient, alice: User, tweet: Tweet
) -> None:
    as_bob.post(f"/tweet/{tweet.id}/mute")
    services.delete_tweet(tweet_id=tweet.id, user_id=alice.id)
    as_bob.delete(f"/tweet/{tweet.id}/mute")
    assert not ThreadMute.objects.exists()

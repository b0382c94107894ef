"""Reads of one tweet with its replies, of an author's tweets, and of batches."""

from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone
from rest_framework.test import APIClient

from accounts import services as accounts_services
from accounts.models import Block, User
from common.ids import MAX_ID, created_at, first_id_at, new_id
from common.postgresql.statements import Row
from common.redis.client import redis_client
from deploy.local import claims
from messaging.events import TweetCreated
from tests.support.factories import TweetFactory, UserFactory
from tests.support.features.tweets import tick, write
from tests.support.responses import assert_refused
from tweets import selectors, services
from tweets.models import Tweet
from tweets.services.counters import write_reply


def ids(tweets: list[dict[str, Any]]) -> list[int]:
    return [int(tweet["id"]) for tweet in tweets]


def pages(client: APIClient, address: str, name: str, limit: int) -> list[list[int]]:
    """The ids of all pages to the end."""
    found = []
    query: dict[str, Any] = {"limit": limit}
    while True:
        answer = client.get(address, query)
        assert answer.status_code == 200, answer.content
        found.append(ids(answer.json()[name]))
        if answer.json()["next"] is None:
            return found
        query["cursor"] = answer.json()["next"]


# A tweet


def test_anyone_reads_a_tweet(api: APIClient, alice: User) -> None:
    tweet = write(alice, content="hello")
    shown = api.get(f"/tweet/{tweet.id}").json()
    assert (shown["replies"], shown["next"]) == ([], None)
    assert shown["tweet"]["content"] == "hello"
    assert shown["tweet"]["author"]["username"] == "alice"
    assert not {"liked", "reposted", "entry_id", "reposted_by"} & shown["tweet"].keys()


def test_a_bad_token_is_refused_even_where_no_token_is_needed(api: APIClient, alice: User) -> None:
    tweet = write(alice)
    api.credentials(HTTP_AUTHORIZATION="Bearer x")
    assert_refused(api.get(f"/tweet/{tweet.id}"), 401)
    assert_refused(api.get("/users/alice/tweets"), 401)


def test_the_id_of_a_repost_gives_its_original(api: APIClient, alice: User, bob: User) -> None:
    tweet = write(alice)
    services.repost(tweet_id=tweet.id, user_id=bob.id)
    entry = Tweet.objects.reposts().get()
    reply = services.reply(user_id=bob.id, parent_id=tweet.id, content="hi")

    shown = api.get(f"/tweet/{entry.id}").json()

    assert shown["tweet"]["id"] == str(tweet.id)
    assert shown["tweet"]["entry_id"] == str(entry.id)
    assert shown["tweet"]["reposted_by"]["username"] == "bob"
    assert ids(shown["replies"]) == [reply.id]


@pytest.mark.core
@pytest.mark.parametrize("gone", ["suspend", "delete_user"])
def test_a_suspended_or_deleted_users_tweet_is_not_found(
    api: APIClient, alice: User, gone: str
) -> None:
    tweet = write(alice)
    getattr(accounts_services, gone)(user_id=alice.id)
    assert_refused(api.get(f"/tweet/{tweet.id}"), 404)


def test_a_suspended_users_repost_is_not_found(api: APIClient, alice: User, bob: User) -> None:
    tweet = write(alice)
    services.repost(tweet_id=tweet.id, user_id=bob.id)
    entry = Tweet.objects.reposts().get()
    accounts_services.suspend(user_id=bob.id)
    assert_refused(api.get(f"/tweet/{entry.id}"), 404)
    assert api.get(f"/tweet/{tweet.id}").status_code == 200


def test_a_tweet_is_refused_without_its_author_while_accounts_is_down(
    api: APIClient, alice: User, accounts_down: Any
) -> None:
    tweet = write(alice)
    accounts_down()
    assert_refused(api.get(f"/tweet/{tweet.id}"), 503)


# Replies


@pytest.mark.core
def test_replies_come_oldest_first_by_pages(api: APIClient, alice: User, bob: User) -> None:
    tweet = write(alice)
    replies = [write(bob, parent_id=tweet.id).id for _ in range(5)]
    write(bob, parent_id=replies[0])
    assert pages(api, f"/tweet/{tweet.id}", "replies", 2) == [
        replies[:2], replies[2:4], replies[4:]
    ]  # fmt: skip


def test_a_reply_posted_between_two_pages_is_on_a_later_page(api: APIClient, alice: User) -> None:
    tweet = write(alice)
    replies = [write(alice, parent_id=tweet.id).id for _ in range(3)]
    first = api.get(f"/tweet/{tweet.id}", {"limit": 2}).json()
    services.remove_tweets([replies[0]])
    late = write(alice, parent_id=tweet.id)
    second = api.get(f"/tweet/{tweet.id}", {"limit": 2, "cursor": first["next"]}).json()
    assert (ids(second["replies"]), second["next"]) == ([replies[2], late.id], None)


def test_a_reply_follows_one_from_a_machine_whose_clock_is_ahead(
    api: APIClient, alice: User
) -> None:
    tweet = write(alice)
    ahead = reply_with_id(first_id_at(timezone.now() + timedelta(minutes=1)), alice, tweet)
    first = api.get(f"/tweet/{tweet.id}", {"limit": 1}).json()
    late = services.reply(user_id=alice.id, parent_id=tweet.id, content="hi")

    assert ids(first["replies"]) == [ahead.id]
    assert ids(api.get(f"/tweet/{tweet.id}").json()["replies"]) == [ahead.id, late.id]
    assert late.created_at == created_at(late.id)


def reply_with_id(id: int, author: User, parent: Tweet) -> Tweet:
    values: dict[str, Any] = {
        "id": id,
        "user_id": author.id,
        "content": "hi",
        "parent_id": parent.id,
        "created_at": created_at(id),
    }
    event = TweetCreated(**values)
    assert write_reply(Row(Tweet, values), event=event, parent_id=parent.id)
    return Tweet(**values)


@pytest.mark.core
def test_a_suspended_users_replies_are_hidden(api: APIClient, alice: User, bob: User) -> None:
    tweet = write(alice)
    reply = write(alice, parent_id=tweet.id)
    write(bob, parent_id=tweet.id)
    accounts_services.suspend(user_id=bob.id)
    assert ids(api.get(f"/tweet/{tweet.id}").json()["replies"]) == [reply.id]


def test_replies_show_whether_the_viewer_liked_or_reposted_them(
    as_bob: APIClient, alice: User, bob: User
) -> None:
    tweet = write(alice)
    liked, reposted = (write(alice, parent_id=tweet.id) for _ in range(2))
    services.like(tweet_id=liked.id, user_id=bob.id)
    services.repost(tweet_id=reposted.id, user_id=bob.id)
    shown = as_bob.get(f"/tweet/{tweet.id}").json()["replies"]
    assert [(reply["liked"], reply["reposted"]) for reply in shown] == [
        (True, False), (False, True)
    ]  # fmt: skip


# Lists


@pytest.mark.parametrize("address", ["/tweet", "/users/{id}/tweets", "/users/ALICE/tweets"])
def test_an_authors_tweets_come_newest_first_by_pages(
    as_alice: APIClient, alice: User, bob: User, address: str
) -> None:
    tweets = [write(alice).id for _ in range(5)]
    write(bob)
    newest = tweets[::-1]
    assert pages(as_alice, address.format(id=alice.id), "tweets", 2) == [
        newest[:2], newest[2:4], newest[4:]
    ]  # fmt: skip


def test_an_authors_list_includes_replies_and_reposts(
    api: APIClient, alice: User, bob: User
) -> None:
    bobs = write(bob)
    own = write(alice)
    services.repost(tweet_id=bobs.id, user_id=alice.id)
    tick()
    reply = services.reply(user_id=alice.id, parent_id=bobs.id, content="hi")

    shown = api.get("/users/alice/tweets").json()["tweets"]

    assert ids(shown) == [reply.id, bobs.id, own.id]
    assert [tweet.get("reposted_by", {}).get("username") for tweet in shown] == [
        None, "alice", None
    ]  # fmt: skip
    assert shown[1]["author"]["username"] == "bob"
    assert shown[1]["entry_id"] == str(Tweet.objects.reposts().get().id)


def test_a_page_shows_a_tweet_once_under_its_newest_entry(api: APIClient, alice: User) -> None:
    old, new = (write(alice) for _ in range(2))
    services.repost(tweet_id=old.id, user_id=alice.id)
    shown = api.get("/users/alice/tweets").json()["tweets"]
    assert ids(shown) == [old.id, new.id]
    assert shown[0]["reposted_by"]["username"] == "alice"


@pytest.mark.django_db(transaction=True)  # the cache is invalidated after the commit
def test_reposts_of_a_suspended_users_tweets_are_hidden(
    as_alice: APIClient, alice: User, bob: User
) -> None:
    bobs = write(bob)
    services.repost(tweet_id=bobs.id, user_id=alice.id)
    repost = Tweet.objects.reposts().get()
    accounts_services.suspend(user_id=bob.id)
    answer = as_alice.get("/tweet").json()
    assert answer == {"tweets": [], "next": None, "unavailable": [str(repost.id)]}


def test_listing_ones_own_tweets_needs_a_token(api: APIClient, db: None) -> None:
    assert_refused(api.get("/tweet"), 401)


@pytest.mark.parametrize("name", ["nobody", "7", "007", "a\x00b", "%00", "ä" * 40, "x" * 500])
def test_an_unknown_authors_list_is_not_found(api: APIClient, db: None, name: str) -> None:
    assert_refused(api.get(f"/users/{name}/tweets"), 404)


def test_a_suspended_authors_list_is_not_found(api: APIClient, alice: User) -> None:
    accounts_services.suspend(user_id=alice.id)
    assert_refused(api.get("/users/alice/tweets"), 404)
    assert_refused(api.get(f"/users/{alice.id}/tweets"), 404)


@pytest.mark.core
def test_a_blockers_list_is_not_found_and_a_blocked_users_is_empty(
    as_alice: APIClient, as_bob: APIClient, alice: User, bob: User
) -> None:
    write(alice)
    write(bob)
    Block.objects.create(id=new_id(), user=alice, target=bob)
    hidden, unknown = as_bob.get("/users/alice/tweets"), as_bob.get("/users/nobody/tweets")
    assert_refused(hidden, 404)
    assert hidden.json() == unknown.json()
    assert as_alice.get("/users/bob/tweets").json() == {"tweets": [], "pinned": [], "next": None}


def test_lists_are_read_by_id_while_accounts_is_down(
    api: APIClient, alice: User, accounts_down: Any
) -> None:
    tweet = write(alice)
    api.get(f"/tweet/{tweet.id}")  # caches the author
    accounts_down()
    assert ids(api.get(f"/users/{alice.id}/tweets").json()["tweets"]) == [tweet.id]
    assert_refused(api.get("/users/alice/tweets"), 503)


# Batches


def test_entries_come_in_the_order_of_the_ids_without_unknown_ones(alice: User) -> None:
    first, second = (write(alice).id for _ in range(2))
    found = selectors.get_tweets([second, 7, first, MAX_ID, second])
    assert [tweet.id for tweet in found] == [second, first, second]
    assert found[0].liked is None


@pytest.mark.parametrize("viewed", [False, True])
def test_a_batch_of_any_size_takes_two_queries(
    alice: User, bob: User, viewed: bool, django_assert_num_queries: Any
) -> None:
    for size in (1, 20):
        tweets = [write(alice) for _ in range(size)]
        for tweet in tweets:
            services.reply(user_id=bob.id, parent_id=tweet.id, content="hi")
            services.like(tweet_id=tweet.id, user_id=bob.id)
            services.repost(tweet_id=tweet.id, user_id=bob.id)
        entries = list(Tweet.objects.exclude(user_id=alice.id).values_list("id", flat=True))
        with django_assert_num_queries(2):
            found = selectors.get_tweets(entries, viewer_id=bob.id if viewed else None)
        assert len(found) == len(entries)


def test_the_number_of_queries_does_not_grow_with_a_thread_or_a_list(
    as_bob: APIClient, alice: User, bob: User, django_assert_num_queries: Any
) -> None:
    tweet = write(alice)
    for replies in (1, 20):
        for _ in range(replies):
            author = UserFactory.create()
            reply = write(author, parent_id=tweet.id)
            services.repost(tweet_id=reply.id, user_id=alice.id)
        claims.empty_redis(redis_client())
        # the tweet and the replies, each by id and whole; twice people and their relations
        with django_assert_num_queries(8):
            assert as_bob.get(f"/tweet/{tweet.id}").status_code == 200
        claims.empty_redis(redis_client())
        # the author and the relation, pins, entries, tweets, originals, people, relations
        with django_assert_num_queries(8):
            assert as_bob.get(f"/users/{alice.id}/tweets").status_code == 200


def test_entries_of_many_authors_come_newest_first(alice: User, bob: User, carol: User) -> None:
    tweets = [write(user).id for user in (alice, bob, carol, alice)]
    services.repost(tweet_id=tweets[2], user_id=bob.id)
    found = selectors.list_entries([alice.id, bob.id], limit=3)
    entry = Tweet.objects.reposts().get()
    assert [(e.id, e.user_id, e.tweet_id) for e in found] == [
        (entry.id, bob.id, tweets[2]),
        (tweets[3], alice.id, tweets[3]),
        (tweets[1], bob.id, tweets[1]),
    ]
    older = selectors.list_entries([alice.id, bob.id], before_id=tweets[1], limit=3)
    assert [e.id for e in older] == [tweets[0]]


def test_all_tweets_are_listed_in_order_of_id_without_reposts(alice: User) -> None:
    tweets = [write(alice).id for _ in range(3)]
    services.repost(tweet_id=tweets[0], user_id=alice.id)
    assert [tweet.id for tweet in selectors.list_tweets(limit=2)] == tweets[:2]
    rest = selectors.list_tweets(after_id=tweets[1], limit=2)
    assert [tweet.id for tweet in rest] == tweets[2:]


def test_a_page_behind_a_wave_of_spam_is_full(
    api: APIClient, alice: User, empty_redis: None
) -> None:
    """Its account is gone. Of most of its tweets only the author is read."""
    shown = [write(alice).id for _ in range(3)]
    quoted = [TweetFactory.build(user_id=id, parent_id=1) for id in range(1, 101)]
    spam = [TweetFactory.build(user_id=101, quote_of=tweet.id) for tweet in quoted]
    Tweet.objects.bulk_create([*quoted, *spam])

    assert ids(api.get("/public", {"limit": 3}).json()["tweets"]) == shown[::-1]

    assert len(redis_client().keys("user.*")) < 10

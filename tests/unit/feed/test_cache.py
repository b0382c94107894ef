"""Pages are assembled from the cache, and a change shows at the next read."""

from typing import Any

import pytest

from accounts import services as accounts_services
from accounts.models import User
from common.redis.client import redis_client
from deploy.local import claims
from deploy.local.claims import MARK
from feed.storage import reads
from grpc_services.clients import accounts, tweets
from hydration import leases
from hydration.codec import marks_key, tweet_key, user_key
from hydration.invalidate import Change, drop
from hydration.read import load
from tests.support.features.redis_lists import put, raw
from tests.support.features.timelines import Person, deliver_all, pending
from tweets import services
from tweets.handlers import WORKER as TWEETS_WORKER
from tweets.models import Tweet

# real commits, because the cache is invalidated after them
pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def tweet(writer: Person, follower: Person) -> int:
    """A tweet of alice's that bob has read in his feed."""
    follower.follow(writer)
    tweet = writer.post()
    deliver_all()
    follower.feed()
    return tweet


def shown(person: Person) -> dict[str, Any]:
    tweet: dict[str, Any]
    (tweet,) = person.feed()["tweets"]
    return tweet


def test_a_cached_page_calls_no_service(follower, tweet, django_assert_num_queries, monkeypatch):
    def ask(*_: object, **__: object) -> None:
        raise AssertionError("a service was called")

    monkeypatch.setattr(tweets, "get_tweets", ask)
    monkeypatch.setattr(accounts, "get_users", ask)
    monkeypatch.setattr(reads, "read", ask)
    with django_assert_num_queries(0):
        assert shown(follower)["id"] == str(tweet)


def test_reading_sorts_a_list_out_of_order(writer, follower):
    follower.follow(writer)
    tweets = [writer.post() for _ in range(3)]
    deliver_all()
    put(follower.id, tweets[0], tweets[2], tweets[0], tweets[1], 0)
    assert follower.feed_ids() == tweets[::-1]
    assert raw(follower.id) == [*tweets[::-1], 0]


def test_a_cached_page_equals_one_that_is_not(follower, writer, outsider, tweet):
    reposted = outsider.post()
    writer.repost(reposted)
    follower.like(tweet)
    deliver_all()
    cold = follower.feed()
    assert follower.feed() == cold
    for name in redis_client().scan_iter("tweet.*"):
        redis_client().delete(name)
    assert follower.feed() == cold


@pytest.mark.core
def test_a_like_shows_at_once(writer, follower, tweet):
    assert shown(follower)["num_likes"] == 0
    follower.like(tweet)
    assert (shown(follower)["num_likes"], shown(follower)["liked"]) == (1, True)
    writer.like(tweet)
    assert shown(follower)["num_likes"] == 2
    follower.client.delete(f"/tweet/{tweet}/like")
    assert (shown(follower)["num_likes"], shown(follower)["liked"]) == (1, False)


@pytest.mark.core
def test_a_repost_shows_at_once(follower, tweet):
    follower.repost(tweet)
    assert (shown(follower)["num_reposts"], shown(follower)["reposted"]) == (1, True)
    follower.undo_repost(tweet)
    assert (shown(follower)["num_reposts"], shown(follower)["reposted"]) == (0, False)


def test_a_reply_shows_at_once(follower, outsider, tweet):
    outsider.reply(tweet)
    assert shown(follower)["num_replies"] == 1


def test_a_deleted_parent_shows_at_once(writer, follower, outsider):
    parent = outsider.post()
    follower.follow(writer)
    writer.reply(parent)
    deliver_all()
    assert shown(follower)["parent_deleted"] is False
    outsider.delete(parent)
    assert shown(follower)["parent_deleted"] is True


def test_a_new_name_shows_at_once(writer, follower, tweet):
    accounts_services.update_profile(user_id=writer.id, display_name="Alice Again")
    assert shown(follower)["author"]["display_name"] == "Alice Again"


@pytest.mark.core
def test_a_deletion_shows_at_once(writer, follower, tweet):
    writer.delete(tweet)
    assert follower.feed()["tweets"] == []


@pytest.mark.core
def test_a_suspension_and_its_end_show_at_once(writer, follower, tweet):
    accounts_services.suspend(user_id=writer.id)
    assert follower.feed()["tweets"] == []
    accounts_services.restore(user_id=writer.id)
    assert shown(follower)["author"]["username"] == "alice"


def test_the_workers_drop_what_a_writer_that_died_did_not(
    writer, follower, tweet, monkeypatch, drain
):
    monkeypatch.setattr("hydration.invalidate.on_commit", lambda *_: None)
    follower.like(tweet)
    accounts_services.update_profile(user_id=writer.id, display_name="Alice Again")
    assert shown(follower)["num_likes"] == 0
    drain()
    assert (shown(follower)["num_likes"], shown(follower)["liked"]) == (1, True)
    assert shown(follower)["author"]["display_name"] == "Alice Again"


def test_the_workers_drop_the_answered_and_the_quoted_tweet(writer, follower, tweet, monkeypatch):
    monkeypatch.setattr("hydration.invalidate.on_commit", lambda *_: None)

    def counts() -> tuple[int, int]:
        shown = follower.feed(cursor=str(tweet + 1))["tweets"][0]
        return shown["num_replies"], shown["num_quotes"]

    answer = services.reply(user_id=writer.id, parent_id=tweet, content="hi")
    quote = services.post_tweet(user_id=writer.id, content="look", quote_of=tweet)
    assert counts() == (0, 0)
    TWEETS_WORKER.process(pending())
    assert counts() == (1, 1)
    services.remove_tweets([answer.id, quote.id])
    TWEETS_WORKER.process(pending())
    assert counts() == (0, 0)


def test_a_value_read_before_a_change_is_not_cached_after_it(follower, tweet, monkeypatch):
    """The tweet changes between the reader's database query and its write to the cache."""
    drop(Change(entries=[tweet], viewer=follower.id))
    read = tweets.get_tweets

    def read_then_change(*args, **kwargs):
        found = read(*args, **kwargs)
        monkeypatch.setattr(tweets, "get_tweets", read)
        follower.like(tweet)
        return found

    monkeypatch.setattr(tweets, "get_tweets", read_then_change)
    assert shown(follower)["liked"] is False  # as the reader read it
    assert shown(follower)["liked"] is True
    assert shown(follower)["num_likes"] == 1


@pytest.mark.parametrize(
    "junk",
    [b"", b"junk", b"T", b"T1|0\n{}", b"T99|1\n{\"id\":", b"R1", b"Rx|y", b"L", b"U1|2\n", b"\xff"],
)  # fmt: skip
def test_junk_in_the_cache_is_replaced(writer, follower, tweet, junk):
    expected = shown(follower)
    for key in (tweet_key(tweet), user_key(writer.id)):
        redis_client().set(key, junk)
    redis_client().hset(marks_key(follower.id), str(tweet), junk)
    assert shown(follower) == expected
    assert shown(follower) == expected


def test_values_of_other_types_in_the_cache_are_replaced(writer, follower, tweet):
    expected = shown(follower)
    for key in (tweet_key(tweet), user_key(writer.id), marks_key(follower.id)):
        redis_client().delete(key)
        redis_client().rpush(key, "junk")
    assert shown(follower) == expected
    assert shown(follower) == expected


def test_a_lease_whose_holder_died_expires_soon(follower, tweet):
    redis_client().set(tweet_key(tweet), "L1234", ex=10)
    redis_client().hset(marks_key(follower.id), str(tweet), "L1234")
    assert shown(follower)["id"] == str(tweet)
    assert redis_client().ttl(tweet_key(tweet)) <= 10
    redis_client().delete(tweet_key(tweet))
    shown(follower)
    assert redis_client().ttl(tweet_key(tweet)) > 10


def test_an_original_stays_visible_after_its_repost_is_deleted(writer, follower, outsider, tweet):
    outsider.repost(tweet)
    entry = Tweet.objects.reposts().get().id
    load([entry], viewer_id=follower.id)
    redis_client().delete(tweet_key(tweet))
    Tweet.objects.filter(id=entry).delete()  # by a writer that died before it invalidated the cache

    assert load([entry], viewer_id=follower.id) == []
    assert shown(follower)["id"] == str(tweet)


def test_every_cached_key_expires_even_if_its_reader_died(follower, tweet, monkeypatch):
    """The reader took leases and died before it cached anything."""
    claims.empty_redis(redis_client())

    def die(*_: object, **__: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(tweets, "get_tweets", die)
    with pytest.raises(KeyboardInterrupt):
        load([tweet], viewer_id=follower.id)
    assert lifetimes().keys() == {tweet_key(tweet), marks_key(follower.id)}
    assert 0 < lifetimes()[tweet_key(tweet)] <= 10
    assert 0 < lifetimes()[marks_key(follower.id)] <= leases.CACHE_SECONDS


def test_keys_of_entries_that_do_not_exist_expire(follower):
    claims.empty_redis(redis_client())
    assert load([12345], viewer_id=follower.id) == []
    assert lifetimes().keys() == {tweet_key(12345), marks_key(follower.id)}
    assert all(seconds > 0 for seconds in lifetimes().values())


def test_only_the_documented_keys_never_expire(writer, follower, outsider, tweet):
    """feed/README.md documents these keys."""
    reply = outsider.post()
    follower.follow(outsider)
    writer.repost(reply)
    follower.like(tweet)
    follower.unfollow(writer)
    deliver_all()
    accounts_services.suspend(user_id=outsider.id)
    deliver_all()
    follower.feed()
    kept = {name for name, seconds in lifetimes().items() if seconds < 0}
    assert kept <= {"revoked"}


def lifetimes() -> dict[str, int]:
    """The seconds until each key expires; -1 for a key that never does."""
    connection = redis_client()
    names = {name.decode() for name in connection.scan_iter()} - {MARK}
    return {name: connection.ttl(name) for name in names}


@pytest.mark.parametrize("missing", ["author", "relation"])
def test_while_accounts_is_down_a_feed_needs_its_authors_and_relations(
    writer, follower, tweet, accounts_down, missing
):
    shown(follower)
    accounts_down()
    assert shown(follower)["author"]["username"] == "alice"  # it is cached
    drop(Change(users=[writer.id]) if missing == "author" else Change(relations_of=[follower.id]))
    assert follower.client.get("/feed").status_code == 503


def test_the_marks_of_one_viewer_are_limited(follower, tweet, monkeypatch):
    monkeypatch.setattr(leases, "MAX_FIELDS", 3)
    key = marks_key(follower.id)
    redis_client().hset(key, mapping={str(n): "00000" for n in range(1, 4)})
    drop(Change(entries=[tweet], viewer=follower.id))
    shown(follower)
    assert redis_client().hlen(key) <= 3


def test_a_new_mark_does_not_keep_the_others_longer(writer, follower, tweet):
    redis_client().expire(marks_key(follower.id), 100)
    writer.post()
    deliver_all()
    follower.feed()
    assert redis_client().hlen(marks_key(follower.id)) == 2
    assert redis_client().ttl(marks_key(follower.id)) <= 100


def test_users_and_tweets_have_different_keys(alice: User):
    assert load([alice.id], viewer_id=alice.id) == []
    assert redis_client().get(tweet_key(alice.id)) == b"-"


@pytest.mark.parametrize("hide", ["mute", "block"])
def test_hiding_a_person_and_its_end_show_at_once(writer, follower, outsider, tweet, hide):
    reposted = outsider.post()
    writer.repost(reposted)
    quote = writer.post("look", quote_of=str(outsider.post()))
    deliver_all()
    follower.feed()
    getattr(follower, hide)(outsider)
    assert follower.feed_ids(limit=1, cursor="") == [tweet]
    follower.client.delete(f"/users/{outsider.id}/{hide}")
    assert follower.feed_ids() == [quote, reposted, tweet]

"""Edits, and the versions of a tweet."""

from typing import Any

import pytest
from django.test import TestCase
from rest_framework.test import APIClient

from accounts import services as accounts_services
from accounts.models import User
from search.index import index
from tests.support.factories import UserFactory
from tests.support.features.tweets import write
from tests.support.fixture_types import Drain
from tests.support.responses import assert_refused, published
from tweets import services
from tweets.models import Tweet, TweetTag, TweetVersion
from tweets.text.entities import load_mentions


def edit(client: APIClient, tweet: Tweet, **fields: Any) -> Any:
    return client.patch(f"/tweet/{tweet.id}", fields)


def versions(client: APIClient, tweet: Tweet, **query: Any) -> Any:
    """The contents, and the cursor of the next page."""
    answer = client.get(f"/tweet/{tweet.id}/history", query).json()
    return [version["content"] for version in answer["versions"]], answer["next"]


@pytest.mark.core
def test_an_edit_changes_the_named_fields_only(as_alice: APIClient, bob: User, alice: User) -> None:
    tweet = write(alice, "frist snow", language="en", content_warning="weather")
    services.like(tweet_id=tweet.id, user_id=bob.id)
    before = as_alice.get(f"/tweet/{tweet.id}").json()["tweet"]

    with TestCase.captureOnCommitCallbacks(execute=True):
        after = edit(as_alice, tweet, content=" first snow ", sensitive=True).json()["tweet"]

    changed = {"content": "first snow", "sensitive": True, "edited_at": after["edited_at"]}
    assert after == before | changed
    assert after["edited_at"]
    assert as_alice.get(f"/tweet/{tweet.id}").json()["tweet"] == after


def test_an_edit_without_effect_makes_no_version(as_alice: APIClient, tweet: Tweet) -> None:
    for fields in ({}, {"content": f" {tweet.content}"}, {"sensitive": False, "language": ""}):
        assert edit(as_alice, tweet, **fields).json()["tweet"]["edited_at"] is None
    assert not TweetVersion.objects.exists()
    assert published() == []


def test_a_content_older_than_the_rules_can_be_sent_with_another_edit(
    as_alice: APIClient, tweet: Tweet
) -> None:
    old = "x" * 281 + "\r\ny"
    Tweet.objects.filter(id=tweet.id).update(content=old)
    for content in (old, old.replace("\r", "")):
        edited = edit(as_alice, tweet, content=content, content_warning=f"{len(content)} letters")
        assert edited.json()["tweet"]["content"] == old
    assert_refused(edit(as_alice, tweet, content=f"{old}!"), 422, "content")


def test_history_has_each_version_newest_first(
    as_alice: APIClient, api: APIClient, tweet: Tweet, bob: User
) -> None:
    edit(as_alice, tweet, content="@bob", content_warning="names")
    edit(as_alice, tweet, content="hello #snow", sensitive=True, language="en")

    newest, middle, oldest = api.get(f"/tweet/{tweet.id}/history").json()["versions"]

    assert [one["content"] for one in (newest, middle, oldest)] == [
        "hello #snow", "@bob", tweet.content
    ]  # fmt: skip
    assert [one["content_warning"] for one in (newest, middle, oldest)] == ["names", "names", ""]
    assert [one["sensitive"] for one in (newest, middle, oldest)] == [True, False, False]
    assert [one["language"] for one in (newest, middle, oldest)] == ["en", "", ""]
    assert middle["entities"]["mentions"][0]["user_id"] == str(bob.id)
    assert newest["entities"]["hashtags"][0]["tag"] == "snow"
    shown = api.get(f"/tweet/{tweet.id}").json()["tweet"]
    assert newest["written_at"] == shown["edited_at"]
    assert oldest["written_at"] == shown["created_at"] < middle["written_at"]


@pytest.mark.parametrize("limit", [1, 2, 3])
def test_history_is_read_by_pages(as_alice: APIClient, tweet: Tweet, limit: int) -> None:
    for content in "abcd":
        edit(as_alice, tweet, content=content)
    found: list[str] = []
    cursor: str | None = ""
    while cursor is not None:
        page, cursor = versions(as_alice, tweet, limit=limit, cursor=cursor)
        assert len(page) <= limit
        found += page
    assert found == ["d", "c", "b", "a", tweet.content]


def test_a_deleted_tweet_has_no_history(as_alice: APIClient, tweet: Tweet) -> None:
    edit(as_alice, tweet, content="hi")
    as_alice.delete(f"/tweet/{tweet.id}")
    assert_refused(as_alice.get(f"/tweet/{tweet.id}/history"), 404)
    assert not TweetVersion.objects.exists()


@pytest.mark.core
def test_only_its_author_may_edit_an_existing_tweet(
    as_alice: APIClient, as_bob: APIClient, tweet: Tweet, alice: User
) -> None:
    services.repost(tweet_id=tweet.id, user_id=alice.id)
    repost = Tweet.objects.reposts().get()
    assert_refused(edit(as_bob, tweet, content="hi"), 403)
    assert_refused(edit(as_alice, repost, content="hi"), 404)
    services.delete_tweet(tweet_id=tweet.id, user_id=alice.id)
    assert_refused(edit(as_alice, tweet, content="hi"), 404)


def test_an_edit_moves_the_tweet_to_its_new_hashtags(as_alice: APIClient, alice: User) -> None:
    public = services.post_tweet(user_id=alice.id, content="#snow #ice")
    hidden = services.post_tweet(user_id=alice.id, content="#snow", visibility="unlisted")
    for tweet in (public, hidden):
        as_alice.patch(f"/tweet/{tweet.id}", {"content": "#ICE #rain"})
    rows = TweetTag.objects.order_by("tag").values_list("tag", "tweet_id")
    assert list(rows) == [("ice", public.id), ("rain", public.id)]


@pytest.mark.django_db(transaction=True)  # the cache is invalidated after the commit
def test_the_next_feed_and_quotes_show_the_edit(as_bob: APIClient, bob: User) -> None:
    tweet = services.post_tweet(user_id=bob.id, content="frist")
    services.post_tweet(user_id=bob.id, content="look", quote_of=tweet.id)
    for _ in range(2):  # the second answer is cached
        assert "frist" in as_bob.get("/feed").content.decode()
    as_bob.patch(f"/tweet/{tweet.id}", {"content": "first"})
    quote, shown = as_bob.get("/feed").json()["tweets"]
    assert quote["quoted"]["content"] == shown["content"] == "first"


def test_a_search_finds_the_new_words_only(as_alice: APIClient, alice: User, drain: Drain) -> None:
    index().clear()
    tweet = services.post_tweet(user_id=alice.id, content="a walrus")
    as_alice.patch(f"/tweet/{tweet.id}", {"content": "a penguin"})
    drain()
    index().refresh()
    found = {word: as_alice.get("/search", {"q": word}).json()["count"] for word in WORDS}
    index().clear()
    assert found == WORDS


WORDS = {"walrus": 0, "penguin": 1}


def test_an_edit_mentions_nobody_who_took_over_a_name(as_alice: APIClient, bob: User) -> None:
    tweet = as_alice.post("/tweet", {"content": "@bob 4711", "visibility": "mentioned"}).json()
    with TestCase.captureOnCommitCallbacks(execute=True):  # they invalidate the cache
        accounts_services.delete_user(user_id=bob.id)
    UserFactory.create(username="bob")

    edited = as_alice.patch(f"/tweet/{tweet['tweet']['id']}", {"content": "@bob 4712"}).json()

    assert edited["tweet"]["entities"]["mentions"] == []
    [stored] = load_mentions(Tweet.objects.get().mentions)
    assert stored.user_id == bob.id


def test_an_edit_during_a_block_keeps_the_mention(
    as_alice: APIClient, as_bob: APIClient, alice: User, bob: User
) -> None:
    tweet = as_alice.post("/tweet", {"content": "hi @bob", "visibility": "mentioned"}).json()
    address = f"/tweet/{tweet['tweet']['id']}"
    accounts_services.block(user_id=bob.id, target_id=alice.id)
    as_alice.patch(address, {"content": "hello @bob"})
    accounts_services.unblock(user_id=bob.id, target_id=alice.id)

    assert as_bob.get(address).status_code == 200

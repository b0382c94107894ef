"""The page of a tweet in its thread: ancestors above, replies below."""

from typing import Any

import pytest
from django.db import connections
from django.test.utils import CaptureQueriesContext
from rest_framework.test import APIClient

from accounts.models import Block, User
from common.database.transactions import alias
from common.ids import created_at, new_id, new_ids
from tests.support.features.tweets import write
from tweets import services
from tweets.models import Tweet

pytestmark = pytest.mark.embedded


def make(parents: list[int | None], author: User) -> list[int]:
    """Rows of a thread: `parents` has the position of each one's parent."""
    ids = new_ids(len(parents))
    Tweet.objects.bulk_create(
        Tweet(
            id=id,
            user_id=author.id,
            content="hi",
            created_at=created_at(id),
            parent_id=None if parent is None else ids[parent],
            parent_user_id=None if parent is None else author.id,
            root_id=None if parent is None else ids[0],
        )
        for id, parent in zip(ids, parents, strict=True)
    )
    return ids


def ids(tweets: list[Any]) -> list[int]:
    return [int(tweet["id"]) for tweet in tweets]


# Ancestors


def test_ancestors_are_the_nearest_40_the_first_one_first(api: APIClient, alice: User) -> None:
    thread = make([None, *range(499)], alice)

    last = api.get(f"/tweet/{thread[-1]}").json()
    early = api.get(f"/tweet/{thread[40]}").json()

    assert (ids(last["ancestors"]), last["ancestors_more"]) == (thread[-41:-1], True)
    assert (ids(early["ancestors"]), early["ancestors_more"]) == (thread[:40], False)


def test_a_deep_thread_takes_as_many_queries_as_a_shallow_one(api: APIClient, alice: User) -> None:
    thread = make([None, *range(499)], alice)
    counts = set()
    for tweet_id in (thread[1], thread[-2]):
        with CaptureQueriesContext(connections[alias("tweets")]) as ran:
            assert api.get(f"/tweet/{tweet_id}").status_code == 200
        counts.add(len([query for query in ran if "tweets_" in query["sql"]]))
    assert len(counts) == 1


def test_a_deleted_tweet_ends_the_ancestors(api: APIClient, alice: User) -> None:
    thread = make([None, 0, 1, 2], alice)
    services.delete_tweet(tweet_id=thread[1], user_id=alice.id)
    shown = api.get(f"/tweet/{thread[3]}").json()
    assert (ids(shown["ancestors"]), shown["ancestors_more"]) == ([thread[2]], False)
    assert shown["ancestors"][0]["parent_deleted"]


def test_a_hidden_ancestor_is_null(as_bob: APIClient, alice: User, bob: User, carol: User) -> None:
    first = write(alice)
    second = write(carol, parent_id=first.id)
    third = write(alice, parent_id=second.id)
    Block.objects.create(id=new_id(), user=carol, target=bob)
    shown = as_bob.get(f"/tweet/{third.id}").json()["ancestors"]
    assert [one and one["id"] for one in shown] == [str(first.id), None]


# Replies


@pytest.mark.long
@pytest.mark.parametrize("sort", ["oldest", "newest", "top"])
def test_a_thread_of_10000_replies_is_paged_without_a_gap(
    api: APIClient, alice: User, sort: str
) -> None:
    thread = make([None] + [0] * 10_000, alice)
    root, replies = thread[0], thread[1:]
    found: list[int] = []
    cursor = ""
    while cursor is not None:
        page = api.get(f"/tweet/{root}?sort={sort}&limit=100&cursor={cursor}").json()
        found += ids(page["replies"])
        cursor = page["next"]
    assert found == (replies[::-1] if sort == "newest" else replies)


def test_the_top_replies_have_the_most_reactions(api: APIClient, alice: User, bob: User) -> None:
    root, silent, liked, loved = make([None, 0, 0, 0], alice)
    services.like(tweet_id=liked, user_id=bob.id)
    services.like(tweet_id=loved, user_id=bob.id)
    services.reply(parent_id=loved, user_id=bob.id, content="hi")
    page = api.get(f"/tweet/{root}", {"sort": "top"}).json()["replies"]
    assert ids(page) == [loved, liked, silent]
    assert [reply["num_replies"] for reply in page] == [1, 0, 0]


def test_a_page_is_full_although_some_replies_are_hidden(
    as_bob: APIClient, alice: User, bob: User, carol: User
) -> None:
    root = make([None], alice)[0]
    replies = [write(author, parent_id=root).id for author in [carol] * 5 + [alice] * 3]
    Block.objects.create(id=new_id(), user=bob, target=carol)
    page = as_bob.get(f"/tweet/{root}", {"limit": 2}).json()
    rest = as_bob.get(f"/tweet/{root}", {"limit": 2, "cursor": page["next"]}).json()
    assert [ids(page["replies"]), ids(rest["replies"])] == [replies[5:7], replies[7:]]
    assert rest["next"] is None

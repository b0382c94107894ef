"""Operators, and the order by time."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from typing import Any

import orjson
import pytest
from elasticsearch.dsl import connections
from hypothesis import given
from hypothesis import strategies as st
from rest_framework.test import APIClient

from accounts import services as accounts
from accounts.models import User
from common.errors import Unavailable
from common.times import parse_time
from search import selectors
from search.backends.sqlite import streams
from search.indexing.rebuild import read_documents
from search.parsing.operators import read_term, split_terms
from tests.support.factories import FollowFactory, TweetFactory, UserFactory
from tests.support.features.search import INDEX, Write, document, tweet_id
from tests.support.features.uploads import make_image
from tests.support.responses import assert_refused
from tests.unit.search.operator_queries import BOOKMARKED, QUERIES, TWEETS
from tweets import services as tweets
from tweets.models import Tweet

pytestmark = pytest.mark.embedded


def find(text: str, viewer: User, *, limit: int = 20, newest: bool = False) -> list[str]:
    """The ids on all pages."""
    found: list[str] = []
    cursor: str | None = ""
    while cursor is not None:
        page = selectors.search(
            text, limit=limit, offset=0, cursor=cursor, viewer_id=viewer.id, newest=newest
        )
        found += [orjson.loads(result)["id"] for result in page.results]
        cursor = page.next
    return found


@pytest.fixture
def numbers(alice: User, bob: User, carol: User, write: Write) -> dict[str, str]:
    """Indexes the table's tweets. Returns the number of each by its id."""
    others = [UserFactory.create(username=name) for name in ("dr.no", "mallory")]
    users = {user.username: user.id for user in (alice, bob, carol, *others)}
    ids = {}
    for number, one in reversed(TWEETS.items()):
        options: dict[str, Any] = {"user_id": users[one.author], "language": one.language}
        if one.has == "media":
            options["media_ids"] = [make_image(users[one.author]).id]
        if one.has == "poll":
            options["poll"] = {"options": ["yes", "no"], "expires_in": 3600}
            options["sensitive"] = True
        posted = Tweet.objects.filter(id=tweets.post_tweet(content=one.content, **options).id)
        at = parse_time(f"{one.at}Z")
        ids[number] = tweet_id(number, at)
        posted.update(id=ids[number], created_at=at, parent_user_id=users.get(one.to))
        if one.has == "quote":
            Tweet.objects.filter(id=ids[number]).update(quote_of=ids[8])
    for number in BOOKMARKED:
        tweets.bookmark(tweet_id=ids[number], user_id=bob.id)
    tweets.bookmark(tweet_id=ids[1], user_id=carol.id)
    FollowFactory.create(follower=bob, following=alice)
    accounts.follow_tag(user_id=bob.id, tag="alps", name="Alps")
    accounts.block(user_id=users["mallory"], target_id=bob.id)
    write(*read_documents(ids.values()))
    return {str(id): str(number) for number, id in ids.items()}


@pytest.mark.core
@pytest.mark.parametrize(
    "copied", [streams.MAX_COPIED_TWEETS, 0], ids=["few tweets", "many tweets"]
)
def test_every_query_of_the_table_finds_its_tweets(
    numbers: dict[str, str], bob: User, copied: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(streams, "MAX_COPIED_TWEETS", copied)
    found = {query: "".join(sorted(numbers[id] for id in find(query, bob))) for query in QUERIES}

    assert found == QUERIES


@pytest.mark.long
def test_every_query_of_the_table_is_paged_by_time(numbers: dict[str, str], bob: User) -> None:
    found = {query: find(query, bob, limit=2, newest=True)[::-1] for query in QUERIES}

    assert {query: "".join(numbers[id] for id in ids) for query, ids in found.items()} == QUERIES


def test_pages_by_time_lose_and_repeat_nothing(as_bob: APIClient, bob: User, write: Write) -> None:
    def post(**fields: Any) -> str:
        tweet = TweetFactory.create(user_id=bob.id, **fields)
        write(*read_documents([tweet.id]))
        return str(tweet.id)

    def ask(**query: Any) -> Any:
        return as_bob.get("/search", {"q": "snow", "sort": "newest", "limit": 2, **query})

    at = parse_time("2026-01-01T00:00Z")
    ids = [post(content="snow " * (4 - n), created_at=at) for n in range(4)][::-1]
    ids.append(post(content="snow snow", created_at=at - timedelta(days=1)))

    first = ask(offset=1).json()
    post(content="snow")
    second = ask(cursor=first["next"]).json()

    assert [one["id"] for one in first["results"] + second["results"]] == ids[1:]
    assert (first["total"], second["next"]) == (5, None)
    assert_refused(ask(cursor=first["next"], sort="top"), 400, "cursor")
    assert_refused(ask(sort="oldest"), 400, "sort")


def test_a_total_counts_nothing_of_a_named_user_who_blocks(
    alice: User, bob: User, as_bob: APIClient, write: Write
) -> None:
    write(document(1, user_id=alice.id))
    accounts.block(user_id=alice.id, target_id=bob.id)

    assert as_bob.get("/search?q=from:alice").json()["total"] == 0


def test_a_mention_is_a_word_while_accounts_is_down(
    alice: User, bob: User, write: Write, take_down: Callable[[str], None]
) -> None:
    tweet = TweetFactory.create(user_id=bob.id)
    write(replace(document(1, "Hi @alice"), id=tweet.id))
    find("hi", bob)  # caches the authors whom bob's searches leave out
    take_down("accounts")

    assert find("@alice", bob) == [str(tweet.id)]
    with pytest.raises(Unavailable):
        find("from:alice", bob)


@pytest.mark.parametrize("term", ["-{}", "-#a{}", "@{}", "-to:{}", "in:home -{}"])
def test_the_longest_queries_are_answered(bob: User, write: Write, term: str) -> None:
    write(document(1))
    assert find(" ".join(map(term.format, range(200)))[:500], bob) == []


@pytest.mark.real
@pytest.mark.usefixtures("empty_index")
def test_foreign_documents_without_a_time_are_paged(alice: User, bob: User) -> None:
    for id in "abc":
        body = {"id": id, "content": "Hi @alice"}
        connections.get_connection().index(index=INDEX, id=id, document=body, refresh=True)

    assert find("@alice", bob, limit=1) == ["c", "b", "a"]


@given(st.text(alphabet='a -"“:@#\n', max_size=30))
def test_terms_lose_nothing_but_spaces(text: str) -> None:
    joined = "".join(
        "-" * term.is_negated + term.text for term in map(read_term, split_terms(text))
    )

    assert "".join(joined.split()) == "".join(text.split())

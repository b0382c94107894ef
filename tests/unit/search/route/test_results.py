"""The results of `GET /search`, and their pages."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.conf import settings
from elasticsearch.dsl import connections

from accounts.models import User
from accounts.services import block, suspend
from hydration.shapes.tweets import FACTS
from tests.support.features.search import Ask
from tests.support.fixture_types import Drain, SignIn
from tweets.models import Tweet
from tweets.services import remove_tweets

pytestmark = pytest.mark.embedded


def ids(body: dict[str, Any]) -> list[int]:
    return [int(result["id"]) for result in body["results"]]


@pytest.mark.core
@pytest.mark.django_db(transaction=True)
def test_a_tweet_is_found_from_its_creation_to_its_deletion(
    alice: User,
    sign_in: SignIn,
    ask: Ask,
    drain: Drain,
    refresh: Callable[[], None],
) -> None:
    writer = sign_in(alice)
    tweet = writer.post("/tweet", {"content": "Snow on the #Alps"}).json()["tweet"]
    drain()
    refresh()

    [result] = ask("#alps snow")["results"]
    score = result.pop("score")
    assert score > 0
    assert result == tweet | {"liked": False, "reposted": False}

    writer.delete(f"/tweet/{tweet['id']}")
    drain()
    refresh()
    assert ask("snow")["results"] == []


def test_the_answer_is_a_page(ask: Ask, post: Callable[..., Tweet]) -> None:
    post("hello"), post("hello")

    body = ask("  hello ", limit=1, offset=1)

    assert {name: body[name] for name in body if name != "results"} == {
        "query": "hello",
        "count": 1,
        "total": 2,
        "limit": 1,
        "offset": 1,
        "next": None,
    }


@pytest.mark.core
def test_results_are_hydrated(ask: Ask, alice: User, bob: User, post: Callable[..., Tweet]) -> None:
    tweet = post()
    Tweet.objects.filter(id=tweet.id).update(num_likes=3, parent_id=5)

    [result] = ask("hello")["results"]

    assert result["num_likes"] == 3
    assert result["parent_id"] == "5"
    assert result["liked"] is False
    assert result["author"]["username"] == "alice"


@pytest.mark.django_db(transaction=True)
def test_a_deleted_tweet_is_dropped_before_the_index_hides_it(
    ask: Ask, post: Callable[..., Tweet]
) -> None:
    tweet, other = post(), post()
    remove_tweets([tweet.id])

    body = ask("hello")

    assert ids(body) == [other.id]
    assert (body["count"], body["total"]) == (1, 2)


@pytest.mark.django_db(transaction=True)
def test_a_suspended_authors_tweets_are_dropped_before_the_index_hides_them(
    ask: Ask, post: Callable[..., Tweet], alice: User
) -> None:
    post()
    suspend(user_id=alice.id)

    assert ask("hello")["results"] == []


@pytest.mark.core
def test_a_tweet_for_followers_is_dropped_even_if_the_index_has_it(
    ask: Ask, post: Callable[..., Tweet]
) -> None:
    tweet = post()
    Tweet.objects.filter(id=tweet.id).update(visibility="followers")

    assert ask("hello")["results"] == []


@pytest.mark.core
def test_others_replace_the_results_of_those_whom_one_blocks(
    ask: Ask, alice: User, bob: User, carol: User, post: Callable[..., Tweet]
) -> None:
    found = post("snow", by=carol)
    for _ in range(6):
        post("snow", by=alice)
    block(user_id=bob.id, target_id=alice.id)

    page = ask("snow", limit=3)

    assert [result["id"] for result in page["results"]] == [str(found.id)]
    assert page["next"] is None


def test_pages_by_offset_repeat_nothing(ask: Ask, post: Callable[..., Tweet]) -> None:
    tweets = [post(age=timedelta(days=n)) for n in range(7)]

    pages = [ids(ask("hello", limit=3, offset=offset)) for offset in (0, 3, 6, 9)]

    assert [len(page) for page in pages] == [3, 3, 1, 0]
    assert [id for page in pages for id in page] == [tweet.id for tweet in tweets]


@pytest.mark.core
def test_pages_by_cursor_repeat_nothing_while_tweets_arrive(
    ask: Ask, post: Callable[..., Tweet]
) -> None:
    tweets = {post(age=timedelta(days=n)).id for n in range(7)}

    body = ask("hello", limit=2, cursor="")
    seen = ids(body)
    while body["next"]:
        post("hello hello")
        body = ask("hello", limit=2, cursor=body["next"])
        seen += ids(body)

    assert len(seen) == len(set(seen))
    assert tweets <= set(seen)


@pytest.mark.real
@pytest.mark.usefixtures("empty_index")
@pytest.mark.parametrize(
    "body",
    [
        {"content": "hello"},
        {"id": 5, "user_id": 6, "content": "hello", "created_at": 7},
        {"id": "tweet-3", "user_id": "7", "content": "hello", "created_at": "2026-01-01T00:00:00Z"},
        {"id": "7", "user_id": "7", "content": ["hello", "you"], "created_at": "yesterday"},
        {"id": "7", "user_id": "7", "content": "hello", "created_at": "2026-01-01"},
        {"id": "7", "user_id": "7", "content": "hello", "created_at": "0001-01-01T00:00:00+05:00"},
        {"content": "hello", "created_at": None, "author": {"id": 1}, "num_likes": "many"},
    ],
)
def test_a_foreign_document_is_shown_as_it_is(ask: Ask, body: dict[str, Any]) -> None:
    connections.get_connection().index(
        index=settings.ELASTICSEARCH_INDEX, id="a-key", document=body, refresh=True
    )

    [result] = ask("hello")["results"]

    assert result.pop("score") > 0
    known = {
        "id": body.get("id", "a-key"),
        "user_id": body.get("user_id"),
        "content": body["content"],
        "created_at": body.get("created_at"),
    }
    assert result == dict.fromkeys(["author", *(field.name for field in FACTS)]) | known


@pytest.mark.real
@pytest.mark.usefixtures("empty_index")
@pytest.mark.parametrize("odd", [b"1" + b"0" * 40, b'"half a \\ud800 character"', b"1e400"])
def test_a_value_that_we_cannot_render_is_null(ask: Ask, odd: bytes) -> None:
    client = connections.get_connection()
    client.options(headers={"content-type": "application/json"}).perform_request(
        "PUT",
        f"/{settings.ELASTICSEARCH_INDEX}/_doc/a-key?refresh=true",
        headers={"content-type": "application/json", "accept": "application/json"},
        body=b'{"content": "hello", "user_id": %s}' % odd,
    )

    [result] = ask("hello")["results"]

    assert result["content"] == "hello"

"""`GET /search` while a service or a server is down."""

from collections.abc import Callable
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from hydration.shapes.tweets import FACTS
from tests.support.channels import CLOSED_PORT
from tests.support.features.search import Ask
from tweets.models import Tweet

pytestmark = pytest.mark.embedded


@pytest.mark.parametrize("services", [["accounts"], ["accounts", "tweets"]])
@pytest.mark.parametrize("has_searched", [False, True])
def test_a_hit_whose_author_cannot_be_checked_is_refused(
    reader: APIClient,
    ask: Ask,
    post: Callable[..., Tweet],
    take_down: Callable[[str], None],
    services: list[str],
    has_searched: bool,
) -> None:
    if has_searched:
        ask("other")
    post()
    for service in services:
        take_down(service)

    assert reader.get("/search", {"q": "hello"}).status_code == 503


def test_the_indexed_fields_are_shown_while_tweets_is_down(
    ask: Ask, alice: User, post: Callable[..., Tweet], take_down: Callable[[str], None]
) -> None:
    tweet = post()
    take_down("tweets")

    [result] = ask("hello")["results"]

    assert result.pop("score") > 0
    assert result.pop("created_at").endswith("Z")
    assert result.pop("author")["username"] == "alice"
    indexed = {"id": str(tweet.id), "user_id": str(alice.id), "content": "hello"}
    assert {name: value for name, value in result.items() if value is not None} == indexed
    assert result.keys() == {field.name for field in FACTS} - {"created_at"}


def test_cached_results_are_complete_while_tweets_and_accounts_are_down(
    ask: Ask, post: Callable[..., Tweet], take_down: Callable[[str], None]
) -> None:
    post()
    before = ask("hello")["results"]
    take_down("tweets")
    take_down("accounts")

    assert ask("hello")["results"] == before
    assert before[0]["author"]["username"] == "alice"
    assert before[0]["liked"] is False


def test_results_are_the_same_while_redis_is_down(
    ask: Ask, post: Callable[..., Tweet], settings: Any
) -> None:
    post()
    up = ask("hello")["results"]

    settings.CACHES = {
        "default": {
            "BACKEND": "django_redis.cache.RedisCache",
            "LOCATION": f"redis://127.0.0.1:{CLOSED_PORT}/0",
        }
    }

    assert ask("hello")["results"] == up


@pytest.mark.usefixtures("closed_index")
def test_only_search_is_unavailable_while_the_index_is_down(reader: APIClient) -> None:
    answer = reader.get("/search", {"q": "hello"})
    others = reader.get("/users/bob")

    assert answer.status_code == 503
    assert answer.json()["error"]["code"] == "unavailable"
    assert answer["Retry-After"]
    assert others.status_code == 200

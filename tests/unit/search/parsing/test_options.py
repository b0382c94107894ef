"""Partial matches, time zones, tweets' URLs, and the limits of a query."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from rest_framework.test import APIClient

from accounts.models import User
from common.errors import Invalid
from common.ids import STATUS_ID_OFFSET
from search.index import Position, current_hour, index
from search.indexing.rebuild import read_documents
from search.parsing.expressions import MAX_DEPTH, MAX_IN_TERMS, MAX_TERMS
from search.resolving import resolve
from tests.support.factories import TweetFactory
from tests.support.features.search import Write
from tests.support.responses import assert_refused

pytestmark = pytest.mark.embedded

Post = Callable[..., int]


@pytest.fixture
def post(alice: User, write: Write) -> Post:
    def post(content: str, **fields: Any) -> int:
        tweet = TweetFactory.create(user_id=alice.id, content=content, **fields)
        write(*read_documents([tweet.id]))
        return int(tweet.id)

    return post


def search(client: APIClient, q: str, **query: Any) -> list[str]:
    return [one["content"] for one in client.get("/search", {"q": q, **query}).json()["results"]]


def test_partial_matches_are_an_option_for_queries_without_hits(
    as_bob: APIClient, post: Post
) -> None:
    for content in ("Read this book", "A long book", "Off to bed", "Snow #alps", "Rain", "Sun"):
        post(content)
    question = "good book to read"

    assert search(as_bob, question) == []
    assert search(as_bob, question, partial="true") == ["Read this book", "A long book"]
    assert search(as_bob, f"{question} -long", partial="true") == ["Read this book"]
    assert search(as_bob, f'{question} "a long"', partial="true") == ["A long book"]
    assert search(as_bob, f"{question} #alps", partial="true") == []
    assert search(as_bob, f"{question} from:me", partial="true") == []
    whole = as_bob.get("/search", {"q": "long book", "partial": "true"}).json()
    assert (whole["total"], whole["partial"]) == (1, False)


@pytest.mark.parametrize("sort", ["top", "newest"])
def test_later_pages_stay_partial_when_a_whole_match_arrives(
    as_bob: APIClient, post: Post, sort: str
) -> None:
    query = {"q": "snow rain", "partial": "true", "sort": sort}
    post("snow")
    post("rain")
    first = as_bob.get("/search", query | {"limit": 1}).json()
    post("snow and rain")

    second = as_bob.get("/search", query | {"cursor": first["next"]}).json()

    assert first["partial"] is second["partial"] is True
    contents = [one["content"] for one in first["results"] + second["results"]]
    assert sorted(set(contents) - {"snow and rain"}) == ["rain", "snow"]


def test_days_are_those_of_the_time_zone(as_bob: APIClient, post: Post) -> None:
    post("snow", created_at="2026-12-25T12:39:00Z")
    zone = {"time_zone": "Pacific/Kiritimati"}

    assert search(as_bob, "since:2026-12-26") == search(as_bob, "until:2026-12-26", **zone) == []
    assert search(as_bob, "since:2026-12-26", **zone) == ["snow"]
    assert search(as_bob, "since:0001-01-01 until:9999-12-31", **zone) == ["snow"]
    assert_refused(as_bob.get("/search", {"q": "a", "time_zone": "../UTC"}), 400, "time_zone")


def test_a_url_finds_its_tweet_and_those_that_link_to_it(as_bob: APIClient, post: Post) -> None:
    id = post("snow")
    url = f"https://example.com/@alice/{id}"
    post(f"see {url}")

    assert search(as_bob, url) == [f"see {url}", "snow"]
    assert search(as_bob, f"http://10.0.0.1:8000/t/{id}") == ["snow"]
    assert search(as_bob, f"https://example.com/@alice/{int(id) + STATUS_ID_OFFSET}") == ["snow"]
    assert search(as_bob, f"from:alice -{url}") == []


@pytest.mark.usefixtures("empty_index")
def test_unknown_operators_are_named(as_bob: APIClient) -> None:
    q = 'from:me (min_faves:5 OR -since:today) "a:b" 10:30 note: https://example.com'

    page = as_bob.get("/search", {"q": q}).json()

    assert page["unknown_operators"] == ["min_faves:5", "since:today"]


def test_terms_and_brackets_have_limits(as_bob: APIClient, post: Post) -> None:
    def widen(number: int) -> str:
        return " OR ".join(["snow", *(f"w{n}" for n in range(number - 1))])

    def nest(depth: int) -> str:
        return "snow OR (has:link " * depth + "rain" + ")" * depth

    post("snow")

    assert search(as_bob, widen(MAX_TERMS)) == search(as_bob, nest(MAX_DEPTH)) == ["snow"]
    assert (
        search(as_bob, "snow " * 100) == search(as_bob, "(" * 240 + "snow" + ")" * 240) == ["snow"]
    )
    for q in (widen(MAX_TERMS + 1), nest(MAX_DEPTH + 1), "-(" * 160 + "a" + ")" * 160):
        assert_refused(as_bob.get("/search", {"q": q}), 422, "q")


PARTS = ["a", "#b", " ", " OR ", "(", ")", "-", '"', "!", "has:link", "since:2026-01-01", "from:me"]


@given(text=st.lists(st.sampled_from(PARTS), max_size=30).map("".join))
def test_any_expression_is_answered_or_refused(text: str, empty_index: None, db: None) -> None:
    with suppress(Invalid):
        index().search(resolve(text, viewer_id=1), position=Position(hour=current_hour()), limit=1)


@pytest.mark.parametrize(
    "q", ["(rye bread) OR (tea)?", "(rye bread), OR (tea)", "(rye bread)OR(tea)"]
)
def test_punctuation_beside_a_bracket_keeps_the_choice(post, bob, sign_in, q):
    post("rye bread")
    post("tea")

    assert sorted(search(sign_in(bob), q)) == ["rye bread", "tea"]


def test_a_choice_names_the_viewers_sets_only_a_few_times(bob, sign_in):
    q = " OR ".join(f"(word{number} in:home)" for number in range(MAX_IN_TERMS + 1))

    assert_refused(sign_in(bob).get("/search", {"q": q}), 422, "q")


def test_hidden_hits_do_not_switch_partial_matches_off(post, bob, sign_in):
    post("good book")
    post("a long book")
    client = sign_in(bob)
    client.post("/users/me/filters", {"phrase": "good", "action": "hide"})

    assert search(client, "good book", partial="true") == ["a long book"]

"""A thread is posted in one go: all parts, or none."""

from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.features.drafts import SCHEDULED, body_of, later, posted
from tests.support.features.uploads import make_image, post_image
from tests.support.fixture_types import Rates
from tests.support.responses import assert_refused, published
from tweets.models import Tweet


@pytest.mark.core
def test_each_part_answers_the_one_before(as_bob: APIClient, bob: User, tweet: Tweet) -> None:
    picture = str(make_image(bob.id).id)
    body = body_of(
        "one",
        {"media_ids": [picture], "quote_of": str(tweet.id)},
        {"content": "three", "poll": {"options": ["a", "b"]}, "content_warning": "long"},
        reply_to=str(tweet.id),
        visibility="followers",
    )

    one, two, three = parts = as_bob.post("/threads", body).json()["tweets"]

    assert [part["parent_id"] for part in parts] == [str(tweet.id), one["id"], two["id"]]
    assert [part["num_replies"] for part in parts] == [1, 1, 0]
    assert {part["visibility"] for part in parts} == {"followers"}
    assert (two["media"][0]["id"], three["content_warning"]) == (picture, "long")
    assert three["poll"]
    assert Tweet.objects.filter(root_id=tweet.id).count() == 3
    assert Tweet.objects.get(id=tweet.id).num_quotes == 1


def test_no_part_is_wider_than_the_answered_tweet(as_alice: APIClient) -> None:
    first = as_alice.post("/tweet", {"content": "hush", "visibility": "mentioned"}).json()["tweet"]
    parts = as_alice.post("/threads", body_of("a", "b", reply_to=first["id"])).json()["tweets"]
    assert [part["visibility"] for part in parts] == ["mentioned", "mentioned"]


@pytest.mark.parametrize(
    ("parts", "status", "field"),
    [
        (["fine", "x" * 281], 422, "parts[1].content"),
        (["fine", ""], 422, "parts[1].content"),
        (["fine", {"content": 5}], 400, "parts[1].content"),
        (["fine", None], 400, "parts[1]"),
        (["fine", {"content": "a", "visibility": "public"}], 400, "parts[1].visibility"),
        (["fine", {"content": "a", "poll": {"options": ["a"]}}], 422, "parts[1].poll"),
        (["fine", {"content": "a", "quote_of": "1"}], 404, "parts[1]"),
        (["fine", {"media_ids": ["1"]}], 422, "parts[1].media_ids"),
        ([], 422, "parts"),
        (["a"] * 26, 422, "parts"),
    ],
)
def test_an_error_names_the_part(
    as_alice: APIClient, parts: list[Any], status: int, field: str
) -> None:
    assert_refused(as_alice.post("/threads", body_of(*parts)), status, field)
    assert posted() == []


def test_a_refusal_while_writing_leaves_nothing(as_alice: APIClient, alice: User) -> None:
    picture = make_image(alice.id)
    post_image(as_alice, picture)
    before = posted(), published()

    answer = as_alice.post("/threads", body_of("one", {"media_ids": [str(picture.id)]}))

    assert_refused(answer, 422, "parts[1].media_ids")
    assert (posted(), published()) == before


@pytest.mark.core
def test_a_repeated_key_posts_once(as_alice: APIClient) -> None:
    key = {"Idempotency-Key": "k"}
    first, again = (as_alice.post("/threads", body_of("a", "b"), headers=key) for _ in range(2))

    assert first.json() == again.json()
    assert_refused(as_alice.post("/threads", body_of("a"), headers=key), 422, "Idempotency-Key")
    assert_refused(as_alice.post("/tweet", {"content": "a"}, headers=key), 422, "Idempotency-Key")
    assert posted() == ["a", "b"]


def test_each_part_counts_for_the_rate(as_alice: APIClient, rates: Rates) -> None:
    rates(tweet="6/min")
    assert_refused(as_alice.post("/threads", body_of(*"abcdefg")), 422, "parts")
    assert as_alice.post("/threads", body_of(*"ab")).status_code == 200
    assert as_alice.post(SCHEDULED, body_of(*"cd", scheduled_at=later(days=1))).status_code == 200

    refused = as_alice.post("/threads", body_of(*"efgh"))

    assert (refused.status_code, refused["Retry-After"]) == (429, "20")
    assert as_alice.post("/threads", body_of(*"ef")).status_code == 200  # the refusal cost nothing
    assert as_alice.post("/tweet", {"content": "g"}).status_code == 429

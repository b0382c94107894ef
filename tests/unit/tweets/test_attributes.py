"""Every attribute of a tweet is declared in each place, and reaches every copy of the tweet."""

import json
from collections.abc import Collection
from typing import Any

import pytest
from django.db import connections
from django.db.models import Model
from django.test.utils import CaptureQueriesContext
from rest_framework.test import APIClient

from common.database.transactions import alias
from grpc_services.attributes import ATTRIBUTES, AttributeArguments
from hydration.shapes.tweets import FACTS
from tests.support.features.drafts import DRAFTS, body_of, make_due, save, schedule
from tests.support.features.jobs import export, run_jobs, start_import
from tests.support.fixture_types import Drain
from tests.support.samples.attributes import SAMPLES, attributes_in
from tweets.models import Tweet, TweetVersion
from tweets.serializers import EditBody, PostBody
from tweets.services.scheduling import post_due_drafts

BODY = {"content": "first", **SAMPLES}
# The fields of a request that are no attributes, because each has code of its own.
OTHER_FIELDS = {
    *("reply_policy", "quote_policy"),
    "content",
    "poll",
    "visibility",
    "recipient_ids",
    "group_id",
    "quote_of",
    "media_ids",
    "without_preview",
}

DECLARED: dict[str, Collection[str]] = {
    "grpc_services/attributes.py:Attributes": ATTRIBUTES,
    "grpc_services/attributes.py:AttributeArguments": AttributeArguments.__annotations__,
    "tweets/models/tweets.py:Tweet": [column.name for column in Tweet._meta.fields],
    "tweets/models/tweets.py:TweetVersion": [column.name for column in TweetVersion._meta.fields],
    "tweets/serializers/tweets.py:EditBody": list(EditBody().fields),
    "hydration/shapes/tweets.py:FACTS": [fact.name for fact in FACTS],
    "tests/support/samples/attributes.py:SAMPLES": SAMPLES,
}


@pytest.fixture
def tweet_id(as_alice: APIClient) -> str:
    return str(as_alice.post("/tweet", BODY).json()["tweet"]["id"])


def own_tweets(client: APIClient) -> list[dict[str, Any]]:
    return [attributes_in(tweet) for tweet in client.get("/tweet").json()["tweets"]]


def import_lines(client: APIClient, lines: bytes) -> None:
    start_import(client, lines, "tweets.jsonl", visibility="public")
    run_jobs()


def archived(**attributes: object) -> bytes:
    tweet = {"id": "1", "content": "old", "created_at": "2021-01-01T00:00Z", "visibility": "public"}
    return json.dumps(tweet | attributes).encode()


@pytest.mark.parametrize("place", DECLARED)
def test_each_attribute_is_declared(place: str) -> None:
    names = {*ATTRIBUTES, *SAMPLES, *PostBody().fields} - OTHER_FIELDS

    missing = sorted(names.difference(DECLARED[place]))

    assert not missing, f"{place} lacks {', '.join(missing)}"


@pytest.mark.parametrize("name", ATTRIBUTES)
def test_an_attribute_is_a_text_or_a_flag_and_its_sample_is_no_default(name: str) -> None:
    assert type(ATTRIBUTES[name]) in (str, bool)
    assert SAMPLES[name] != ATTRIBUTES[name]


@pytest.mark.parametrize("model", [Tweet, TweetVersion])
def test_the_columns_have_the_defaults_of_the_attributes(model: type[Model]) -> None:
    """Posting leaves out a value that equals its default, and the column supplies it."""
    defaults = {
        column.name: column.db_default if column.has_db_default() else column.get_default()
        for column in model._meta.fields
        if column.name in ATTRIBUTES
    }

    assert defaults == ATTRIBUTES


def test_posting_returns_them_also_for_a_repeated_key(as_alice: APIClient) -> None:
    first = as_alice.post("/tweet", BODY, headers={"Idempotency-Key": "once"})
    again = as_alice.post("/tweet", BODY, headers={"Idempotency-Key": "once"})

    assert attributes_in(first.json()["tweet"]) == SAMPLES
    assert attributes_in(again.json()["tweet"]) == SAMPLES


def test_they_are_stored_and_read(as_alice: APIClient, tweet_id: str) -> None:
    assert Tweet.objects.values(*SAMPLES).get() == SAMPLES
    assert attributes_in(as_alice.get(f"/tweet/{tweet_id}").json()["tweet"]) == SAMPLES


@pytest.mark.usefixtures("tweet_id")
def test_they_reach_the_feed(as_alice: APIClient, drain: Drain) -> None:
    drain()

    [uncached], [cached] = (as_alice.get("/feed").json()["tweets"] for _ in range(2))

    assert attributes_in(uncached) == SAMPLES
    assert attributes_in(cached) == SAMPLES


def test_an_edit_changes_them_and_the_history_keeps_them(
    as_alice: APIClient, tweet_id: str
) -> None:
    as_alice.patch(f"/tweet/{tweet_id}", ATTRIBUTES)
    as_alice.patch(f"/tweet/{tweet_id}", SAMPLES)
    as_alice.patch(f"/tweet/{tweet_id}", {"content": "second"})

    versions = as_alice.get(f"/tweet/{tweet_id}/history").json()["versions"]

    assert [*map(attributes_in, versions)] == [SAMPLES, SAMPLES, ATTRIBUTES, SAMPLES]


def test_a_reply_has_them(as_alice: APIClient, as_bob: APIClient, tweet_id: str) -> None:
    as_bob.post(f"/tweet/{tweet_id}/reply", BODY)

    assert own_tweets(as_bob) == [SAMPLES]


def test_each_post_of_a_thread_has_its_own(as_alice: APIClient) -> None:
    as_alice.post("/threads", body_of(BODY, "plain", BODY))

    assert own_tweets(as_alice) == [SAMPLES, ATTRIBUTES, SAMPLES]


def test_a_draft_keeps_them_until_it_is_posted(as_alice: APIClient) -> None:
    draft = save(as_alice, BODY)
    as_alice.post(f"{DRAFTS}/{draft['id']}/publish")

    assert attributes_in(draft["parts"][0]) == SAMPLES
    assert own_tweets(as_alice) == [SAMPLES]


def test_a_scheduled_tweet_has_them(as_alice: APIClient) -> None:
    schedule(as_alice, BODY)
    make_due()
    post_due_drafts()

    assert own_tweets(as_alice) == [SAMPLES]


@pytest.mark.in_process  # runs the jobs on the files of this process
def test_they_are_exported_and_imported(
    as_alice: APIClient, as_bob: APIClient, tweet_id: str
) -> None:
    as_alice.patch(f"/tweet/{tweet_id}", {"content": "second"})
    save(as_alice, BODY)

    archive = export(as_alice)
    import_lines(as_bob, archive.read("tweets.jsonl"))

    tweet = json.loads(archive.read("tweets.jsonl"))
    assert attributes_in(tweet) == SAMPLES
    assert attributes_in(tweet["versions"][0]) == SAMPLES
    assert attributes_in(json.loads(archive.read("drafts.jsonl"))["parts"][0]) == SAMPLES
    assert own_tweets(as_bob) == [SAMPLES]


@pytest.mark.in_process  # runs the jobs on the files of this process
def test_an_archive_without_them_gives_the_defaults(as_bob: APIClient) -> None:
    import_lines(as_bob, archived())

    assert own_tweets(as_bob) == [ATTRIBUTES]


@pytest.mark.in_process  # runs the jobs on the files of this process
def test_an_import_makes_texts_fit_their_columns(as_bob: APIClient) -> None:
    texts = {name: "\0" + "x" * 5000 for name, value in SAMPLES.items() if isinstance(value, str)}

    import_lines(as_bob, archived(**texts))

    tweet = Tweet.objects.get()
    assert (tweet.content_warning, tweet.language) == ("x" * 100, "")
    tweet.clean_fields()


def test_false_counts_as_a_value_of_a_flag_whose_default_is_true(
    as_alice: APIClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No such flag exists yet, so this changes the default of `sensitive`."""
    monkeypatch.setitem(ATTRIBUTES, "sensitive", True)
    key = {"Idempotency-Key": "once"}

    with CaptureQueriesContext(connections[alias("tweets")]) as queries:
        as_alice.post("/tweet", {"content": "first", "sensitive": False}, headers=key)
    [insert] = [query["sql"] for query in queries if 'INTO "tweets_tweet"' in query["sql"]]

    assert '"sensitive"' in insert
    assert as_alice.post("/tweet", {"content": "first"}, headers=key).status_code == 422

"""People's words do not show in the outbox, and leave it with their tweet."""

import pytest
from django.db import connections
from django.test import Client

from accounts import services as accounts
from common.database.transactions import alias
from messaging.codec import decode
from messaging.models import BODY_START, OutboxEvent
from tests.support.factories import UserFactory

WORDS = ("secret", "spoiler", "whisper")


def list_kept_words():
    bodies = " ".join(OutboxEvent.objects.using(alias("tweets")).values_list("body", flat=True))
    return [word for word in (*WORDS, "innocent") if word in bodies]


@pytest.fixture
def tweet_ids(as_alice, bob, sign_in, drain):
    """Two tweets of alice, beside one of bob."""
    bodies = [
        {"content": "secret", "content_warning": "spoiler", "visibility": "followers"},
        {"content": "@bob whisper", "visibility": "mentioned"},
    ]
    ids = [as_alice.post("/tweet", body).json()["tweet"]["id"] for body in bodies]
    sign_in(bob).post("/tweet", {"content": "innocent"})
    drain()
    assert list_kept_words() == [*WORDS, "innocent"]
    return ids


def test_the_admin_shows_no_text(tweet_ids):
    client = Client()
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))

    page = client.get("/admin/messaging/outboxevent/").text

    assert tweet_ids[0] in page
    assert [word for word in (*WORDS, "innocent") if word in page] == []


def test_a_deleted_tweets_words_are_erased(tweet_ids, as_alice, drain):
    as_alice.delete(f"/tweet/{tweet_ids[0]}")
    drain()

    assert list_kept_words() == ["whisper", "innocent"]
    for event in OutboxEvent.objects.using(alias("tweets")):  # a restore publishes them again
        assert decode(event.routing_key, event.body.encode())


def test_a_deleted_accounts_words_are_erased(tweet_ids, alice, drain):
    accounts.delete_user(user_id=alice.id)
    drain()

    assert list_kept_words() == ["innocent"]


def test_an_index_finds_the_event_of_a_tweet(db):
    if connections["default"].vendor == "postgresql":
        connections["default"].cursor().execute("SET LOCAL enable_seqscan = off")
    events = OutboxEvent.objects.alias(start=BODY_START)

    plan = events.filter(routing_key="tweet.created", start__in=["a", "b"]).explain()

    assert "messaging_outbox_tweet" in plan

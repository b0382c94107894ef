"""People's words do not show in the outbox, and leave it with their tweet."""

import pytest
from django.db import connections
from django.test import Client

from accounts import services as accounts
from common.database.transactions import alias, aliases
from messaging.codec import decode
from messaging.models import BODY_START, OutboxEvent
from tests.support.factories import UserFactory
from tests.support.features.link_previews import TITLE, linked_site  # noqa: F401 fixture
from tests.support.features.timelines import Person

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


def count_events_with(text):
    return sum(
        OutboxEvent.objects.using(using).filter(body__contains=text).count() for using in aliases()
    )


def test_a_deleted_tweets_link_preview_is_erased(linked_site, alice, as_alice):  # noqa: F811
    first_id, _ = (linked_site.post(Person(alice)) for _ in range(2))
    assert count_events_with(TITLE) == 2

    as_alice.delete(f"/tweet/{first_id}")
    linked_site.drain()

    assert count_events_with(TITLE) == 1


def test_a_deleted_accounts_name_and_removed_tweets_are_erased(tweet_ids, alice, bob, drain):
    accounts.update_profile(user_id=alice.id, display_name="Ms Liddell")
    accounts.update_profile(user_id=bob.id, display_name="Mr Builder")
    client = Client()
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))
    form = {"action": "delete_selected", "_selected_action": tweet_ids[0], "post": "yes"}
    client.post("/admin/tweets/tweet/", form)
    drain()
    assert [*map(count_events_with, ("secret", "Liddell", "Builder"))] == [1, 1, 1]

    accounts.delete_user(user_id=alice.id)
    drain()

    assert [*map(count_events_with, ("secret", "Liddell", "Builder"))] == [0, 0, 1]


@pytest.mark.parametrize(
    ("routing_key", "index"),
    [("tweet.created", "messaging_outbox_tweet"), ("link.previewed", "messaging_outbox_words")],
)
def test_an_index_finds_the_event_of_a_tweet(db, routing_key, index):
    if connections["default"].vendor == "postgresql":
        connections["default"].cursor().execute("SET LOCAL enable_seqscan = off")
    events = OutboxEvent.objects.alias(start=BODY_START)

    plan = events.filter(routing_key=routing_key, start__in=["a", "b"]).explain()

    assert index in plan

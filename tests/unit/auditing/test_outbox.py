from typing import Any

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone

from accounts.models import User
from common.ids import new_id
from messaging.events import EVENTS
from messaging.models import OutboxEvent
from messaging.outbox import EVENT_RETENTION
from tests.support.features.audit import Audit, Scenario, differences
from upkeep.auditing import outbox

CREATING = {source.event.routing_key for source in outbox._SOURCES}


def test_an_unsent_event_is_found_and_sent(scenario: Scenario, audit: Audit) -> None:
    event = OutboxEvent.objects.order_by("-id")[0]
    OutboxEvent.objects.filter(id=event.id).update(published_at=None)

    found = audit(only=["outbox"])

    since = f"{event.created_at:%Y-%m-%d %H:%M:%S}"
    assert found == [f"outbox: {event.routing_key} {event.id} is not sent since {since} UTC"]
    scenario.expect_no_differences()


@pytest.mark.parametrize(
    ("routing_key", "row"),
    [("tweet.created", "tweet"), ("tweet.reposted", "repost"), ("user.followed", "follow")],
)
def test_a_lost_event_is_found_and_published_again(
    scenario: Scenario, audit: Audit, routing_key: str, row: str
) -> None:
    OutboxEvent.objects.filter(routing_key=routing_key).order_by("-id")[0].delete()
    counted = counters()

    [found] = audit(only=["outbox"])

    assert found.startswith(f"outbox: {row} ")
    assert found.endswith(f" was not published: no {routing_key} in the outbox")
    scenario.expect_no_differences()
    assert counters() == counted


@pytest.mark.parametrize("body", ["{}", "[]", "no JSON"])
def test_unreadable_events_of_every_type_are_named_and_deleted(
    scenario: Scenario, audit: Audit, body: str
) -> None:
    now = timezone.now()
    events = OutboxEvent.objects.bulk_create(
        OutboxEvent(id=new_id(), routing_key=key, body=body, created_at=now, published_at=now)
        for key in EVENTS
    )
    scenario.carol.post("so that the audit looks for an event after them")
    scenario.drain()

    found = audit()

    assert [line.partition(" is unreadable: ")[0] for line in found] == sorted(
        f"outbox: {event.routing_key} {event.id}" for event in events
    )
    scenario.expect_no_differences()


def test_an_event_of_an_earlier_release_is_no_difference(scenario: Scenario) -> None:
    now = timezone.now()
    OutboxEvent.objects.create(
        id=new_id(), routing_key="tweet.retired", body="{}", created_at=now, published_at=now
    )

    scenario.expect_no_differences()


def test_a_repair_publishes_what_the_service_published(scenario: Scenario, audit: Audit) -> None:
    """A lost event of every kind of row, with all that decides who is told of it."""
    author, reader = scenario.alice, scenario.bob
    author.post("for followers, and for @carol", visibility="followers")
    mentioning = author.post("for @bob alone", visibility="mentioned")
    reader.reply(mentioning, "an answer to @carol")
    author.post("a quote", quote_of=str(scenario.reposted), visibility="unlisted")
    author.repost(scenario.reposted)
    author.client.patch("/users/me", {"locked": True})
    scenario.carol.follow(author)
    author.client.post(f"/users/me/follow-requests/{scenario.carol.id}")
    scenario.drain()
    published = bodies()
    OutboxEvent.objects.all().delete()

    audit(only=["outbox"])

    assert bodies() == published


def bodies() -> list[str]:
    """Of the events that create a tweet, repost or follow."""
    events = OutboxEvent.objects.filter(routing_key__in=CREATING)
    return sorted(events.values_list("body", flat=True))


def counters() -> list[tuple[Any, ...]]:
    return list(User.objects.order_by("id").values_list("num_tweets", "num_followers"))


def test_publishing_a_lost_event_repairs_what_no_worker_handled(
    scenario: Scenario, capsys: pytest.CaptureFixture[str]
) -> None:
    tweet = scenario.alice.post("whose event is lost before it is sent")
    OutboxEvent.objects.filter(published_at=None).delete()

    with pytest.raises(CommandError, match="4 differences"):
        call_command("audit", wait=0)
    assert differences(capsys) == [
        f"outbox: tweet {tweet} was not published: no tweet.created in the outbox",
        f"counters: user {scenario.alice.id} num_tweets is 3, counted 4",
        f"timelines: {scenario.timeline} lacks {tweet}",
        f"search: document {tweet} is missing",
    ]

    call_command("audit", wait=0, repair=True, only=["outbox"])

    scenario.expect_no_differences()  # the workers have repaired the rest
    assert User.objects.get(id=scenario.alice.id).num_tweets == 4


def test_rows_older_than_the_outbox_need_no_event(
    scenario: Scenario, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The relay prunes old events."""
    OutboxEvent.objects.all().delete()
    long_ago = timezone.now() - EVENT_RETENTION
    monkeypatch.setattr(outbox, "MAX_AGE", timezone.now() - long_ago - EVENT_RETENTION)

    call_command("audit", wait=0, only=["outbox"])

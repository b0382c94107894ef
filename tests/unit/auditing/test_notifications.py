"""The audit's `notifications` check.

`tests/unit/notifications/test_any_order.py` proves that it finds nothing where nothing is wrong.
"""

import pytest

import accounts.services
from common.database.transactions import aliases
from common.ids import EPOCH
from messaging.models import OutboxEvent
from notifications.models import Group, Inbox, Notification, State
from tests.support.features.audit import Audit, Scenario
from tweets.models import Like
from upkeep.auditing.notifications import CHECK


def describe(notification: Notification, problem: str) -> str:
    """The line of a finding."""
    kind, subject_id = notification.kind, notification.group.subject_id
    by, to = notification.actor_id, notification.user_id
    return f"notifications: {kind} {subject_id} has {problem} notification by {by} to {to}"


@pytest.mark.parametrize(
    "kind",
    ["mention", "reply", "quote", "like", "repost", "edited", "follow", "follow_request"],
)
def test_a_lost_notification_is_found_and_created(
    scenario: Scenario, audit: Audit, kind: str
) -> None:
    scenario.carol.client.patch("/users/me", {"locked": True})
    scenario.alice.follow(scenario.carol)
    scenario.alice.post(f"hi @{scenario.carol.username}")
    scenario.bob.reply(scenario.tweets[0])
    scenario.bob.post("look", quote_of=str(scenario.tweets[0]))
    scenario.carol.edit(scenario.reposted, "better")
    scenario.drain()
    lost = Notification.objects.select_related("group").get(kind=kind)
    Notification.objects.filter(id=lost.id).delete()

    assert describe(lost, "no") in audit(only=["notifications"])

    assert Notification.objects.filter(group=lost.group_id, actor_id=lost.actor_id).exists()
    scenario.expect_no_differences()


def test_a_notification_without_a_reason_is_found_and_deleted(
    scenario: Scenario, audit: Audit
) -> None:
    like = Notification.objects.select_related("group").get(kind="like")
    Like.objects.all().delete()

    assert audit(only=["notifications"]) == [describe(like, "a surplus")]

    assert not Notification.objects.filter(kind="like").exists()


@pytest.mark.parametrize(("state", "problem"), [(State.HIDDEN, "hidden"), (State.SHOWN, "shown")])
def test_a_notification_in_the_wrong_state_is_found_and_changed(
    scenario: Scenario, audit: Audit, state: State, problem: str
) -> None:
    if state == State.SHOWN:
        accounts.services.block(user_id=scenario.carol.id, target_id=scenario.bob.id)
        scenario.drain()
    like = Notification.objects.select_related("group").get(kind="like")
    Notification.objects.filter(id=like.id).update(state=state)

    assert describe(like, f"a wrongly {problem}") in audit(only=["notifications"])

    like.refresh_from_db()
    assert like.state != state
    scenario.expect_no_differences()


def test_a_notification_that_its_recipient_deleted_is_no_difference(scenario: Scenario) -> None:
    like = Notification.objects.get(kind="like")
    answer = scenario.carol.client.delete(f"/users/me/notifications/{like.id}")
    assert answer.status_code == 204

    scenario.expect_no_differences()


def test_a_like_of_a_tweet_for_followers_is_no_difference(scenario: Scenario) -> None:
    """The author need not follow who likes it. A recheck would ask about the like alone."""
    scenario.bob.follow(scenario.carol)
    scenario.drain()
    tweet = scenario.carol.post(visibility="followers")
    scenario.bob.like(tweet)
    scenario.bob.reply(tweet)
    scenario.carol.edit(tweet, "better")
    scenario.drain()
    assert [found for page in CHECK.find() for found in page.findings] == []


def test_wrong_counters_are_found_and_repaired(scenario: Scenario, audit: Audit) -> None:
    group = Group.objects.get(kind="like")
    Group.objects.filter(id=group.id).update(num_shown=7, newest_id=None)
    Inbox.objects.filter(user_id=group.user_id).update(num_unread=9)

    assert audit(only=["notifications"]) == [
        f"notifications: inbox {group.user_id} has wrong counters: "
        f"num_unread is 9, counted 2; group {group.id} shows 7, counted 1"
    ]

    scenario.expect_no_differences()


def test_the_remains_of_a_deleted_account_are_found_and_deleted(
    scenario: Scenario, audit: Audit
) -> None:
    Inbox.objects.create(user_id=7)

    assert audit(only=["notifications"]) == ["notifications: inbox 7 belongs to a deleted account"]

    assert not Inbox.objects.filter(user_id=7).exists()


def test_nobody_is_notified_of_what_happened_before_there_were_notifications(
    scenario: Scenario,
) -> None:
    for model in (Notification, Group, Inbox):
        model.objects.all().delete()
    for using in aliases():
        OutboxEvent.objects.using(using).update(created_at=EPOCH)

    scenario.expect_no_differences()

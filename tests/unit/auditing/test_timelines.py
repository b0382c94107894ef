from datetime import timedelta

import pytest
from django.core.management import call_command
from pytest_django import Settings

from accounts.services import suspend
from common.ids import new_id
from common.redis.client import redis_client
from tests.support.features.audit import Audit, Scenario


def test_a_missing_entry_is_found_and_repaired(scenario: Scenario, audit: Audit) -> None:
    redis_client().lrem(scenario.timeline, 0, str(scenario.tweets[1]))

    assert audit() == [f"timelines: {scenario.timeline} lacks {scenario.tweets[1]}"]

    assert scenario.tweets[1] in scenario.bob.feed_ids()
    scenario.expect_no_differences()


def test_a_surplus_entry_is_found_and_repaired(scenario: Scenario, audit: Audit) -> None:
    redis_client().lpush(scenario.timeline, scenario.reposted)

    assert audit() == [f"timelines: {scenario.timeline} has a surplus entry: {scenario.reposted}"]

    scenario.expect_no_differences()


def test_a_hashtags_entry_that_waits_to_be_trimmed_is_no_surplus(
    scenario: Scenario, settings: Settings
) -> None:
    settings.FEED_SHOWN = 5
    scenario.bob.follow_tag("birds")
    scenario.drain()
    scenario.bob.feed()  # following a hashtag has dropped the timeline
    tagged_id = scenario.carol.post("about #birds")
    scenario.drain()
    for number in range(settings.FEED_SHOWN):
        scenario.alice.post(f"newer {number}")
        scenario.drain()
    assert redis_client().lpos(scenario.timeline, tagged_id) == settings.FEED_SHOWN

    scenario.expect_no_differences()


def test_an_entry_out_of_order_is_found_and_repaired(
    scenario: Scenario, audit: Audit, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("feed.repair.differences.ORDER_TOLERANCE", timedelta(0))
    redis = redis_client()
    redis.lrem(scenario.timeline, 0, str(scenario.tweets[0]))
    redis.lpush(scenario.timeline, scenario.tweets[0])

    assert audit() == [f"timelines: {scenario.timeline} has out of order: {scenario.tweets[0]}"]

    scenario.expect_no_differences()


@pytest.mark.django_db(transaction=True)
def test_entries_that_readers_never_see_are_no_differences(scenario: Scenario) -> None:
    redis = redis_client()
    redis.lpush(scenario.timeline, new_id())  # the id of no tweet
    redis.lpush(scenario.timeline, "something else")
    suspend(user_id=scenario.alice.id)
    scenario.drain()
    # A suspended author's tweets stay in existing lists and are left out of new ones.
    assert {b"%d" % id for id in scenario.tweets} <= set(redis.lrange(scenario.timeline, 0, -1))

    call_command("audit", wait=0)


def test_an_audit_does_not_extend_a_timelines_expiry(scenario: Scenario) -> None:
    redis_client().expire(scenario.timeline, 1000)

    call_command("audit", wait=0)

    assert redis_client().ttl(scenario.timeline) <= 1000

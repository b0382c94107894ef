from datetime import timedelta

import pytest
from django.utils import timezone
from prometheus_client import REGISTRY

from accounts import services as accounts
from federation.models import Host, Lane
from federation.services import jobs, site
from tests.support.features.federating import SITE_URL, share
from tests.support.servers.loopback_sites import respond
from upkeep.doctor import federation
from upkeep.doctor.federation import check_federation


@pytest.fixture
def delivery(fediverse, dora, alice, drain):
    """One delivery waits for the sender."""
    fediverse.follow(dora, share(alice))
    accounts.update_profile(user_id=alice.id, bio="new")
    drain()


def list_complaints():
    return [(finding.text, finding.is_problem) for finding in check_federation() if finding.remedy]


def test_a_site_without_federation_gets_no_line(db):
    assert list(check_federation()) == []


def test_doctor_does_not_begin_federation(db, fediverse):
    [finding] = check_federation()

    assert finding.text == f"begins at the next start, as {SITE_URL}"
    assert site.find_state() is None


def test_a_healthy_site_shows_its_numbers(delivery):
    assert [(finding.text, finding.remedy) for finding in check_federation()] == [
        (f"is open, as {SITE_URL}", ""),
        ("activities: 0 unverified, 0 incoming, 1 outgoing", ""),
        ("hosts: 1 reachable, 0 failing, 0 dead", ""),
    ]


def test_the_gauges_show_the_same_numbers(delivery):
    jobs.measure_federation()

    assert REGISTRY.get_sample_value("microblog_federation_backlog", {"kind": "outgoing"}) == 1
    assert REGISTRY.get_sample_value("microblog_federation_hosts", {"state": "reachable"}) == 1
    assert REGISTRY.get_sample_value("microblog_federation_wait_seconds", {"kind": "send"}) > 0


def test_a_pause_and_wrong_settings_are_problems(delivery, settings):
    site.pause()
    settings.FEDERATION = "off"

    assert list_complaints() == [("is paused since a restore", True), ("has wrong settings", True)]


def test_a_stalled_lane_is_a_problem(delivery):
    Lane.objects.update(due_at=timezone.now() - timedelta(minutes=20))

    assert list_complaints() == [("the job send has waited 20 minutes for a worker", True)]


@pytest.mark.parametrize("kind", ["incoming", "outgoing"])
def test_a_long_backlog_is_a_warning(delivery, fediverse, dora, monkeypatch, kind):
    monkeypatch.setitem(federation._MAX_BACKLOGS, kind, 0)
    fediverse.post(dora, dora.activity("Update", dora.document))

    assert list_complaints() == [("activities: 0 unverified, 1 incoming, 1 outgoing", False)]


def test_a_failing_host_is_named_only_when_it_is_dead(delivery, fediverse, peer):
    peer.routes["/inbox"] = respond(500)
    fediverse.run()
    assert list_complaints() == []

    Host.objects.update(failing_since=timezone.now() - timedelta(days=8))

    text = f"deliveries have failed for a week at 1 host ({peer.host})"
    assert list_complaints() == [(text, False)]


def test_a_host_that_refuses_our_signature_is_named(delivery, fediverse, peer):
    peer.routes["/inbox"] = respond(401)
    fediverse.run()

    assert list_complaints() == [(f"our signatures are refused by 1 host ({peer.host})", False)]

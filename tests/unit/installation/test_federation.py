"""The rules at a process's start, and the pause. `boundaries/test_federation.py` starts servers."""

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command

from accounts import services as accounts
from common.fediverse.ids import user_uri
from federation.models import ActorKey, DomainRule, SiteState
from federation.services import jobs, site
from tests.support.features.federating import SITE_URL, share
from tests.support.settings import read_settings

pytestmark = pytest.mark.django_db

with_wrong_settings = pytest.mark.parametrize(
    ("name", "value", "problem"),
    [
        ("SITE_URL", "https://other.example", f"know this site as {SITE_URL}"),
        ("FEDERATION", "off", "cannot be off"),
        ("MEMBERS_ONLY", True, "while domains are allowed"),
    ],
)


@pytest.fixture
def federated(fediverse):
    site.check_at_start()
    DomainRule.objects.create(domain="friends.example", severity="noop", is_allowed=True)


def test_a_site_without_federation_stores_nothing():
    site.check_at_start()

    assert not site.pause()
    assert not SiteState.objects.exists()


@pytest.mark.parametrize(("mode", "has_worker"), [("off", False), ("listed", True)])
def test_only_federation_adds_a_queue_and_its_threads(mode, has_worker):
    values = read_settings({"FEDERATION": mode})

    work = [values[name] for name in ("WORKERS", "BACKGROUND_THREADS")]
    assert ("federation" in str(work)) == has_worker


def test_the_first_start_stores_the_url_and_the_mode_may_change(federated, settings):
    settings.FEDERATION = "listed"

    site.check_at_start()

    assert SiteState.objects.get().url == SITE_URL


@pytest.mark.parametrize(
    "url",
    ["", "http://our.example", "https://Our.example", f"{SITE_URL}:443", f"{SITE_URL}/blog"],
)
def test_an_unsuitable_url_is_not_stored(fediverse, settings, url):
    settings.SITE_URL = url

    with pytest.raises(CommandError, match="needs a SITE_URL"):
        site.check_at_start()
    assert not site.is_active()
    assert not SiteState.objects.exists()


@with_wrong_settings
def test_wrong_settings_do_not_start(federated, settings, name, value, problem):
    setattr(settings, name, value)

    with pytest.raises(CommandError, match=problem):
        site.check_at_start()


@with_wrong_settings
def test_a_paused_site_starts_with_them_but_stays_paused(federated, settings, name, value, problem):
    site.pause()
    setattr(settings, name, value)

    site.check_at_start()
    with pytest.raises(CommandError, match=problem):
        call_command("resume_federation")
    assert SiteState.objects.get(url=SITE_URL).is_paused


def test_a_members_only_site_cannot_be_open():
    with pytest.raises(ImproperlyConfigured, match="cannot be open with MEMBERS_ONLY"):
        read_settings({"FEDERATION": "open", "MEMBERS_ONLY": "on"})


def test_a_paused_site_is_silent_until_it_resumes(fediverse, peer, dora, alice, drain):
    fediverse.follow(dora, share(alice))
    site.pause()
    accounts.update_profile(user_id=alice.id, bio="back again")
    drain()
    peer.received.clear()

    jobs.send_activities()
    assert peer.received == []
    assert fediverse.get(user_uri(alice.id)).status_code == 503

    call_command("resume_federation")
    fediverse.run()
    assert {request.path for request in peer.received} >= {"/inbox", dora.path}
    assert fediverse.get(user_uri(alice.id)).status_code == 200


def test_resuming_without_a_pause_changes_nothing(fediverse, dora, alice, capsys):
    fediverse.follow(dora, share(alice))

    call_command("resume_federation")

    assert "is not paused" in capsys.readouterr().out
    assert ActorKey.objects.exists()

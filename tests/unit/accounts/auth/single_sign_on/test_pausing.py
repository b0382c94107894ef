"""While an identity is expired, the site neither posts for its owner nor mails what is unread."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts.models import User
from accounts.services import mailing
from tests.support.features.drafts import make_due, posted, save, schedule
from tests.support.features.mailbox import deliver
from tests.support.features.timelines import Person
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import arrive, stay_away
from tweets.models import Draft
from tweets.services.scheduling import post_due_drafts

Leave = Callable[[], object]


@pytest.fixture(params=["refusal", "time"])
def leave(
    request: pytest.FixtureRequest, provider: SmallProvider, settings: Settings, dora: Client
) -> Leave:
    """Lets dora leave, after she has scheduled a tweet."""
    schedule(Person(User.objects.get()).client, "later")
    settings.OIDC_MEMBERS = ["groups=staff"]
    return lambda: arrive(provider) if request.param == "refusal" else stay_away(days=31)


def run_jobs() -> tuple[list[str], list[str]]:
    """Returns the posted tweets, and who got a mail about an unread message."""
    make_due()
    post_due_drafts()
    mailing.queue_unread_mail("unread_messages", user_id=User.objects.get().id, notification_id=1)
    return posted(), list(deliver())


def test_leaving_pauses_scheduled_tweets_and_unread_mail(leave: Leave) -> None:
    leave()
    assert run_jobs() == ([], [])
    assert "single sign-on had expired" in Draft.objects.get().failure


def test_security_mails_go_on(leave: Leave) -> None:
    leave()
    mailing.warn_owner("factors_reset", User.objects.get())
    assert list(deliver()) == ["dora@example.com"]


def test_the_next_login_ends_the_pause(provider: SmallProvider, leave: Leave) -> None:
    leave()
    arrive(provider, groups=["staff"])
    assert run_jobs() == (["later"], ["dora@example.com"])


def test_a_superuser_is_not_paused(leave: Leave) -> None:
    User.objects.update(is_superuser=True)
    leave()
    assert run_jobs() == (["later"], ["dora@example.com"])


@pytest.mark.parametrize(("days", "is_warned"), [(29, False), (31, True)])
def test_the_form_warns_of_a_day_after_the_expiry(dora: Client, days: int, is_warned: bool) -> None:
    path = f"/drafts/{save(Person(User.objects.get()).client, 'later')['id']}/schedule"
    assert "Your log-in with School expires" in dora.get(path).text
    form = {"time": f"{timezone.now() + timedelta(days=days):%Y-%m-%dT%H:%M}", "zone": "UTC"}
    page = dora.post(path, form, follow=True)
    assert "It is scheduled" in page.text
    assert ("expires before then" in page.text) is is_warned

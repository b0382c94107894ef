"""Leaving, readmitting and new roles reach the moderators' log, and the people concerned."""

from collections.abc import Callable

import pytest
from django.contrib.auth.models import Group
from django.core import mail
from django.test import Client
from pytest_django import Settings

from accounts import services
from accounts.models import User
from accounts.selectors.roles import ADMINISTRATOR, MEMBER, MODERATOR
from accounts.services.leaving import mark_as_left
from accounts.services.mailing import queue_mail
from messaging.codec import decode
from messaging.models import OutboxEvent
from moderation.admin.log_details import describe
from moderation.handlers import HANDLERS
from moderation.models import Action, LogEntry
from tests.support.factories import UserFactory
from tests.support.features.factors import enrol
from tests.support.features.mailbox import deliver
from tests.support.features.tweets import write

USERS = "/admin/accounts/user/"
REASON = {"reason": "Moved away"}
Drain = Callable[[], object]


@pytest.fixture(autouse=True)
def _site(db: None, settings: Settings) -> None:
    settings.DEFAULT_FROM_EMAIL = "site@example.com"
    for name in ("Editors", "Moderators"):
        Group.objects.get_or_create(name=name)


def read_log() -> list[tuple[str, str, int, str]]:
    entries = LogEntry.objects.order_by("id")
    return [(entry.moderator, entry.step, entry.user_id, describe(entry)) for entry in entries]


def read_mails(user: User) -> list[str]:
    services.send_mails()
    return [str(message.body) for message in mail.outbox if message.to == [user.email]]


def test_leaving_needs_a_reason(browser: Client, alice: User) -> None:
    assert "This field is required" in browser.post(f"{USERS}{alice.id}/mark_as_left/").text
    assert User.objects.members().contains(alice)


def test_leaving_and_readmitting_are_logged_and_mailed_once(
    browser: Client, alice: User, drain: Drain
) -> None:
    for task in ("mark_as_left", "mark_as_left", "readmit", "readmit"):
        browser.post(f"{USERS}{alice.id}/{task}/", REASON)
    drain()

    assert read_log() == [
        ("founder", "mark_as_left", alice.id, "Moved away"),
        ("founder", "readmit", alice.id, ""),
    ]
    assert "@alice" in browser.get("/admin/moderation/logentry/").text
    assert "Marked as left: Moved away" in browser.get(f"{USERS}{alice.id}/history/").text
    farewell, welcome = read_mails(alice)
    assert "a copy of your data" in farewell
    assert "/about/contact" in farewell
    assert "Moved away" not in farewell
    assert "can log in again" in welcome


def test_readmitting_says_that_a_suspension_stays(browser: Client, alice: User) -> None:
    mark_as_left(user_id=alice.id)
    services.suspend(user_id=alice.id)

    page = browser.post(f"{USERS}{alice.id}/readmit/", follow=True).text

    assert "still suspended" in page
    assert "still suspended" in read_mails(alice)[-1]


def test_a_repeated_event_is_one_entry_and_no_decision_to_appeal(alice: User) -> None:
    mark_as_left(user_id=alice.id, moderator="mona", reason="Moved away")
    row = OutboxEvent.objects.get(routing_key="staff.administered")

    HANDLERS[row.routing_key]([decode(row.routing_key, row.body.encode())] * 2)

    assert read_log() == [("mona", "mark_as_left", alice.id, "Moved away")]
    assert not Action.objects.exists()
    assert not OutboxEvent.objects.filter(routing_key="moderation.decided").exists()


@pytest.mark.parametrize(
    ("role", "label", "text"),
    [
        (MODERATOR, "Moderator", "is now a moderator"),
        (ADMINISTRATOR, "Administrator", "is now an administrator"),
        ("group:Editors", "Editors", "has a new role"),
    ],
)
def test_each_new_role_is_logged_and_mailed_once(
    browser: Client, alice: User, drain: Drain, role: str, label: str, text: str
) -> None:
    for chosen_role in (role, role, MEMBER):
        browser.post(f"{USERS}{alice.id}/change/", {"role": chosen_role})
    drain()

    assert read_log() == [
        ("founder", "set_role", alice.id, f"from Member to {label}"),
        ("founder", "set_role", alice.id, f"from {label} to Member"),
    ]
    promotion, demotion = read_mails(alice)
    assert text in promotion
    assert "no longer has a role" in demotion


def test_the_other_administrators_learn_who_becomes_or_ceases_to_be_one(
    browser: Client, founder: User, alice: User, bob: User
) -> None:
    for role in (MODERATOR, ADMINISTRATOR, MODERATOR, MEMBER):
        browser.post(f"{USERS}{alice.id}/change/", {"role": role})

    added, removed = read_mails(founder)
    assert "@alice is now an administrator" in added
    assert "@alice is no longer an administrator" in removed
    assert read_mails(bob) == []


def test_an_administrator_who_leaves_gets_one_mail_and_so_do_the_others(
    browser: Client, founder: User, drain: Drain
) -> None:
    ada = UserFactory.create(username="ada", is_staff=True, is_superuser=True)

    browser.post(f"{USERS}{ada.id}/mark_as_left/", REASON)
    drain()

    assert read_log() == [
        ("founder", "set_role", ada.id, "from Administrator to Member"),
        ("founder", "mark_as_left", ada.id, "Moved away"),
    ]
    [farewell], [warning] = read_mails(ada), read_mails(founder)
    assert "marked as left" in farewell
    assert "@ada is no longer an administrator" in warning


def test_the_others_learn_that_an_administrator_deleted_their_account(founder: User) -> None:
    ada = UserFactory.create(username="ada", is_staff=True, is_superuser=True)

    services.delete_user(user_id=ada.id)

    assert "@ada is no longer an administrator" in deliver()[founder.email]


def test_an_address_that_may_be_a_strangers_gets_no_mail(browser: Client, alice: User) -> None:
    User.objects.filter(id=alice.id).update(email_state="unconfirmed")
    page = f"{USERS}{alice.id}/mark_as_left/"

    assert "No e-mail can reach @alice" in browser.get(page).text
    assert browser.post(page, REASON).status_code == 302
    assert deliver() == {}


def test_a_leaver_learns_that_their_factors_were_removed(browser: Client, alice: User) -> None:
    enrol(alice)
    mark_as_left(user_id=alice.id)
    deliver()

    browser.post(f"{USERS}{alice.id}/reset_factors/", REASON)

    assert "removed all second factors" in deliver()[alice.email]


@pytest.mark.parametrize("kind", ["registered", "confirm", "approved_verified", "unread_both"])
def test_a_leaver_gets_no_mail_that_invites_them_in(alice: User, kind: str) -> None:
    mark_as_left(user_id=alice.id)
    deliver()

    queue_mail(kind, email=alice.email, username="alice", user_id=alice.id)

    assert deliver() == {}


def test_notifying_everybody_is_logged_once(
    browser: Client, founder: User, settings: Settings, drain: Drain
) -> None:
    settings.MEMBERS_ONLY = True
    tweet = write(founder, "Training is cancelled.")

    browser.post(f"/admin/notify/{tweet.id}/")
    browser.post(f"/admin/notify/{tweet.id}/")
    drain()

    assert read_log() == [("founder", "notify_everybody", 0, f"post {tweet.id}")]

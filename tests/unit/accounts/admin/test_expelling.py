"""Leaving and suspending withdraw the member's invitation, and are recorded."""

from importlib import import_module

import pytest
from django.apps import apps
from django.contrib.admin.models import LogEntry as HistoryEntry
from django.db import connections
from django.test import Client
from pytest_django import Settings

from accounts.models import Invitation, User
from common.database.transactions import alias
from tests.support.factories import PASSWORD
from tests.support.features.moderation import CaseAdminClient, report
from tests.support.features.timelines import Person

USERS = "/admin/accounts/user/"
WITHDRAWN = "1 open invitation was withdrawn, because it would let them join again"


@pytest.fixture
def invitation(founder: User, settings: Settings) -> Invitation:
    settings.REGISTRATION = "closed"
    return Invitation.objects.create(note="Class 5", max_uses=30, created_by="founder")


def join(name: str, invitation: Invitation) -> User | None:
    form = {"username": name, "email": f"{name}@example.com", "password": PASSWORD}
    Client().post("/signup", form | {"invitation": invitation.code})
    return User.objects.filter(username=name).first()


@pytest.fixture
def dora(invitation: Invitation) -> User:
    member = join("dora", invitation)
    assert member
    return member


def act(browser: Client, action: str, member: User) -> str:
    form = {"action": action, "_selected_action": member.id, "reason": "Expelled"}
    return browser.post(USERS, form, follow=True).text


@pytest.mark.parametrize("action", ["suspend", "mark_selected_as_left", "button"])
def test_an_expelled_member_cannot_join_again_with_their_link(
    browser: Client, invitation: Invitation, dora: User, action: str
) -> None:
    namesake = Invitation.objects.create(note="Class 5", max_uses=30, created_by="founder")
    assert join("emil", namesake)

    if action == "button":
        page = browser.post(f"{USERS}{dora.id}/mark_as_left/", {"reason": "x"}, follow=True).text
    else:
        page = act(browser, action, dora)

    assert WITHDRAWN in page
    assert join("dora2", invitation) is None
    assert join("fay", namesake)


def test_a_suspension_from_the_queue_withdraws_the_link_too(
    founder: User, invitation: Invitation, dora: User, bob: User
) -> None:
    report(Person(bob), Person(dora))

    CaseAdminClient(founder, dora.id).act("suspend")

    assert join("dora2", invitation) is None


def test_a_used_up_invitation_stays(browser: Client, invitation: Invitation, dora: User) -> None:
    Invitation.objects.update(max_uses=1)

    assert "withdrawn" not in act(browser, "suspend", dora)
    assert Invitation.objects.contains(invitation)


def test_the_upgrade_finds_the_invitations_of_earlier_members(
    invitation: Invitation, dora: User, alice: User, bob: User
) -> None:
    Invitation.objects.create(note="Class 5", created_by="founder")  # it has admitted nobody
    User.objects.update(invitation_id=None)
    User.objects.filter(id=alice.id).update(invitation="invitation 7")
    migration = import_module("accounts.migrations.0059_invitation_id")

    migration.link_invitations(apps, connections[alias("accounts")].schema_editor())

    rows = User.objects.values_list("invitation", "invitation_id")
    assert [rows.get(id=user.id) for user in (dora, alice, bob)] == [
        ("Class 5", invitation.id),
        ("", 7),
        ("", None),
    ]


def test_the_history_has_each_suspension_and_restoring_once(browser: Client, alice: User) -> None:
    for action in ("restore", "suspend", "suspend", "restore"):
        act(browser, action, alice)

    entries = HistoryEntry.objects.order_by("id").values_list("object_repr", "change_message")
    assert list(entries) == [
        ("alice", "Suspended the account."),
        ("alice", "Restored the account."),
    ]
    assert "Suspended the account." in browser.get(f"{USERS}{alice.id}/history/").text

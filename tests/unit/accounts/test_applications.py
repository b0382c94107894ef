"""Registration by approval, and closed registration."""

from datetime import timedelta
from typing import Any

import pytest
from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import Permission
from django.test import Client
from django.utils import timezone
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import Application, User
from common.errors import NotFound
from messaging.models import OutboxEvent
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.mailbox import deliver, link_in
from tests.support.features.sessions import log_in
from tests.support.fixture_types import Rates
from tests.support.responses import assert_refused

pytestmark = pytest.mark.django_db

QUEUE = "/admin/accounts/application/"


@pytest.fixture(autouse=True)
def by_approval(settings: Settings) -> None:
    settings.REGISTRATION = "approval"


def apply(name: str = "dora", **changed: str) -> Any:
    body = {"email": f"{name}@example.com", "username": name, "password": PASSWORD}
    return APIClient().post("/users/register", body | {"reason": "<b>Bread</b>"} | changed)


def decide_all(action: str, permission: str = "change_application") -> str:
    moderator, client = UserFactory.create(is_staff=True), Client()
    moderator.user_permissions.add(Permission.objects.get(codename=permission))
    client.force_login(moderator)
    form = {"action": action, "_selected_action": [one.id for one in Application.objects.all()]}
    return client.post(QUEUE, form, follow=True).content.decode()


@pytest.mark.core
def test_a_closed_site_lets_only_its_members_in(
    api: APIClient, alice: User, settings: Settings
) -> None:
    settings.REGISTRATION = "closed"

    assert_refused(apply(), 403)
    assert_refused(apply("alice"), 403)
    assert log_in(api).status_code == 200


@pytest.mark.core
def test_a_waiting_account_is_invisible_and_cannot_log_in(api: APIClient) -> None:
    answer = apply()

    assert (answer.status_code, answer.json()) == (202, {"awaits_approval": True})
    assert api.get("/users/dora").status_code == 404
    assert not OutboxEvent.objects.exists()
    assert "waiting for approval" in log_in(api, "Dora@example.com").json()["error"]["message"]
    assert log_in(api, "dora@example.com", password="not hers").json() == log_in(api).json()


def test_an_application_needs_a_reason_and_a_free_name() -> None:
    assert_refused(apply(reason=" "), 422, "reason")
    apply()
    assert_refused(apply("DORA"), 409, "username")


@pytest.mark.core
def test_approved_accounts_get_a_mail_and_log_in(api: APIClient) -> None:
    apply(), apply("emil")

    assert "2 approved" in decide_all("approve")

    assert link_in(deliver()["emil@example.com"])
    assert log_in(api, "dora@example.com").status_code == 200
    assert not Application.objects.exists()


@pytest.mark.parametrize(("action", "mailed"), [("refuse", 1), ("discard", 0)])
def test_a_refusal_is_final_and_frees_the_name(action: str, mailed: int) -> None:
    apply()
    opened = Application.objects.get()

    decide_all(action)

    assert len(deliver()) == mailed
    with pytest.raises(NotFound):
        services.approve_application(opened)
    assert apply().status_code == 202


@pytest.mark.parametrize("action", ["approve", "refuse", "discard"])
def test_a_decision_is_logged(action: str) -> None:
    apply()

    decide_all(action)

    entry = LogEntry.objects.get(user__is_staff=True, object_repr="dora")
    assert entry.is_addition() if action == "approve" else entry.is_deletion()


def test_of_two_applications_with_one_address_one_keeps_waiting() -> None:
    apply(), apply("emil", email="dora@example.com")

    assert "taken by another account" in decide_all("approve")
    assert Application.objects.count() == 1


def test_staff_who_may_only_view_decide_nothing() -> None:
    apply()

    assert "&lt;b&gt;Bread" in decide_all("approve", "view_application")
    assert Application.objects.exists()


def test_applications_are_limited_and_expire(rates: Rates) -> None:
    rates(application="1/hour")
    assert [apply(name).status_code for name in ("dora", "emil")] == [202, 429]
    assert services.prune_applications() == 0

    Application.objects.update(created_at=timezone.now() - timedelta(days=61))

    assert services.prune_applications() == 1

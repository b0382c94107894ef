"""Confirming, changing and releasing e-mail addresses."""

from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.mail import texts as mails
from accounts.models import QueuedMail, User
from accounts.services.auth.password_reset import make_link
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.mailbox import deliver, link_in
from tests.support.features.sessions import hello, log_in, refresh
from tests.support.fixture_types import Rates, SignIn
from tests.support.responses import assert_refused
from upkeep.doctor.mail import check_mail

pytestmark = pytest.mark.django_db

DORA, NEW = "dora@example.com", "new@example.com"


def register(username: str = "dora", email: str = DORA) -> APIClient:
    client = APIClient()
    answer = client.post(
        "/users/register", {"email": email, "username": username, "password": PASSWORD}
    )
    client.credentials(HTTP_AUTHORIZATION=f"Bearer {answer.json()['token']}")
    return client


def confirm(client: APIClient, link: str) -> Any:
    return client.post("/users/me/email/confirm", {"link": link})


def change(client: APIClient, email: str = NEW, password: str = PASSWORD) -> Any:
    return client.post("/users/me/email", {"email": email, "password": password})


def release(link: str) -> Any:
    return APIClient().post("/users/email/release", {"link": link})


def reset(link: str) -> Any:
    return APIClient().post("/users/reset", {"link": link, "new_password": "another one"})


def forget(email: str) -> str:
    APIClient().post("/users/forgot", {"email": email})
    return deliver()[email]


@pytest.mark.core
def test_a_confirmed_address_resets_the_password_and_cannot_be_released() -> None:
    dora = register()
    link = link_in(deliver()[DORA])

    assert confirm(dora, link).status_code == 200

    assert_refused(confirm(dora, link), 422, "link")
    assert_refused(release(link), 422, "link")
    assert reset(link_in(forget(DORA), "forgot")).status_code == 200


@pytest.mark.in_process  # reads the mails of this process
def test_the_reader_of_a_mistyped_address_gets_no_access(bob: User, sign_in: SignIn) -> None:
    register().post("/tweet", {"content": "mine"})
    link = link_in(deliver()[DORA])

    assert_refused(confirm(APIClient(), link), 401)
    assert_refused(confirm(sign_in(bob), link), 403, "link")
    assert_refused(reset(link), 422, "link")
    assert "/forgot?link" not in forget(DORA)


@pytest.mark.in_process  # reads the mails of this process
def test_an_older_account_still_resets_and_may_confirm(sign_in: SignIn) -> None:
    old = UserFactory.create(email=DORA, email_state=User._meta.get_field("email_state").db_default)
    assert "/forgot?link" in forget(DORA)

    sign_in(old).post("/users/me/email/resend")
    link = link_in(deliver()[DORA])

    assert_refused(release(link), 422, "link")
    assert confirm(sign_in(old), link).status_code == 200


@pytest.mark.in_process  # reads the mails of this process
def test_the_owner_of_an_address_takes_it_back(api: APIClient) -> None:
    other = register("other")
    link = link_in(forget(DORA), "release")

    assert release(link).status_code == 204

    register("dora")
    assert_refused(release(link), 422, "link")
    assert_refused(confirm(other, link), 422, "link")
    assert other.get("/users/me/email").json()["email"] is None
    assert log_in(api, "@Other").status_code == 200
    assert_refused(change(other, "dora@Released.invalid"), 422, "email")


def test_a_suspended_account_keeps_no_unconfirmed_address() -> None:
    spammer = UserFactory.create(email=DORA, email_state="unconfirmed")
    services.suspend(user_id=spammer.id)

    assert release(link_in(forget(DORA), "release")).status_code == 204


@pytest.mark.parametrize("name", ["=?utf-8?q?=0A?=", "=?utf-8?q??=", "=?utf-8?q?bob?=", '"a\x0bb"'])
def test_an_undeliverable_address_gets_no_mail_and_delays_none(name: str) -> None:
    QueuedMail.objects.create(kind="registered", email=f"{name}@example.com")
    register()

    assert set(deliver()) == {DORA}
    assert not QueuedMail.objects.exists()


@pytest.mark.core
@pytest.mark.in_process  # reads the mails of this process
def test_a_change_tells_the_old_address_and_voids_its_links(
    api: APIClient, alice: User, sign_in: SignIn
) -> None:
    client, earlier = sign_in(alice), make_link(alice)
    assert_refused(change(client, password="not hers"), 403, "password")
    assert_refused(change(client, alice.email.upper()), 422, "email")
    assert change(client).json()["new_email"] == NEW
    texts, session = deliver(), log_in(api).json()
    assert "asked to change" in texts[alice.email]

    answer = confirm(client, link_in(texts[NEW]))

    assert hello(answer.json()["token"]).status_code == 200
    assert "another e-mail address" in deliver()[alice.email]
    assert_refused(reset(earlier), 422, "link")
    assert_refused(refresh(api, session["refresh"]), 401)
    assert (log_in(api).status_code, log_in(api, NEW).status_code) == (401, 200)


@pytest.mark.parametrize("stop", ["cancel", "another change", "new password"])
@pytest.mark.in_process  # reads the mails of this process
def test_a_stopped_change_cannot_be_confirmed(alice: User, sign_in: SignIn, stop: str) -> None:
    change(sign_in(alice))
    link = link_in(deliver()[NEW])

    if stop == "cancel":
        sign_in(alice).delete("/users/me/email/pending")
    elif stop == "another change":
        change(sign_in(alice), DORA)
    else:
        reset(make_link(alice))

    alice.refresh_from_db()
    assert_refused(confirm(sign_in(alice), link), 422, "link")


@pytest.mark.parametrize(
    ("state", "status"), [("confirmed", 409), ("assumed", 409), ("unconfirmed", 200)]
)
@pytest.mark.in_process  # reads the mails of this process
def test_only_its_reader_learns_that_an_address_is_taken(
    alice: User, sign_in: SignIn, state: str, status: int
) -> None:
    UserFactory.create(email=NEW.upper(), email_state=state)

    assert change(sign_in(alice)).status_code == 200

    assert confirm(sign_in(alice), link_in(deliver()[NEW])).status_code == status


def test_a_mistyped_address_is_not_told_of_its_correction() -> None:
    dora = register()
    deliver()

    change(dora)

    assert set(deliver()) == {NEW}


def test_a_link_expires(monkeypatch: pytest.MonkeyPatch) -> None:
    dora = register()
    monkeypatch.setitem(mails.LINK_LIFETIMES, mails.CONFIRMING, timedelta(seconds=-1))

    assert_refused(confirm(dora, link_in(deliver()[DORA])), 422, "link")


def test_mails_are_limited_by_account_and_recipient(
    alice: User, sign_in: SignIn, rates: Rates
) -> None:
    rates(confirm_account="2/hour")
    dora = register()

    assert [dora.post("/users/me/email/resend").status_code for _ in range(2)] == [204, 429]
    assert change(dora).status_code == change(sign_in(alice), DORA).status_code == 429


def test_a_client_beyond_its_limit_registers_without_a_mail(rates: Rates) -> None:
    rates(confirm="1/hour")

    register(), register("other", NEW)

    assert set(deliver()) == {DORA}


def test_a_deleted_account_leaves_no_mails() -> None:
    register().delete("/users/me", {"password": PASSWORD})

    assert not QueuedMail.objects.exists()


def test_a_site_without_mail_registers_and_doctor_warns(settings: Settings) -> None:
    settings.DEFAULT_FROM_EMAIL = ""

    assert_refused(change(register()), 503)

    assert not QueuedMail.objects.exists()
    assert [(one.is_warning, one.is_problem) for one in check_mail()] == [(True, False)]


def test_late_mails_are_reported_and_expire() -> None:
    register()
    assert not next(check_mail()).is_warning
    assert services.prune_mails() == 0

    QueuedMail.objects.update(created_at=timezone.now() - timedelta(days=4))

    assert next(check_mail()).is_warning
    assert services.prune_mails() == 1

"""An administrator mails a link with which a former member downloads their archive."""

import time
from collections.abc import Callable
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.core import mail
from django.test import Client
from pytest_django import Settings

from accounts.models import User
from accounts.services import delete_user, restore, send_mails, suspend
from accounts.services.leaving import mark_as_left, readmit
from archives.models import Job, State
from moderation.models import LogEntry
from tests.support.features.jobs import make_export, run_jobs
from tests.support.features.mailbox import deliver, link_in
from tests.support.features.moderation import make_moderator
from tweets.services import post_tweet

USERS = "/admin/accounts/user/"


@pytest.fixture(autouse=True)
def _club(settings: Settings, alice: User) -> None:
    settings.MEMBERS_ONLY, settings.DEFAULT_FROM_EMAIL = True, "site@example.com"
    User.objects.filter(id=alice.id).update(email_state="confirmed")


def mail_link(browser: Client, user: User) -> str:
    page = browser.post(f"{USERS}{user.id}/send_data/", follow=True).text
    link = link_in(deliver()[user.email], "your-data")
    assert link not in page
    return f"/your-data?link={link}"


def change_address(browser: Client, user: User) -> None:
    form = {"email": "founders.own@example.com", "reason": "A typo"}
    assert browser.post(f"{USERS}{user.id}/change_email/", form).status_code == 302


@pytest.fixture
def url(browser: Client, alice: User) -> str:
    """The link to alice's finished export."""
    mark_as_left(user_id=alice.id)
    url = mail_link(browser, alice)
    Client().post(url)
    run_jobs()
    assert "Your archive is ready" in Client().get(url).text
    return url


def is_refused(url: str) -> bool:
    responses = (Client().get(url), Client().post(url), Client().get(f"{url}&download=1"))
    return {response.status_code for response in responses} == {422}


@pytest.mark.parametrize("end_access", [mark_as_left, suspend])
def test_the_recipient_downloads_without_logging_in(
    browser: Client, alice: User, end_access: Callable[..., object], drain: Callable[[], object]
) -> None:
    post_tweet(user_id=alice.id, content="Goodbye")
    end_access(user_id=alice.id)
    earlier_export = make_export(alice.id)
    url, visitor = mail_link(browser, alice), Client()

    assert "Prepare my archive" in visitor.get(url).text
    assert visitor.get(f"{url}&download=1").status_code == 404
    assert "is being prepared" in visitor.post(url, follow=True).text
    assert "is being prepared" in visitor.post(url, follow=True).text
    assert Job.objects.exclude(id=earlier_export.id).count() == 1
    run_jobs()
    drain()

    archive = ZipFile(BytesIO(visitor.get(f"{url}&download=1").getvalue()))
    assert b"Goodbye" in archive.read("tweets.jsonl")
    assert LogEntry.objects.get(step="send_data").moderator == "founder"


def test_a_new_address_ends_the_link_and_gets_none(browser: Client, alice: User, url: str) -> None:
    change_address(browser, alice)
    deliver()

    assert is_refused(url)
    assert "is not confirmed" in browser.post(f"{USERS}{alice.id}/send_data/").text
    assert deliver() == {}


def test_a_waiting_mail_is_dropped_if_the_address_changes(browser: Client, alice: User) -> None:
    mark_as_left(user_id=alice.id)
    browser.post(f"{USERS}{alice.id}/send_data/")
    change_address(browser, alice)
    send_mails()

    assert mail.outbox
    assert not any("/your-data" in message.body for message in mail.outbox)


def test_deleting_the_account_ends_the_link(alice: User, url: str) -> None:
    delete_user(user_id=alice.id)

    assert is_refused(url)


@pytest.mark.parametrize(("end_access", "undo"), [(mark_as_left, readmit), (suspend, restore)])
def test_a_member_who_can_log_in_again_has_no_link(
    browser: Client, alice: User, end_access: Callable[..., object], undo: Callable[..., object]
) -> None:
    end_access(user_id=alice.id)
    url = mail_link(browser, alice)
    browser.post(f"{USERS}{alice.id}/send_data/")
    mail.outbox.clear()

    undo(user_id=alice.id)
    send_mails()

    assert is_refused(url)
    assert not any("/your-data" in message.body for message in mail.outbox)


def test_a_new_link_replaces_a_failed_export(browser: Client, alice: User, url: str) -> None:
    Job.objects.update(state=State.FAILED, error="the disk is full")
    assert "could not be made" in Client().get(url).text

    new_url = mail_link(browser, alice)
    Client().post(new_url)
    run_jobs()

    assert "Your archive is ready" in Client().get(new_url).text


def test_a_link_does_not_open_a_later_export(browser: Client, alice: User, url: str) -> None:
    Client().post(mail_link(browser, alice))
    run_jobs()

    assert is_refused(url)


def test_a_changed_link_is_refused(url: str) -> None:
    assert is_refused(f"{url}x")


def test_the_link_expires(url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    next_week = time.time() + 7 * 24 * 3600 + 1
    monkeypatch.setattr(time, "time", lambda: next_week)

    assert is_refused(url)


def test_a_site_without_mail_names_the_command(
    browser: Client, alice: User, settings: Settings
) -> None:
    settings.DEFAULT_FROM_EMAIL = ""
    mark_as_left(user_id=alice.id)

    page = browser.post(f"{USERS}{alice.id}/send_data/").text

    assert "sends no e-mail" in page
    assert "export_account alice" in page


def test_a_moderator_cannot_send_it(alice: User) -> None:
    mark_as_left(user_id=alice.id)
    browser = Client()
    browser.force_login(make_moderator("mona"))

    assert browser.post(f"{USERS}{alice.id}/send_data/").status_code == 403

"""Mail for what stays unread, through a real SMTP connection."""

import re
from datetime import timedelta

import pytest
from django.db import connections
from django.test import Client
from django.utils import timezone

from accounts import services as accounts
from accounts.models import LastUnreadMail, QueuedMail, User
from common.database.transactions import alias
from notifications.models import MailSetting
from notifications.services import mailing
from tests.support.factories import PASSWORD
from tests.support.features.timelines import Person
from tests.unit.accounts.test_mail_delivery import server  # noqa: F401 fixture

PATH = "/users/me/notifications/mail"
BOTH = {"mentions": True, "messages": True}
MENTIONS, MESSAGES = "Unread mentions", "Unread messages"


@pytest.fixture
def smtp(server, as_alice):  # noqa: F811
    assert as_alice.put(PATH, BOTH).status_code == 200
    return server


@pytest.fixture
def wait(smtp, drain, monkeypatch):
    """A function that moves the clock, runs the jobs, and returns the subjects of all mails."""

    def move_clock(**duration):
        drain()
        clock = timezone.now
        monkeypatch.setattr(timezone, "now", lambda: clock() + timedelta(**duration))
        mailing.mail_unread()
        QueuedMail.objects.update(created_at=timezone.now())  # its default has the real clock
        accounts.send_mails()
        return [mail["Subject"].partition(" on ")[0] for mail in smtp.mails]

    return move_clock


def read_all(client):
    newest = client.get("/users/me/notifications").json()["notifications"][0]
    client.post("/users/me/notifications/read", {"up_to": newest["id"]})


@pytest.mark.core
def test_one_mail_without_names_or_text_comes_after_15_minutes(bob, carol, smtp, wait):
    Person(bob).post("@alice a secret")
    assert wait(minutes=14) == []
    Person(bob).post("@alice @carol another secret")
    assert wait(minutes=2) == [MENTIONS]
    assert wait(days=2) == [MENTIONS]
    assert not re.search(rb"\b(bob|secret)\b", smtp.raw_mails[0], re.IGNORECASE)


@pytest.mark.parametrize(
    "change",
    ["read", "deleted", "blocked", "muted", "limited", "unwanted", "suspended", "unconfirmed"],
)
def test_a_change_during_the_wait_prevents_the_mail(alice, as_alice, bob, drain, wait, change):
    id = Person(bob).post("@alice hi")
    drain()
    changes = {
        "read": lambda: read_all(as_alice),
        "deleted": lambda: Person(bob).delete(id),
        "blocked": lambda: as_alice.post("/users/bob/block"),
        "muted": lambda: as_alice.post(f"/tweet/{id}/mute"),
        "limited": lambda: User.objects.filter(id=bob.id).update(limited=True),
        "unwanted": lambda: as_alice.put(PATH, BOTH | {"mentions": False}),
        "suspended": lambda: accounts.suspend(user_id=alice.id),
        "unconfirmed": lambda: User.objects.update(email_state="unconfirmed"),
    }
    changes[change]()
    QueuedMail.objects.filter(kind="suspended").delete()  # the notice of the suspension itself
    assert wait(minutes=16) == []


@pytest.mark.parametrize(("has_read", "pause_hours"), [(True, 1), (False, 24)])
def test_the_next_mail_waits(as_alice, bob, wait, has_read, pause_hours):
    Person(bob).post("@alice hi")
    wait(minutes=16)
    if has_read:
        read_all(as_alice)
    Person(bob).post("@alice Tea?", visibility="mentioned")
    assert wait(hours=pause_hours, minutes=-1) == [MENTIONS]
    assert wait(minutes=2) == [MENTIONS, MESSAGES]


def test_a_job_that_keeps_dying_after_its_call_sends_no_flood(bob, wait):
    def die(execute, sql, *arguments):
        if sql.startswith("UPDATE") and "mailed_at" in sql:
            raise SystemExit
        return execute(sql, *arguments)

    Person(bob).post("@alice hi")
    for _ in range(3):
        with connections[alias("notifications")].execute_wrapper(die), pytest.raises(SystemExit):
            wait(minutes=16)
    Person(bob).post("@alice Tea?", visibility="mentioned")
    assert wait(minutes=3) == [MENTIONS]
    assert wait(minutes=30) == [MENTIONS, "Unread messages and mentions"]


def test_many_replies_do_not_hide_a_message(bob, tweet, wait, monkeypatch):
    monkeypatch.setattr(mailing, "BATCH_SIZE", 1)
    Person(bob).reply(tweet.id)
    Person(bob).post("@alice Tea?", visibility="mentioned")
    assert wait(minutes=16) == ["Unread messages and mentions"]


def test_a_mail_that_is_an_hour_late_is_dropped(alice, smtp):
    created_at = timezone.now() - timedelta(minutes=61)
    QueuedMail.objects.create(kind="unread_both", user_id=alice.id, created_at=created_at)
    accounts.send_mails()
    assert (smtp.mails, QueuedMail.objects.count()) == ([], 0)


@pytest.mark.parametrize(
    "body",
    [
        {"data": {"List-Unsubscribe": "One-Click"}},
        {"data": "List-Unsubscribe=One-Click", "content_type": "application/x-www-form-urlencoded"},
    ],
    ids=["multipart", "urlencoded"],
)
def test_one_click_unsubscribes_on_a_members_only_site(bob, smtp, wait, settings, body):
    settings.MEMBERS_ONLY = True
    Person(bob).post("@alice hi")
    wait(minutes=16)
    raw_mail = smtp.raw_mails[0].decode()
    assert "\r\nList-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n" in raw_mail
    assert "\r\nAuto-Submitted: auto-generated\r\n" in raw_mail
    [path] = re.findall(r"\r\nList-Unsubscribe: <https://tea.example.com(\S+)>\r\n", raw_mail)
    provider = Client(enforce_csrf_checks=True, headers={"Sec-Fetch-Site": "cross-site"})

    assert provider.get(path).status_code == 200
    assert provider.post(f"{path}x", **body).status_code == 422
    assert MailSetting.objects.exists()
    assert provider.post(path, **body).status_code == 200
    assert not MailSetting.objects.exists()


def test_it_needs_a_confirmed_address(as_alice):
    User.objects.update(email_state="unconfirmed")
    assert as_alice.put(PATH, BOTH).status_code == 422
    assert as_alice.get(PATH).json()["mentions"] is False


def test_its_rows_end_with_the_account(alice, bob, wait, drain):
    Person(bob).post("@alice hi")
    assert wait(minutes=16) == [MENTIONS]
    accounts.delete_user(user_id=alice.id)
    drain()
    assert (MailSetting.objects.count(), LastUnreadMail.objects.count()) == (0, 0)


def test_the_settings_page_opens_while_accounts_is_down(alice, client, accounts_down):
    client.post("/login", {"email": alice.email, "password": PASSWORD})
    assert "Update e-mails" in client.get("/settings/notifications").text
    accounts_down()

    page = client.get("/settings/notifications")

    assert page.status_code == 200
    assert "Update e-mails" not in page.text


def test_the_notifications_page_keeps_the_mail_about_a_message(alice, bob, client, drain, wait):
    Person(bob).post("@alice Tea?", visibility="mentioned")
    drain()
    Person(bob).follow(Person(alice))
    Person(bob).post("@alice hi")
    drain()
    client.post("/login", {"email": alice.email, "password": PASSWORD})

    assert "followed you" in client.get("/notifications").text

    assert client.get("/notifications/unread").json() == {"unread": 0}
    assert wait(minutes=16) == [MESSAGES]

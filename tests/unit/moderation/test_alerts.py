"""Moderators learn of new work, and reporters learn that it is done."""

import pytest
from django.core import mail
from django.db.models import F
from django.test import Client
from django.utils import timezone

from accounts import services
from accounts.models import Alert, User
from accounts.services.alerts import MIN_INTERVAL
from common.errors import Unavailable
from tests.support.channels import outage_of
from tests.support.factories import PASSWORD
from tests.support.features.moderation import QUEUE, make_moderator, report


@pytest.fixture
def subjects(drain, mona, settings):
    """Sends the alerts that are due, and returns their subjects."""
    settings.SITE_NAME = "Pond"

    def send():
        drain()
        mail.outbox.clear()
        services.send_alerts()
        return [message.subject for message in mail.outbox]

    return send


def let_the_pause_pass():
    Alert.objects.update(due_at=F("due_at") - MIN_INTERVAL, sent_at=F("sent_at") - MIN_INTERVAL)


def test_the_first_report_is_mailed_at_once_and_later_ones_after_the_pause(
    author, reporter, reader, subjects
):
    report(reporter, author, text="private words")
    assert subjects() == ["Moderation on Pond: 1 reported account"]
    assert QUEUE in mail.outbox[0].body
    assert "private words" not in mail.outbox[0].body

    report(reporter, reader)
    report(author, reporter)
    assert subjects() == []
    let_the_pause_pass()
    assert subjects() == ["Moderation on Pond: 3 reported accounts"]
    let_the_pause_pass()
    assert subjects() == []


def test_appeals_and_applications_are_mailed(api, author, desk, subjects, settings):
    settings.REGISTRATION = "approval"
    author.client.post(f"/users/me/moderation/{desk.act('warn')}/answer", {"text": "No"})
    assert subjects() == ["Moderation on Pond: 1 appeal"]

    let_the_pause_pass()
    body = {"email": "dora@example.com", "username": "dora", "password": PASSWORD, "reason": "Hi"}
    api.post("/users/register", body)
    assert subjects() == ["Moderation on Pond: 1 appeal, 1 application"]


def test_no_mail_tells_of_finished_work_or_of_ones_own_case(author, reporter, mona, desk, subjects):
    report(reporter, author)
    desk.act("dismiss")
    assert subjects() == []

    other = make_moderator("otto")
    report(reporter, mona)
    subjects()
    assert [message.to for message in mail.outbox] == [[other.email]]


def test_a_moderator_who_is_suspended_meanwhile_gets_no_mail(
    author, reporter, mona, drain, subjects
):
    report(reporter, author)
    drain()
    assert Alert.objects.filter(user_id=mona.id, due_at__isnull=False).exists()

    User.objects.filter(id=mona.id).update(suspended_at=timezone.now())

    assert subjects() == []


def test_an_alert_is_deleted_with_the_moderators_account(author, reporter, mona, drain):
    report(reporter, author)
    drain()
    assert Alert.objects.filter(user_id=mona.id).exists()

    services.delete_user(user_id=mona.id)

    assert not Alert.objects.exists()


def test_an_alert_that_fails_is_sent_after_the_pause(author, reporter, drain, subjects, settings):
    report(reporter, author)
    drain()
    with outage_of("moderation", settings), pytest.raises(Unavailable):
        services.send_alerts()

    let_the_pause_pass()

    assert len(subjects()) == 1


def test_the_site_and_the_admin_show_the_number(author, reporter, reader, desk):
    report(reporter, author)
    report(reporter, reader)
    browser = Client()
    browser.post("/login", {"email": "mona", "password": PASSWORD})

    for path in ("/home", "/moderate/count"):
        assert '<span>2</span><span class="hidden"> waiting' in browser.get(path).text
    assert "<b>2</b> reported accounts" in desk.client.get("/admin/").text
    assert "Reports <b>2</b>" in desk.client.get("/admin/accounts/user/").text


def test_a_reporter_learns_once_that_the_reports_were_handled(author, reporter, desk, drain):
    report(reporter, author)
    report(reporter, author, reason="abuse")
    assert reporter.client.get("/reports").json()["reports"][0]["closed_at"] is None

    desk.act("dismiss")
    drain()

    [told] = reporter.client.get("/users/me/notifications?kinds=moderation").json()["notifications"]
    assert (told["kind"], told["about"]) == ("moderation", "report")
    reports = reporter.client.get("/reports").json()["reports"]
    assert [(sent["username"], bool(sent["closed_at"])) for sent in reports] == [
        ("alice", True)
    ] * 2
    assert author.client.get("/users/me/notifications").json()["notifications"] == []
    browser = Client()
    browser.post("/login", {"email": "bob", "password": PASSWORD})
    assert "handled your report" in browser.get("/notifications").text
    assert "A moderator handled it" in browser.get("/settings/reports").text

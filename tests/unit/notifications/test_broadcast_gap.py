"""The mails of *Notify everybody* keep their gap, and leave room for other mails."""

from datetime import timedelta

import pytest
from django.db import connections
from django.utils import timezone

from accounts import services as accounts
from accounts.models import QueuedMail, User
from accounts.services.broadcasts import send_broadcasts, start_broadcast
from common.errors import Unavailable
from common.ids import new_ids
from messaging import periodic
from messaging.watches import State, Watch, check
from tests.support.commands import run
from tests.support.factories import UserFactory
from tests.support.features.tweets import write
from tests.unit.accounts.test_mail_delivery import queue, server  # noqa: F401 fixture
from tweets import services as tweets
from upkeep.doctor.mail import check_mail


@pytest.fixture
def smtp(server):  # noqa: F811
    return server


@pytest.fixture
def wait(monkeypatch):
    """Stops the clock a little ahead of the real one, and returns a function that moves it."""
    times = [timezone.now() + timedelta(minutes=1)]
    monkeypatch.setattr(timezone, "now", lambda: times[-1])
    return lambda **duration: times.append(times[-1] + timedelta(**duration))


@pytest.fixture
def notify(db, settings, smtp, wait):
    """Returns a function that notifies ten members of a new post."""
    settings.MEMBERS_ONLY = True
    founder = UserFactory.create(username="founder", is_staff=True, is_superuser=True)
    User.objects.bulk_create(
        User(id=id, username=f"m{id}", email=f"{id}@example.com") for id in new_ids(10)
    )

    def notify_everybody(text="News"):
        tweet = write(founder, text)
        start_broadcast(founder, tweet.id)
        send_broadcasts()
        return tweet

    return notify_everybody


@pytest.fixture
def run_relay(wait):
    def run(*, seconds):
        for _ in range(seconds):
            accounts.send_mails()
            wait(seconds=1)

    return run


def check_watch():
    watch = Watch(*periodic.list_work("accounts.services.mailing.send_mails"))
    return check([watch], ahead_seconds=30)[0]


def list_advice():
    return [finding.text for finding in check_mail() if finding.remedy]


def test_the_gap_holds_after_an_outage(notify, smtp, wait, run_relay):
    notify()
    wait(minutes=20)

    run_relay(seconds=10)

    assert len(smtp.mails) == 5


def test_two_posts_share_the_gap(notify, smtp, wait, run_relay):
    notify()
    notify()
    wait(seconds=2)

    run_relay(seconds=10)
    assert len(smtp.mails) == 5

    run_relay(seconds=30)
    assert len(smtp.mails) == 20


def test_a_second_relay_sends_nothing_within_the_gap(notify, smtp, wait):
    notify()
    wait(minutes=20)
    num_sent_meanwhile = []

    def run_second_relay(execute, sql, *arguments):
        if sql.startswith("UPDATE") and not num_sent_meanwhile:
            num_sent_meanwhile.append(0)
            accounts.send_mails()
            num_sent_meanwhile[0] = len(smtp.mails)
        return execute(sql, *arguments)

    with connections[QueuedMail.objects.db].execute_wrapper(run_second_relay):
        accounts.send_mails()

    assert (num_sent_meanwhile, len(smtp.mails)) == ([1], 1)


def test_other_mails_go_first_and_need_no_gap(notify, smtp, wait):
    notify()
    wait(minutes=20)
    queue()
    queue()
    QueuedMail.objects.filter(kind="changed").update(try_at=timezone.now())

    accounts.send_mails()

    assert [mail["To"] == "dora@example.org" for mail in smtp.mails] == [True, True, False]


def test_a_link_for_a_new_password_goes_first(notify, smtp, wait, alice):
    notify()
    wait(minutes=20)
    accounts.forgot_password(email=alice.email)

    accounts.send_mails()
    accounts.mail_links()
    accounts.send_mails()

    assert ["/forgot?link=" in mail.get_content() for mail in smtp.mails] == [True, False]


def test_the_operator_sets_the_gap(notify, smtp, wait, run_relay, settings):
    settings.BROADCAST_GAP_SECONDS = 10
    notify()
    wait(minutes=20)

    run_relay(seconds=30)

    assert len(smtp.mails) == 3


def test_the_relay_sleeps_until_the_gap_ends(notify, wait):
    notify()
    assert check_watch() == State(has_work=False, due_in_seconds=2)
    wait(minutes=20)
    assert check_watch().has_work

    accounts.send_mails()
    assert check_watch() == State(has_work=False, due_in_seconds=2)

    wait(seconds=2)
    assert check_watch().has_work


def test_the_mails_of_a_deleted_post_delay_no_others(notify, smtp, wait):
    mistake = notify("Saturday")
    notify("Sunday")
    tweets.delete_tweet(user_id=mistake.user_id, tweet_id=mistake.id)
    wait(seconds=2)

    accounts.send_mails()

    assert ["Sunday" in mail.get_content() for mail in smtp.mails] == [True]


def test_a_clock_that_was_ahead_does_not_stop_the_mails(notify, smtp, wait):
    notify()
    wait(hours=2)
    accounts.send_mails()
    wait(hours=-2, minutes=1)

    assert check_watch().has_work
    accounts.send_mails()

    assert len(smtp.mails) == 2


def test_a_used_up_quota_pauses_only_these_mails(notify, smtp, wait, run_relay):
    notify()
    wait(seconds=2)
    smtp.responses["RCPT"] = "550 5.4.5 Daily user sending quota exceeded"
    with pytest.raises(Unavailable):
        accounts.send_mails()
    smtp.responses.clear()
    queue()

    run_relay(seconds=10)
    assert [mail["To"] for mail in smtp.mails] == ["dora@example.org"]

    wait(minutes=15)
    run_relay(seconds=20)
    assert QueuedMail.objects.count() == 1  # the refused mail waits for longer

    wait(hours=1)
    accounts.send_mails()
    assert len(smtp.mails) == 11


def test_doctor_counts_from_the_time_at_which_a_mail_was_first_due(notify, wait, smtp):
    notify()
    wait(minutes=15, seconds=1)
    assert list_advice() == []

    smtp.responses["."] = "451 later"
    accounts.send_mails()
    wait(seconds=4)

    assert list_advice() == ["e-mails that have waited for over 15 minutes: 2"]


def test_a_mail_that_waits_behind_another_post_is_not_late(notify, wait, settings):
    settings.BROADCAST_GAP_SECONDS = 600
    notify()
    notify()

    for _ in range(20):
        wait(minutes=10)
        assert list_advice() == []
        accounts.send_mails()

    assert not QueuedMail.objects.exists()


def test_a_mail_expires_three_days_after_it_was_due(notify, wait, settings):
    settings.BROADCAST_GAP_SECONDS = 3600
    notify()

    wait(days=3, minutes=90)

    assert accounts.prune_mails() == 1


@pytest.mark.parametrize("seconds", ["1", "3601"])
def test_a_gap_outside_its_range_is_refused(seconds):
    result = run("manage.py", "check", environment={"BROADCAST_GAP_SECONDS": seconds})

    assert "BROADCAST_GAP_SECONDS: must be from 2 to 3600" in result.stderr

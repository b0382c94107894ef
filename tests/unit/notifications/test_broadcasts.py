"""A moderator notifies all members of a members-only site of a tweet."""

import re
from datetime import UTC, datetime, timedelta
from itertools import pairwise

import pytest
from django.contrib.auth.models import Permission
from django.core.management import call_command
from django.db import connection
from django.test import Client
from django.utils import timezone

from accounts import services as accounts
from accounts.models import Broadcast, QueuedMail, User
from accounts.services.broadcasts import send_broadcasts
from common.ids import new_ids
from messaging.broker import broker
from messaging.relay import relay_all
from notifications.handlers import BROADCASTS, WORKER
from notifications.models import MailSetting, Notification
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.broadcasts import club  # noqa: F401 fixture
from tests.support.features.mailbox import deliver
from tests.support.features.push import push_service  # noqa: F401 fixture
from tests.support.features.tweets import write
from tests.support.visitors.third_party import app_of
from tweets import services as tweets
from tweets.models import Tweet

pytestmark = pytest.mark.usefixtures("club")


@pytest.fixture
def founder(db):
    return UserFactory.create(username="founder", is_staff=True, is_superuser=True)


@pytest.fixture
def admin(founder):
    client = Client()
    client.force_login(founder)
    return client


@pytest.fixture
def news(founder):
    return write(founder, "The regatta is on {Saturday}.")


def notify(admin, tweet):
    response = admin.post(f"/admin/notify/{tweet.id}/")
    send_broadcasts()
    return response


def deliver_now():
    QueuedMail.objects.update(try_at=timezone.now())
    return deliver()


def log_in(user):
    browser = Client()
    browser.post("/login", {"email": user.email, "password": PASSWORD})
    return browser


def test_the_menu_leads_to_a_page_that_counts_and_sends_nothing(admin, founder, news, alice, bob):
    accounts.update_preferences(user_id=bob.id, mails_broadcasts=False)
    browser, url = log_in(founder), f"/moderate?notify={news.id}"
    assert url in browser.get("/home").text

    page = " ".join(admin.get(browser.get(url).headers["Location"]).text.split())

    assert "The regatta" in page
    assert "2 members get a notification of this post. 1 also gets the text" in page
    assert not Broadcast.objects.exists()


def test_a_member_gets_a_notification_and_a_mail(admin, news, alice, notified):
    notify(admin, news)

    assert notified(alice) == ["post by founder"]
    assert [item["type"] for item in app_of(alice).get("notifications")] == ["status"]
    [(address, text)] = deliver_now().items()
    assert address == alice.email
    assert re.search(r"@founder\)? wrote on .+ UTC:\n\nThe regatta is on \{Saturday\}\.", text)
    assert f"https://club.example/t/{news.id}" in text


def test_a_late_mail_names_the_time_of_its_post(admin, news, alice):
    Tweet.objects.update(created_at=datetime(2026, 3, 7, 16, 5, tzinfo=UTC))

    notify(admin, news)

    assert " wrote on Saturday, 7 March 2026, at 16:05 UTC:" in deliver_now()[alice.email]


@pytest.mark.parametrize(("minutes", "is_late"), [(14, False), (16, True)])
def test_the_page_tells_a_moderator_of_late_mails(client, alice, bob, minutes, is_late):
    moderator = UserFactory.create(is_staff=True)
    moderator.user_permissions.add(Permission.objects.get(codename="view_case"))
    client.force_login(moderator)
    first, second = write(moderator, "No training tonight."), write(moderator, "Nor tomorrow.")
    notify(client, first)
    QueuedMail.objects.update(created_at=timezone.now() - timedelta(minutes=minutes))

    pages = [client.get(f"/admin/notify/{tweet.id}/").text for tweet in (first, second)]

    warning = "2 e-mails have waited for over 15 minutes."
    assert [warning in page for page in pages] == [is_late, is_late]


def test_a_bell_adds_no_second_notification(admin, founder, sign_in, alice, notified):
    accounts.follow(follower_id=alice.id, following_id=founder.id)
    accounts.change_follow(user_id=alice.id, target_id=founder.id, notifies=True)
    news = tweets.post_tweet(user_id=founder.id, content="News")
    assert notified(alice) == ["post by founder"]

    notify(admin, news)

    assert notified(alice) == ["post by founder"]
    call_command("audit", "--only=notifications", wait=0)


@pytest.mark.parametrize("cause", ["suspended", "left", "blocked", "blocking", "muting"])
def test_some_people_are_skipped(admin, founder, news, alice, drain, cause):
    match cause:
        case "suspended" | "left":
            User.objects.filter(id=alice.id).update(**{f"{cause}_at": timezone.now()})
        case "blocked":
            accounts.block(user_id=founder.id, target_id=alice.id)
        case "blocking":
            accounts.block(user_id=alice.id, target_id=founder.id)
        case "muting":
            accounts.mute(user_id=alice.id, target_id=founder.id)

    notify(admin, news)
    drain()

    assert (Notification.objects.count(), QueuedMail.objects.count()) == (0, 0)


def test_each_of_1200_members_gets_one_although_the_relay_dies(admin, news, drain):
    User.objects.bulk_create(
        User(id=id, username=f"m{id}", email=f"{id}@example.com") for id in new_ids(1200)
    )
    notify(admin, news)

    def die_before_the_cursor_moves(execute, sql, *arguments):
        if sql.startswith('UPDATE "accounts_broadcast"'):
            raise SystemExit
        return execute(sql, *arguments)

    with connection.execute_wrapper(die_before_the_cursor_moves), pytest.raises(SystemExit):
        send_broadcasts()
    for _ in range(3):
        send_broadcasts()
    drain()

    for model in (Notification, QueuedMail):
        user_ids = list(model.objects.values_list("user_id", flat=True))
        assert len(user_ids) == len(set(user_ids)) == 1200
    times = QueuedMail.objects.order_by("try_at").values_list("try_at", flat=True)
    assert min(later - earlier for earlier, later in pairwise(times)) == timedelta(seconds=2)


def test_a_browser_and_an_app_get_the_push(admin, news, alice, push_service):  # noqa: F811
    browser, phone = push_service.add_device(), push_service.add_device()
    form = {"endpoint": browser.endpoint, "choice": "posts", **browser.keys}
    log_in(alice).post("/settings/notifications", form)
    alerts = {"alerts": {"status": True}}
    app_of(alice).post("push/subscription", subscription=phone.subscription, data=alerts)

    notify(admin, news)

    assert push_service.titles(browser) == push_service.titles(phone) == ["founder posted"]


def test_the_event_waits_in_a_queue_of_its_own(admin, news, alice):
    notify(admin, news)
    relay_all(broker())

    assert (broker().depth(WORKER.queue), broker().depth(BROADCASTS.queue)) == (0, 1)


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"visibility": "followers"}, "is not for all members"),
        ({"visibility": "unlisted"}, "is not for all members"),
        ({"parent_id": 1}, "is a reply"),
        ({"imported": True}, "was imported"),
    ],
)
def test_another_kind_of_post_is_refused(admin, founder, fields, reason):
    assert reason in notify(admin, write(founder, **fields)).text
    assert not Broadcast.objects.exists()


def test_each_post_goes_once_and_five_go_in_a_day(admin, founder, news):
    notify(admin, news)
    assert "already been notified" in notify(admin, news).text

    *allowed, sixth = (write(founder) for _ in range(5))
    assert {notify(admin, tweet).status_code for tweet in allowed} == {302}
    assert "5 posts in 24 hours" in notify(admin, sixth).text
    Broadcast.objects.update(created_at=timezone.now() - timedelta(days=1))
    assert notify(admin, sixth).status_code == 302


def test_it_needs_a_moderators_own_post_on_a_members_only_site(settings, admin, news, alice):
    User.objects.filter(id=alice.id).update(is_staff=True)
    other_staff, hers = Client(), write(alice)
    other_staff.force_login(alice)

    assert notify(other_staff, hers).status_code == notify(admin, hers).status_code == 403
    assert admin.post("/admin/notify/x/").status_code == 404
    settings.MEMBERS_ONLY = False
    assert notify(admin, news).status_code == 404
    assert not Broadcast.objects.exists()


def test_the_mail_has_a_content_warning_in_place_of_the_text(admin, founder, alice):
    notify(admin, write(founder, "A secret", content_warning="Bad news"))

    text = deliver_now()[alice.email]

    assert "Bad news" in text
    assert "A secret" not in text


@pytest.mark.parametrize("cause", ["deleted", "author suspended", "unconfirmed", "turned off"])
def test_a_waiting_mail_is_dropped(admin, founder, news, alice, cause):
    notify(admin, news)
    match cause:
        case "deleted":
            tweets.delete_tweet(user_id=founder.id, tweet_id=news.id)
        case "author suspended":
            User.objects.filter(id=founder.id).update(suspended_at=timezone.now())
        case "unconfirmed":
            User.objects.filter(id=alice.id).update(email_state="unconfirmed")
        case "turned off":
            log_in(alice).post("/settings/notifications/broadcasts")

    assert deliver_now() == {}
    assert not QueuedMail.objects.exists()


def test_unsubscribing_leaves_the_mail_about_mentions_on(admin, founder, news, sign_in, alice):
    User.objects.filter(id=alice.id).update(email_state="confirmed")
    log_in(alice).post("/settings/notifications/mail", {"mentions": "on"})
    notify(admin, news)
    [url] = re.findall(r"/unsubscribe\S+", deliver_now()[alice.email])

    assert Client().post(url.replace("from=broadcasts&", "")).status_code == 422
    assert "posts for everybody are off" in Client().post(url).text
    notify(admin, write(founder))

    assert deliver_now() == {}
    assert MailSetting.objects.get().choices["mentions"]
    assert 'name="broadcasts">' in log_in(alice).get("/settings/notifications").text


def test_a_site_without_mail_offers_no_choice_about_it(founder, alice, settings):
    settings.DEFAULT_FROM_EMAIL = ""

    assert 'name="broadcasts"' not in log_in(alice).get("/settings/notifications").text

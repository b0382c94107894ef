"""Which notifications reach a browser as pushes, and until when."""

from typing import Any

import orjson
import pytest
from django.core.management import call_command
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts import services as accounts
from accounts.models import User
from mastodon_api.ids import tweet_id_of
from moderation.permissions import Moderator
from moderation.services import deciding
from notifications import services
from notifications.models import Group, Inbox, Notification, Push, Subscription
from notifications.push.selectors import BROWSER_LIFETIME
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.push import Device, PushService
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.notifications.push.conftest import MENTIONED, PAGE, subscribe
from tests.unit.web.conftest import Visit


@pytest.mark.core
def test_each_kind_leads_to_its_page(
    alice: User, alices: AppClient, bobs: AppClient, device: Device, push_service: PushService
) -> None:
    own_id = int(alices.post("statuses", status="Tea?")["id"])
    reply_id = int(bobs.post("statuses", status="@alice Yes", in_reply_to_id=own_id)["id"])
    bobs.post("statuses", status="@alice At five", visibility="direct")
    bobs.post(f"statuses/{own_id}/favourite")
    bobs.post(f"accounts/{alice.id}/follow")

    push_service.send()

    [chat] = alices.get("conversations")
    assert {(one["title"], one["body"], one["url"]) for one in push_service.read(device)} == {
        ("Bob replied to you", "@alice Yes", f"/t/{tweet_id_of(reply_id)}"),
        ("Bob sent you a message", "@alice At five", f"/messages/{chat['id']}"),
        ("Bob liked your post", "Tea?", f"/t/{tweet_id_of(own_id)}"),
        ("Bob followed you", "", "/@bob"),
    }
    assert Push.objects.count() == 0


def test_a_push_names_the_moderators_decision(
    alice: User, device: Device, push_service: PushService
) -> None:
    root = Moderator(id=1, username="root", is_superuser=True)
    [action] = deciding.take_actions(root, "warn", user_id=alice.id)
    assert push_service.titles(device) == ["You were warned"]

    deciding.appeal(user_id=alice.id, action_id=action.id, text="It was a joke")
    deciding.grant(root, user_id=alice.id, action_id=action.id)
    assert "Moderators granted your appeal" in push_service.titles(device)


def test_each_device_has_its_own_choice(
    alice: User, bobs: AppClient, visit: Visit, device: Device, push_service: PushService
) -> None:
    phone = subscribe(visit(alice), push_service.add_device(), ["messages"])

    bobs.post("statuses", status="@alice Tea?")
    bobs.post("statuses", status="@alice At five", visibility="direct")

    assert push_service.titles(device) == [MENTIONED, "Bob sent you a message"]
    assert push_service.titles(phone) == ["Bob sent you a message"]


@pytest.mark.parametrize(
    ("tweet", "body"),
    [
        ({"content": "@alice He dies", "content_warning": "Film"}, "Content warning: Film"),
        ({"content": "@alice He dies", "sensitive": True}, "Content warning: Sensitive"),
        ({"content": "@alice A spoiler"}, ""),
        ({"content": "@alice " + "😀" * 135}, "@alice " + "😀" * 132 + "…"),
    ],
    ids=["warning", "sensitive", "muted word", "long"],
)
def test_a_lock_screen_shows_no_hidden_text(
    alices: AppClient,
    bob: User,
    device: Device,
    push_service: PushService,
    tweet: dict[str, Any],
    body: str,
) -> None:
    alices.post("filters", phrase="spoiler", context=["notifications"])

    Person(bob).post(**tweet)
    push_service.send()

    [payload] = push_service.read(device)
    assert (payload["body"], len(orjson.dumps(payload)) < 2500) == (body, True)


@pytest.mark.parametrize("is_waiting", [False, True], ids=["before", "while it waits"])
@pytest.mark.parametrize("change", ["block", "mute", "muted word", "suspension"])
def test_a_hidden_notification_is_not_pushed(
    bob: User,
    alices: AppClient,
    bobs: AppClient,
    device: Device,
    push_service: PushService,
    drain: Drain,
    change: str,
    is_waiting: bool,
) -> None:
    bobs.post("statuses", status="@alice A spoiler")
    if is_waiting:
        drain()

    if change == "muted word":
        alices.post("filters", phrase="spoiler", context=["notifications"], irreversible=True)
    elif change == "suspension":
        accounts.suspend(user_id=bob.id)
    else:
        alices.post(f"accounts/{bob.id}/{change}")

    assert (push_service.titles(device), Push.objects.count()) == ([], 0)


def test_a_muted_chat_is_not_pushed(
    alices: AppClient, bobs: AppClient, browser: Client, device: Device, push_service: PushService
) -> None:
    bobs.post("statuses", status="@alice Tea?", visibility="direct")
    push_service.send()
    browser.post(f"/messages/{alices.get('conversations')[0]['id']}/mute")

    bobs.post("statuses", status="@alice Or coffee?", visibility="direct")

    assert len(push_service.titles(device)) == 1


@pytest.mark.parametrize("waited", [{"num_failures": 1}, {"due_at": "2026-01-01T00:00Z"}])
def test_muting_a_chat_stops_a_push_that_waits(
    alices: AppClient,
    bobs: AppClient,
    browser: Client,
    device: Device,
    push_service: PushService,
    drain: Drain,
    waited: dict[str, Any],
) -> None:
    bobs.post("statuses", status="@alice Tea?", visibility="direct")
    bobs.post("statuses", status="@alice Coffee?")
    drain()
    Push.objects.update(**waited)

    browser.post(f"/messages/{alices.get('conversations')[0]['id']}/mute")

    assert push_service.titles(device) == [MENTIONED]


def test_repeated_follow_requests_push_once_a_minute(
    alice: User, bobs: AppClient, device: Device, push_service: PushService
) -> None:
    accounts.update_profile(user_id=alice.id, locked=True)

    for action in ("follow", "unfollow", "follow"):
        bobs.post(f"accounts/{alice.id}/{action}")
        push_service.send()

    assert push_service.titles(device) == ["Bob asks to follow you"]


@pytest.mark.parametrize("change", ["read", "deleted", "turned off"])
def test_a_waiting_push_is_skipped_when_it_is_no_news(
    bobs: AppClient,
    browser: Client,
    device: Device,
    push_service: PushService,
    drain: Drain,
    settings: Settings,
    change: str,
) -> None:
    status = bobs.post("statuses", status="@alice Tea?")
    drain()
    assert Push.objects.count() == 1

    if change == "read":
        browser.get("/notifications")
    elif change == "deleted":
        bobs.delete(f"statuses/{status['id']}")
    else:
        settings.PUSH = False

    assert (push_service.titles(device), Push.objects.count()) == ([], 0)


def test_unhiding_and_repairs_push_nothing(
    bob: User, alices: AppClient, bobs: AppClient, device: Device, push_service: PushService
) -> None:
    alices.post(f"accounts/{bob.id}/mute")
    bobs.post("statuses", status="@alice Tea?")
    push_service.send()

    alices.post(f"accounts/{bob.id}/unmute")
    push_service.send()
    Notification.objects.all().delete()
    Group.objects.all().delete()
    Inbox.objects.update(num_unread=0)
    call_command("audit", "--only=notifications", repair=True, wait=0)

    assert (len(alices.get("notifications")), push_service.titles(device)) == (1, [])


def test_the_likes_of_a_tweet_push_once_a_minute(
    alices: AppClient, bobs: AppClient, device: Device, push_service: PushService
) -> None:
    first, second = (f"statuses/{alices.post('statuses', status=n)['id']}" for n in "12")
    for action in (f"{first}/favourite", f"{first}/unfavourite", f"{first}/favourite"):
        bobs.post(action)
        push_service.send()
    bobs.post(f"{second}/favourite")
    push_service.send()
    assert [one["body"] for one in push_service.read(device)] == ["1", "2"]

    recent = Subscription.objects.get().pushed_groups
    Subscription.objects.update(pushed_groups={name: at - 60 for name, at in recent.items()})
    app_of(UserFactory.create()).post(f"{first}/favourite")

    assert len(push_service.titles(device)) == 3


@pytest.mark.parametrize(
    ("path", "form"),
    [
        ("/logout", {}),
        (PAGE, {"off": ""}),
        ("/settings/sessions", {}),
        ("/settings/password", {"password": PASSWORD, "new_password": "another horse"}),
        ("/settings/delete", {"password": PASSWORD}),
    ],
)
def test_the_end_of_a_session_ends_its_pushes(
    bobs: AppClient,
    browser: Client,
    device: Device,
    push_service: PushService,
    drain: Drain,
    path: str,
    form: dict[str, str],
) -> None:
    bobs.post("statuses", status="@alice Tea?")
    drain()

    assert browser.post(path, form).status_code == 302

    assert (push_service.titles(device), Subscription.objects.count()) == ([], 0)


def test_a_log_out_holds_even_if_the_subscription_remains(
    alice: User,
    bobs: AppClient,
    browser: Client,
    visit: Visit,
    device: Device,
    push_service: PushService,
) -> None:
    remaining = Subscription.objects.get()
    phone = subscribe(visit(alice), push_service.add_device())
    browser.post("/logout")
    remaining.save(force_insert=True)

    bobs.post("statuses", status="@alice Tea?")

    assert (push_service.titles(device), push_service.titles(phone)) == ([], [MENTIONED])


def test_a_browser_gets_only_the_pushes_of_its_last_user(
    carol: User, bobs: AppClient, visit: Visit, device: Device, push_service: PushService
) -> None:
    subscribe(visit(carol), device)

    bobs.post("statuses", status="@alice Tea?")
    bobs.post("statuses", status="@carol Coffee?")
    push_service.send()

    assert [payload["body"] for payload in push_service.read(device)] == ["@carol Coffee?"]


def test_a_browser_must_renew_its_subscription_and_an_app_need_not(
    alice: User,
    alices: AppClient,
    browser: Client,
    visit: Visit,
    device: Device,
    push_service: PushService,
) -> None:
    subscribe(visit(alice), push_service.add_device())
    phone = push_service.add_device()
    alices.post("push/subscription", subscription=phone.subscription)
    Subscription.objects.update(
        renewed_at=timezone.now() - BROWSER_LIFETIME, check_at=timezone.now()
    )

    browser.post(f"{PAGE}/renew", {"endpoint": device.endpoint, **device.keys})
    services.check_subscriptions()

    left = Subscription.objects.filter(check_at__gt=timezone.now())
    assert {one.endpoint for one in left} == {device.endpoint, phone.endpoint}
    assert Subscription.objects.count() == 2


def test_the_bell_pushes_once_a_minute_for_each_author(bob, alices, bobs, device, push_service):
    Subscription.objects.update(kinds="post")
    alices.post(f"accounts/{bob.id}/follow", notify=True)
    bobs.post("statuses", status="Snow")
    bobs.post("statuses", status="More snow")
    assert push_service.titles(device) == ["Bob posted"]

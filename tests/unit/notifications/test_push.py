"""Which notifications reach a browser as pushes, and what the responses of its service cause."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import orjson
import pytest
from django.core.management import CommandError, call_command
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts import services as accounts
from accounts.models import User
from deploy.local.conditions import wait_until
from grpc_services.clients import own_data
from notifications import services
from notifications.models import Group, Inbox, Notification, Push, Subscription
from notifications.push.selectors import BROWSER_LIFETIME
from notifications.services.push_queue import MOST_RUNNING, RETRIES, lease_pushes
from tests.support.factories import PASSWORD, UserFactory
from tests.support.loopback_sites import hang, respond
from tests.support.push import Device, PushService
from tests.support.third_party import AppClient, app_of
from tests.unit.web.conftest import Visit
from upkeep.doctor.outgoing import check_push

PAGE = "/settings/notifications"
EVERYTHING = ["messages", "mentions", "follows", "likes", "reposts", "polls", "edits", "account"]
MENTIONED = "Bob mentioned you"

Drain = Callable[[], None]


def subscribe(browser: Client, device: Device, choices: list[str] = EVERYTHING) -> Device:
    response = browser.post(PAGE, {"endpoint": device.endpoint, "choice": choices, **device.keys})
    assert response.status_code == 302, response.content
    return device


def make_due() -> None:
    Push.objects.update(due_at=timezone.now())


@pytest.fixture
def browser(alice: User, visit: Visit) -> Client:
    return visit(alice)


@pytest.fixture
def device(browser: Client, push_service: PushService) -> Device:
    """Alice's browser."""
    return subscribe(browser, push_service.add_device())


@pytest.fixture
def alices(alice: User) -> AppClient:
    return app_of(alice)


@pytest.fixture
def bobs(bob: User) -> AppClient:
    accounts.update_profile(user_id=bob.id, display_name="Bob")
    return app_of(bob)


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
        ("Bob replied to you", "@alice Yes", f"/t/{reply_id}"),
        ("Bob sent you a message", "@alice At five", f"/messages/{chat['id']}"),
        ("Bob liked your tweet", "Tea?", f"/t/{own_id}"),
        ("Bob followed you", "", "/@bob"),
    }
    assert Push.objects.count() == 0


def test_each_device_has_its_own_choice(
    alice: User, bobs: AppClient, visit: Visit, device: Device, push_service: PushService
) -> None:
    phone = subscribe(visit(alice), push_service.add_device(), ["messages"])

    bobs.post("statuses", status="@alice Tea?")
    bobs.post("statuses", status="@alice At five", visibility="direct")

    assert push_service.titles(device) == [MENTIONED, "Bob sent you a message"]
    assert push_service.titles(phone) == ["Bob sent you a message"]


@pytest.mark.parametrize(
    ("status", "body"),
    [
        ({"status": "@alice He dies", "spoiler_text": "Film"}, "Content warning: Film"),
        ({"status": "@alice He dies", "sensitive": True}, "Content warning: Sensitive"),
        ({"status": "@alice A spoiler"}, ""),
        ({"status": "@alice " + "😀" * 135}, "@alice " + "😀" * 132 + "…"),
    ],
    ids=["warning", "sensitive", "muted word", "long"],
)
def test_a_lock_screen_shows_no_hidden_text(
    alices: AppClient,
    bobs: AppClient,
    device: Device,
    push_service: PushService,
    status: dict[str, Any],
    body: str,
) -> None:
    alices.post("filters", phrase="spoiler", context=["notifications"])

    bobs.post("statuses", **status)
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


@pytest.mark.parametrize(
    ("status", "num_subscriptions", "num_pushes"),
    [
        (201, 1, 0),
        (404, 0, 0),
        (410, 0, 0),
        (408, 1, 1),
        (429, 1, 1),
        (503, 1, 1),
        (403, 1, 0),
        (302, 1, 0),
    ],
)
def test_the_status_decides_what_remains(
    bobs: AppClient,
    device: Device,
    push_service: PushService,
    status: int,
    num_subscriptions: int,
    num_pushes: int,
) -> None:
    push_service.site.otherwise = respond(status, headers={"Location": device.endpoint})
    bobs.post("statuses", status="@alice Tea?")

    assert push_service.titles(device) == [MENTIONED]
    assert (Subscription.objects.count(), Push.objects.count()) == (num_subscriptions, num_pushes)


def test_a_push_is_retried_five_times_under_one_topic(
    bobs: AppClient, device: Device, push_service: PushService
) -> None:
    push_service.site.otherwise = respond(429, headers={"retry-after": "200"})
    bobs.post("statuses", status="@alice Tea?")
    push_service.send()
    assert Push.objects.get().due_at > timezone.now() + timedelta(seconds=100)

    for _ in RETRIES:
        make_due()
        push_service.send()

    topics = [request.headers["Topic"] for request in push_service.site.received]
    assert (len(topics), len(set(topics)), Push.objects.count()) == (6, 1, 0)


def test_the_push_of_a_dead_worker_is_sent_after_its_lease(
    bobs: AppClient, device: Device, push_service: PushService, drain: Drain
) -> None:
    bobs.post("statuses", status="@alice Tea?")
    drain()
    assert len(lease_pushes(10)) == 1
    assert push_service.titles(device) == []

    make_due()

    assert push_service.titles(device) == [MENTIONED]


def test_a_device_that_hangs_delays_no_other(
    alice: User,
    bobs: AppClient,
    visit: Visit,
    device: Device,
    push_service: PushService,
    drain: Drain,
) -> None:
    push_service.site.routes[push_service.path_of(device)] = hang
    phone = subscribe(visit(alice), push_service.add_device())
    for number in range(10):
        bobs.post("statuses", status=f"@alice {number}")
    drain()

    wait_until(lambda: push_service.sender.run() or len(push_service.read(phone)) == 10)

    assert len(push_service.read(device)) <= MOST_RUNNING["subscription_id"]


def test_doctor_names_a_refusal_until_a_push_is_accepted(
    bobs: AppClient, device: Device, push_service: PushService
) -> None:
    warnings = []
    for status in (401, 201):
        push_service.site.otherwise = respond(status)
        bobs.post("statuses", status=f"@alice {status}")
        push_service.send()
        warnings.append([finding.text for finding in check_push() if finding.remedy])

    refused = "the last push to 1 devices was refused, for example by 127.0.0.1 with status 401"
    assert warnings == [[refused], []]


def test_doctor_names_pushes_that_nobody_sends(
    bobs: AppClient, device: Device, drain: Drain
) -> None:
    bobs.post("statuses", status="@alice Tea?")
    drain()
    assert not any(finding.is_problem for finding in check_push())

    Push.objects.update(due_at=timezone.now() - timedelta(minutes=6))

    assert any(finding.is_problem for finding in check_push())


def test_the_export_has_the_device_without_its_secrets(alice: User, device: Device) -> None:
    [row] = own_data.get_page("notifications", "push_devices", user_id=alice.id).items

    assert (row["device"], row["push_service"]) == ("browser", "127.0.0.1")
    assert not {device.endpoint, *device.keys.values()} & set(map(str, row.values()))


def test_audit_finds_the_subscription_that_an_older_worker_left(
    browser: Client, device: Device, drain: Drain
) -> None:
    left = Subscription.objects.get()
    browser.post("/settings/delete", {"password": PASSWORD})
    drain()
    left.save(force_insert=True)

    with pytest.raises(CommandError, match="difference"):
        call_command("audit", "--only=notifications", wait=0)
    call_command("audit", "--only=notifications", repair=True, wait=0)

    assert Subscription.objects.count() == 0

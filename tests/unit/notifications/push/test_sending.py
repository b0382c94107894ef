"""The responses of a push service, failing workers, and the operator's checks."""

from datetime import timedelta

import pytest
from django.core.management import CommandError, call_command
from django.test import Client
from django.utils import timezone

from accounts.models import User
from deploy.local.conditions import wait_until
from grpc_services.clients import own_data
from notifications.models import Push, Subscription
from notifications.services.push_queue import MAX_RUNNING, RETRY_DELAYS, lease_pushes
from tests.support.factories import PASSWORD
from tests.support.features.push import Device, PushService
from tests.support.fixture_types import Drain
from tests.support.servers.loopback_sites import hang, respond
from tests.support.visitors.third_party import AppClient
from tests.unit.notifications.push.conftest import MENTIONED, make_due, subscribe
from tests.unit.web.conftest import Visit
from upkeep.doctor.outgoing import check_push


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


@pytest.mark.parametrize("retry_after", ["200", "Fri, 01 Jan 9999 00:00:00 GMT"])
def test_a_push_is_retried_five_times_under_one_topic(
    bobs: AppClient, device: Device, push_service: PushService, retry_after: str
) -> None:
    push_service.site.otherwise = respond(429, headers={"retry-after": retry_after})
    bobs.post("statuses", status="@alice Tea?")
    push_service.send()
    assert Push.objects.get().due_at > timezone.now() + timedelta(seconds=100)

    for _ in RETRY_DELAYS:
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

    assert len(push_service.read(device)) <= MAX_RUNNING["subscription_id"]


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


def test_audit_finds_the_subscription_of_a_deleted_account(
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

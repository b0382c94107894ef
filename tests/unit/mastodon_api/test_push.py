"""Apps subscribe to pushes, and can read what they get."""

import time
from typing import Any

import jwt
import orjson
import pytest
from pytest_django import Settings

from accounts import services
from accounts.models import User
from common.limits.counts import MAX_SUBSCRIPTIONS
from notifications.models import Subscription
from notifications.push.keys import from_point, from_text
from tests.support.features.push import ENDPOINT, Device, PushService
from tests.support.visitors.third_party import AppClient, app_of, check

PATH = "push/subscription"
MENTIONS = {"alerts": {"mention": True}}


def chosen(subscription: dict[str, Any]) -> set[str]:
    return {type for type, is_on in subscription["alerts"].items() if is_on}


def test_a_token_has_one_subscription(alice: User, alices: AppClient) -> None:
    assert alices.refusal("GET", PATH)[0] == 404
    alices.post(PATH, subscription=Device(f"{ENDPOINT}/old").subscription, data=MENTIONS)

    made = alices.post(PATH, subscription=Device(ENDPOINT).subscription, data=MENTIONS)

    assert (made["endpoint"], made["standard"], made["policy"]) == (ENDPOINT, False, "all")
    assert (chosen(made), len(made["alerts"])) == ({"mention"}, 12)
    assert made["server_key"] == alices.get("apps/verify_credentials")["vapid_key"]
    assert (alices.get(PATH), Subscription.objects.count()) == (made, 1)
    assert app_of(alice).refusal("GET", PATH)[0] == 404
    assert (alices.delete(PATH), alices.delete(PATH)) == ({}, {})
    assert alices.refusal("GET", PATH)[0] == 404


def test_a_form_replaces_the_alerts(alices: AppClient) -> None:
    alices.post(PATH, subscription=Device(ENDPOINT).subscription, data=MENTIONS)
    form = "data[alerts][favourite]=true&data[alerts][admin.report]=true&policy=followed"

    response = alices.client.put(f"/api/v1/{PATH}", form, "application/x-www-form-urlencoded")

    changed = check(response).json()
    assert (chosen(changed), changed["policy"]) == ({"favourite"}, "followed")


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("endpoint", "http://push.invalid/"),
        ("endpoint", "https://user@push.invalid/"),
        ("endpoint", "https://push.invalid:25/"),
        ("endpoint", "https://push.invalid:99999/"),
        ("endpoint", "https://push.invalid/a b"),
        ("endpoint", "https://127.0.0.1/"),
        ("endpoint", "https://[::1]/"),
        ("endpoint", "https://[:]/"),
        pytest.param("endpoint", f"{ENDPOINT}/{'a' * 2000}", id="long"),
        ("p256dh", "BA" + "A" * 85),
        ("p256dh", "ä"),
        ("auth", "c2hvcnQ"),
    ],
)
def test_a_bad_value_is_named(alices: AppClient, name: str, value: str) -> None:
    subscription = Device(ENDPOINT).subscription
    (subscription if name == "endpoint" else subscription["keys"])[name] = value

    status, error = alices.refusal("POST", PATH, subscription=subscription)

    assert (status, error.partition(":")[0]) == (422, name)


def test_two_accounts_on_one_phone_both_get_pushes(
    alices: AppClient, bobs: AppClient, carols: AppClient, push_service: PushService
) -> None:
    phone = push_service.add_device()
    for app in (alices, bobs):
        app.post(PATH, subscription=phone.subscription, data=MENTIONS)

    carols.post("statuses", status="@alice @bob Tea?")
    push_service.send()

    tokens = {payload["access_token"] for payload in push_service.read(phone)}
    assert tokens == {alices.token, bobs.token}


def test_a_message_that_quotes_its_recipient_is_pushed_as_a_mention(
    alices: AppClient, bobs: AppClient, push_service: PushService
) -> None:
    phone = push_service.add_device()
    alices.post(PATH, subscription=phone.subscription, data=MENTIONS)
    quoted = alices.post("statuses", status="Tea?")["id"]

    bobs.post("statuses", status="@alice Yes", visibility="direct", quoted_status_id=quoted)
    push_service.send()

    assert [payload["notification_type"] for payload in push_service.read(phone)] == ["mention"]


def test_a_further_device_replaces_the_oldest(alice: User) -> None:
    apps = [app_of(alice) for _ in range(MAX_SUBSCRIPTIONS + 1)]

    for number, app in enumerate(apps):
        app.post(PATH, subscription=Device(f"{ENDPOINT}/{number}").subscription)

    assert [app.ask("GET", PATH).status_code for app in apps] == [404] + [200] * MAX_SUBSCRIPTIONS


def test_a_site_without_push_has_no_such_endpoint(alices: AppClient, settings: Settings) -> None:
    settings.PUSH = False

    assert alices.refusal("POST", PATH, subscription=Device(ENDPOINT).subscription)[0] == 404


@pytest.mark.parametrize(("standard", "encoding"), [(False, "aesgcm"), (True, "aes128gcm")])
def test_an_app_gets_a_signed_push_that_names_its_notification(
    bob: User,
    alices: AppClient,
    bobs: AppClient,
    push_service: PushService,
    standard: bool,
    encoding: str,
) -> None:
    device = push_service.add_device()
    made = alices.post(
        PATH, subscription=device.subscription | {"standard": standard}, data=MENTIONS
    )

    bobs.post("statuses", status="@alice <b>Tea?</b>", visibility="direct")
    push_service.send()

    [notification], [request] = alices.get("notifications"), push_service.site.received
    assert device.decrypt(request) == {
        "access_token": alices.token,
        "notification_id": int(notification["id"]),
        "notification_type": "mention",
        "preferred_locale": "en",
        "icon": notification["account"]["avatar"],
        "title": f"{bob.display_name or bob.username} sent you a message",
        "body": "@alice <b>Tea?</b>",
    }
    assert (request.headers["Content-Encoding"], request.headers["TTL"]) == (encoding, "172800")
    key, signed = made["server_key"].rstrip("="), request.headers["Authorization"]
    if standard:
        token = signed.removeprefix("vapid t=").removesuffix(f",k={key}")
    else:
        token = signed.removeprefix("WebPush ")
        assert request.headers["Crypto-Key"].endswith(f";p256ecdsa={key}")
    claims = jwt.decode(
        token, from_point(from_text(key)), ["ES256"], audience=push_service.site.url
    )
    assert 10 * 3600 < claims["exp"] - time.time() <= 12 * 3600
    assert alices.token.encode() not in orjson.dumps(list(Subscription.objects.values()))


@pytest.mark.parametrize("cause", ["revoked", "new secret key"])
def test_a_lost_token_ends_the_pushes(
    alices: AppClient,
    bobs: AppClient,
    push_service: PushService,
    settings: Settings,
    cause: str,
) -> None:
    device = push_service.add_device()
    alices.post(PATH, subscription=device.subscription, data=MENTIONS)
    bobs.post("statuses", status="@alice Tea?")

    if cause == "revoked":
        services.revoke_app_token(alices.token)
    else:
        settings.SECRET_KEY = "another"

    assert (push_service.titles(device), Subscription.objects.count()) == ([], 0)


@pytest.mark.parametrize(
    ("policy", "senders"),
    [("all", ["bob", "carol"]), ("followed", ["bob"]), ("follower", ["carol"]), ("none", [])],
)
def test_the_policy_chooses_the_senders(
    alice: User,
    bob: User,
    alices: AppClient,
    bobs: AppClient,
    carols: AppClient,
    push_service: PushService,
    policy: str,
    senders: list[str],
) -> None:
    device = push_service.add_device()
    alices.post(f"accounts/{bob.id}/follow")
    carols.post(f"accounts/{alice.id}/follow")
    alices.post(PATH, subscription=device.subscription, data=MENTIONS | {"policy": policy})

    bobs.post("statuses", status="@alice bob")
    carols.post("statuses", status="@alice carol")
    push_service.send()

    assert sorted(payload["body"].split()[1] for payload in push_service.read(device)) == senders

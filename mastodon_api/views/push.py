"""The Web Push subscription of an app's token."""

from typing import TypedDict, get_args

from grpc_services.domain.constants import MASTODON_TYPES, PushPolicy
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.views.apps import get_push_key
from notifications import operations as notifications

_TYPES = MASTODON_TYPES | {"message": "mention"}
# This site does not have these types of notifications. They are still listed, because apps fail if
# a type is missing from `alerts`.
_OTHER_TYPES = ("quoted_update", "admin.sign_up", "admin.report")
_POLICIES: dict[str, PushPolicy] = {name: name for name in get_args(PushPolicy)}


class WebPushSubscription(TypedDict):
    id: int
    endpoint: str
    standard: bool
    server_key: str
    policy: str
    alerts: dict[str, bool]


@endpoint("POST /api/v1/push/subscription", scope="push")
def subscribe(call: Call) -> WebPushSubscription:
    call.require_user()
    device = call.params.nested("subscription")
    response = notifications.subscribe(
        endpoint=device.required("endpoint"),
        p256dh=device.nested("keys").required("p256dh"),
        auth=device.nested("keys").required("auth"),
        is_standard=bool(device.flag("standard")),
        kinds=_read_kinds(call),
        policy=_read_policy(call),
        site=call.site,
        app_token=call.token,
    )
    return _serialize_subscription(response)


@endpoint("GET /api/v1/push/subscription", scope="push")
def get(call: Call) -> WebPushSubscription:
    return _serialize_subscription(notifications.get_subscription())


@endpoint("PUT /api/v1/push/subscription", scope="push")
def change(call: Call) -> WebPushSubscription:
    """Replaces the alerts and the policy. As on Mastodon, an omitted alert is turned off."""
    call.require_user()
    return _serialize_subscription(
        notifications.change_subscription(_read_kinds(call), _read_policy(call))
    )


@endpoint("DELETE /api/v1/push/subscription", scope="push")
def unsubscribe(call: Call) -> None:
    notifications.unsubscribe()


def _read_kinds(call: Call) -> list[str]:
    alerts = call.params.nested("data").nested("alerts")
    return [kind for kind, type in _TYPES.items() if alerts.flag(type)]


def _read_policy(call: Call) -> PushPolicy:
    """Reads the push policy, which some apps send inside `data` and others at the top level."""
    nested_policy = call.params.nested("data").option("policy", _POLICIES)
    return nested_policy or call.params.option("policy", _POLICIES) or "all"


def _serialize_subscription(response: Json) -> WebPushSubscription:
    subscription = response["subscription"]
    enabled_types = {_TYPES.get(kind) for kind in subscription["kinds"]}
    return {
        "id": subscription["id"],
        "endpoint": subscription["endpoint"],
        "standard": subscription["is_standard"],
        "server_key": get_push_key(),
        "policy": subscription["policy"],
        "alerts": {type: type in enabled_types for type in (*_TYPES.values(), *_OTHER_TYPES)},
    }

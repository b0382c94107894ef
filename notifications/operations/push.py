"""The push subscription of a browser or an app."""

from collections.abc import Sequence

from grpc_services.clients.sessions import Session
from grpc_services.domain.constants import PushPolicy
from hydration.shapes import Json
from notifications import services
from notifications.models import Subscription
from notifications.push import selectors as push_selectors
from notifications.push.serializers import ChoicesBody, SubscriptionBody
from operations.declaring import NoToken, SignedIn, operation


@operation("GET", internal=True, scope="push", is_counted=False)
def get_push_key(caller: NoToken) -> Json:
    return {"public_key": services.get_public_key()}


@operation("POST", internal=True, scope="push", body=SubscriptionBody)
def subscribe(
    caller: SignedIn,
    endpoint: str,
    p256dh: str,
    auth: str,
    is_standard: bool,
    kinds: Sequence[str],
    site: str,
    policy: PushPolicy = "all",
    app_token: str | None = None,
) -> Json:
    """Creates or replaces the session's only push subscription."""
    subscription = services.subscribe(
        _session_of(caller),
        endpoint=endpoint,
        p256dh=p256dh,
        auth=auth,
        is_standard=is_standard,
        kinds=kinds,
        policy=policy,
        site=site,
        app_token=app_token,
    )
    return _serialize_subscription(subscription)


@operation("GET", internal=True, scope="push")
def get_subscription(caller: SignedIn) -> Json:
    return _serialize_subscription(push_selectors.get_subscription(_session_of(caller)))


@operation("PUT", internal=True, scope="push", body=ChoicesBody)
def change_subscription(caller: SignedIn, kinds: Sequence[str], policy: PushPolicy = "all") -> Json:
    session = _session_of(caller)
    return _serialize_subscription(
        services.change_subscription(session, kinds=kinds, policy=policy)
    )


@operation("DELETE", internal=True, scope="push")
def unsubscribe(caller: SignedIn) -> None:
    services.unsubscribe(_session_of(caller))


def _session_of(caller: SignedIn) -> Session:
    return Session(caller.viewer_id, caller.epoch, caller.token_family)


def _serialize_subscription(subscription: Subscription) -> Json:
    data = {
        name: getattr(subscription, name) for name in ("id", "endpoint", "is_standard", "policy")
    }
    return {"subscription": data | {"kinds": subscription.kinds.split()}}

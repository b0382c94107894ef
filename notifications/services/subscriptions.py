"""Writes push subscriptions. Each session has at most one subscription."""

from collections.abc import Collection
from datetime import timedelta

from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext as _

from common.database.transactions import atomic
from common.errors import NotFound, no_such
from common.limits.counts import MAX_SUBSCRIPTIONS
from grpc_services.clients.sessions import Session
from grpc_services.domain.constants import PushPolicy
from messaging import periodic
from notifications.models import Inbox, Subscription
from notifications.push import app_tokens
from notifications.push.selectors import find_ended_ids, get_subscription
from notifications.services.writing import create_inboxes

_CHECK_INTERVAL = timedelta(days=1)
_BATCH_SIZE = 500


def subscribe(
    session: Session,
    *,
    endpoint: str,
    p256dh: str,
    auth: str,
    is_standard: bool,
    kinds: Collection[str],
    policy: PushPolicy,
    site: str,
    app_token: str | None = None,
) -> Subscription:
    """Replaces the session's subscription.

    A browser has one user at a time, so its subscription also replaces any earlier session's
    subscription with the same endpoint. An app may have several accounts behind one endpoint.
    """
    if not settings.PUSH:
        raise NotFound(_("this site sends no push notifications"))
    create_inboxes([session.user_id])
    now = timezone.now()
    values = {
        "epoch": session.epoch,
        "endpoint": endpoint,
        "p256dh": p256dh,
        "auth": auth,
        "is_standard": is_standard,
        "kinds": " ".join(sorted(set(kinds))),
        "policy": policy,
        "site": site,
        "app_token": app_tokens.encrypt(app_token) if app_token else "",
        "renewed_at": now,
        "check_at": now + _CHECK_INTERVAL,
    }
    with atomic("notifications"):
        if not Inbox.objects.lock([session.user_id]):
            raise no_such("account")
        subscription, _is_new = Subscription.objects.update_or_create(
            defaults=values, user_id=session.user_id, family=session.family
        )
        if not app_token:
            browser_rows = Subscription.objects.filter(endpoint=endpoint, app_token="")
            browser_rows.exclude(id=subscription.id).delete()
        rows = Subscription.objects.filter(user_id=session.user_id).order_by("-renewed_at")
        surplus_ids = list(rows.values_list("id", flat=True)[MAX_SUBSCRIPTIONS:])
        Subscription.objects.filter(id__in=surplus_ids).delete()
    return subscription


def change_subscription(
    session: Session, *, kinds: Collection[str], policy: PushPolicy
) -> Subscription:
    rows = Subscription.objects.filter(user_id=session.user_id, family=session.family)
    rows.update(kinds=" ".join(sorted(set(kinds))), policy=policy)
    return get_subscription(session)


def unsubscribe(session: Session) -> None:
    """Deletes the session's subscription, if it has one."""
    Subscription.objects.filter(user_id=session.user_id, family=session.family).delete()


@periodic.when(lambda now: Subscription.objects.filter(check_at__lte=now).order_by("check_at"))
def check_subscriptions() -> None:
    """Deletes the subscriptions of ended sessions.

    The sender also does this, but only for subscriptions that get a push.
    """
    now = timezone.now()
    due_rows = Subscription.objects.filter(check_at__lte=now)
    if batch := list(due_rows.order_by("check_at")[:_BATCH_SIZE]):
        due_rows.filter(id__in=find_ended_ids(batch)).delete()
        due_rows.filter(id__in=[row.id for row in batch]).update(check_at=now + _CHECK_INTERVAL)

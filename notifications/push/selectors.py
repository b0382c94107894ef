"""Reads of push subscriptions."""

from collections.abc import Collection
from datetime import timedelta

from django.conf import settings
from django.utils import timezone

from common.errors import no_such
from grpc_services.clients import sessions
from grpc_services.clients.sessions import Session
from notifications.models import Subscription

# The web pages renew a browser's subscription. Without renewal, it ends a day before its session
# expires, because from then on the accounts service could not tell whether the user had logged out.
BROWSER_LIFETIME: timedelta = settings.SIMPLE_JWT["REFRESH_TOKEN_LIFETIME"] - timedelta(days=1)


def get_subscription(session: Session) -> Subscription:
    rows = Subscription.objects.filter(user_id=session.user_id, family=session.family)
    subscription = rows.first() if settings.PUSH else None
    if subscription is None:
        raise no_such("push subscription")
    return subscription


def find_subscriptions(ids: Collection[int]) -> dict[int, Subscription]:
    """Returns the subscriptions by id, with only the fields that sending a push needs."""
    return Subscription.objects.defer("kinds", "policy", "pushed_groups", "check_at").in_bulk(ids)


def find_ended_ids(subscriptions: Collection[Subscription]) -> set[int]:
    """Returns the ids of the subscriptions that have expired, or whose session has ended."""
    sessions_by_id = {row.id: Session(row.user_id, row.epoch, row.family) for row in subscriptions}
    ended_sessions = sessions.find_ended(set(sessions_by_id.values()))
    expired_before = timezone.now() - BROWSER_LIFETIME
    return {
        row.id
        for row in subscriptions
        if sessions_by_id[row.id] in ended_sessions
        or (not row.app_token and row.renewed_at < expired_before)
    }

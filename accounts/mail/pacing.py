"""Keeps the gap between the mails of broadcasts and digests, across all posts and all relays."""

from datetime import datetime, timedelta

from django.conf import settings
from django.db.models import Q, QuerySet
from django.utils import timezone

from accounts.models import BroadcastTurn
from messaging.watches import Now

# These mails pause for this long when the quota is used up, so that other mails can use it first.
QUOTA_PAUSE = timedelta(minutes=15)


def get_gap() -> timedelta:
    return timedelta(seconds=settings.BROADCAST_GAP_SECONDS)


def select_future_turn(now: datetime | Now) -> QuerySet[BroadcastTurn]:
    """Has a row while the next mail must wait."""
    return BroadcastTurn.objects.filter(_is_waiting(now))


def take_turn() -> bool:
    """Returns whether the caller may send a mail now. Only one caller in each gap may."""
    BroadcastTurn.objects.get_or_create(id=1, defaults={"next_at": timezone.now()})
    now = timezone.now()
    return bool(BroadcastTurn.objects.exclude(_is_waiting(now)).update(next_at=now + get_gap()))


def pause_for_quota() -> None:
    BroadcastTurn.objects.update(next_at=timezone.now() + max(get_gap(), QUOTA_PAUSE))


def _is_waiting(now: datetime | Now) -> Q:
    """Ignores a time beyond any pause, which comes from a wrong clock or from a longer gap."""
    return Q(next_at__gt=now, next_at__lte=now + (get_gap() + 2 * QUOTA_PAUSE))

"""Deletes federation's expired rows, and the rows of deleted accounts."""

from collections.abc import Collection
from datetime import timedelta

from django.db.models import Exists, Model, OuterRef, Q
from django.utils import timezone

from common.database.transactions import PRUNE_BATCH_SIZE, prune
from common.ids import first_id_at
from common.observability.metrics import FEDERATION_DELIVERIES
from federation.models import (
    Actor,
    Addressee,
    BarredActor,
    Delivery,
    Exclusion,
    FailedAttempt,
    FailingInbox,
    Fill,
    Follower,
    Hold,
    Holder,
    ImportLookup,
    Key,
    KeyFetch,
    Lookup,
    ReceivedActivity,
    Refusal,
    SentBlock,
    SentFollow,
    SentLike,
    SharedTweet,
    Unverified,
    Withdrawal,
)
from federation.services.delivery import following, losses
from federation.services.remote.fill_queue import PERSON_INTERVAL

UNDO_MEMORY = timedelta(days=7)
_BAR_LIFETIME = timedelta(days=365)
_UNUSED_ACTOR_LIFETIME = timedelta(days=7)
LOOKUP_LIFETIME = timedelta(minutes=10)
_KEY_FETCH_MEMORY = timedelta(hours=1)  # the next fetch reads how many have failed before it
_IMPORT_LIFETIME = timedelta(hours=1)  # an import that still needs a look-up queues it again
_REFUSAL_LIFETIME = timedelta(days=30)  # since its latest activity
_HOLD_MEMORY = timedelta(minutes=5)
_USERS_PER_CALL = 20
# The tables that refer to a local user, with the column that does so.
_USER_TABLES: tuple[tuple[type[Model], str], ...] = (
    (Follower, "user_id"),
    (Holder, "user_id"),
    (Exclusion, "user_id"),
    (SentBlock, "user_id"),
    (SentLike, "user_id"),
    (SentFollow, "user_id"),
    (Addressee, "user_id"),
    (SharedTweet, "user_id"),
    (ReceivedActivity, "target_id"),
)


def prune_federation() -> int:
    """Deletes a batch of each kind. Returns the number of rows."""
    now = timezone.now()
    unused_actors = Actor.objects.filter(
        admitted_at=None,
        id__lt=first_id_at(now - _UNUSED_ACTOR_LIFETIME),
        incoming=None,
        activities=None,
        withdrawals=None,
    )
    return (
        _expire_deliveries()
        + _prune_holds()
        + prune(FailedAttempt.objects.filter(at__lt=now - _REFUSAL_LIFETIME), by="at")
        + prune(FailingInbox.objects.filter(firm_until__lt=now - _REFUSAL_LIFETIME), by="url")
        + prune(KeyFetch.objects.filter(expires_at__lt=now - _KEY_FETCH_MEMORY), by="expires_at")
        + prune(BarredActor.objects.filter(created_at__lt=now - _BAR_LIFETIME), by="created_at")
        + prune(Withdrawal.objects.filter(created_at__lt=now - UNDO_MEMORY), by="created_at")
        + prune(Refusal.objects.filter(last_at__lt=now - _REFUSAL_LIFETIME), by="last_at")
        + prune(ReceivedActivity.objects.filter(undone_at__lt=now - UNDO_MEMORY), by="undone_at")
        + prune(Lookup.objects.filter(id__lt=first_id_at(now - LOOKUP_LIFETIME)), by="id")
        + prune(ImportLookup.objects.filter(id__lt=first_id_at(now - _IMPORT_LIFETIME)), by="id")
        + prune(Fill.objects.filter(id__lt=first_id_at(now - PERSON_INTERVAL)), by="id")
        + prune(unused_actors, by="id")
        + _erase_deleted_users()
    )


def _expire_deliveries() -> int:
    expired_rows = Delivery.objects.filter(expires_at__lt=timezone.now())
    rows = list(expired_rows.order_by("expires_at").only("inbox")[:PRUNE_BATCH_SIZE])
    num_expired = expired_rows.filter(id__in=[row.id for row in rows]).delete()[0]
    if num_expired:  # otherwise another process has counted them
        FEDERATION_DELIVERIES.labels("expired").inc(num_expired)
        losses.count(rows, "out_expired")
    return num_expired


def _prune_holds() -> int:
    now = timezone.now()
    is_echoed = Q(topic__regex=f"^({'|'.join(following.ECHOED_KINDS)}) ")
    expired_holds = Hold.objects.filter(until__lt=now - _HOLD_MEMORY)
    return prune(
        expired_holds.exclude(is_echoed, until__gt=now - following.ECHO_MEMORY), by="until"
    )


def forget_reposts(post_ids: Collection[int]) -> None:
    """Deletes the activities that reposted these deleted remote posts. Undone ones expire."""
    if post_ids:
        ReceivedActivity.objects.filter(
            target_id__in=post_ids, type="Announce", undone_at=None
        ).delete()


def _erase_deleted_users() -> int:
    """Erases the users whose `Delete` was delivered or has expired. The key goes last.

    A reader who waits in the pool will need a `Delete`, too.
    """
    has_deliveries = Exists(Delivery.objects.filter(sender_id=OuterRef("user_id")))
    fetched_ids = Unverified.objects.exclude(fetched_user_id=None).values("fetched_user_id")
    keys = Key.objects.filter(~has_deliveries, deleted_at__isnull=False)
    count = 0
    for key in keys.exclude(user_id__in=fetched_ids)[:_USERS_PER_CALL]:
        num_rows = sum(
            prune(model._base_manager.filter(**{column: key.user_id}), by=column)
            for model, column in _USER_TABLES
        )
        count += num_rows or key.delete()[0]
    return count

"""Deletes old tweets by their authors' rules.

A pass reads a user's old entries in batches, and users take turns. One transaction deletes a batch
and stores the cursor, so a killed relay loses nothing.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone

from common.database.leasing import lease_one
from common.database.transactions import alias, atomic, lock
from common.limits.periods import AUTO_DELETION_DELAY
from common.observability.metrics import AUTO_DELETION_OVERDUE
from grpc_services.clients import accounts, federation, mails
from messaging import periodic
from messaging.models import OutboxEvent
from messaging.watches import Now
from tweets.models import AutoDeletion, Tweet
from tweets.selectors.auto_deletion import filter_deletable, select_old
from tweets.services.deletion import BATCH_SIZE, remove_reposts, remove_tweets

PASS_INTERVAL = timedelta(days=1)
LEASE_DURATION = timedelta(minutes=1)
# One call of the job ends after this many batches, or once it has deleted a full batch.
MAX_BATCHES = 20
# The job waits while the outbox has more unpublished events than this.
MAX_BACKLOG = 100


def set_rule(*, user_id: int, **choices: Any) -> AutoDeletion:
    """Replaces the user's rule. The caller has checked the password."""
    mails.warn_of_deletion(user_id=user_id)  # first, so that no rule exists without the warning
    starts_at = timezone.now() + AUTO_DELETION_DELAY
    rule = AutoDeletion(user_id=user_id, starts_at=starts_at, due_at=starts_at, **choices)
    with atomic("tweets"):
        lock("tweets", f"automatic deletion of {user_id}")
        rule.save()
    return rule


def remove_rule(user_id: int) -> None:
    AutoDeletion.objects.filter(user_id=user_id).delete()


def remove_rule_from_before(moment: datetime, *, user_id: int) -> None:
    """Keeps a rule that the user has set since, so that a late event does not remove it."""
    rules = AutoDeletion.objects.filter(user_id=user_id)
    rules.filter(starts_at__lte=moment + AUTO_DELETION_DELAY).delete()


def restart_grace_periods(**conditions: object) -> None:
    """Gives the owners of the matching rules another day, because old tweets have come back."""
    starts_at = timezone.now() + AUTO_DELETION_DELAY
    AutoDeletion.objects.filter(**conditions).update(
        starts_at=starts_at, due_at=starts_at, cursor=0
    )


def _select_due(now: datetime | Now) -> QuerySet[AutoDeletion]:
    return AutoDeletion.objects.filter(due_at__lte=now).order_by("due_at")


@periodic.when(_select_due)
def delete_old_tweets() -> None:
    now = timezone.now()
    oldest = _select_due(now).first()
    AUTO_DELETION_OVERDUE.set((now - oldest.due_at).total_seconds() if oldest else 0)
    if oldest is None or _has_backlog():
        return

    num_deleted = 0
    for _ in range(MAX_BATCHES):
        if num_deleted >= BATCH_SIZE or (rule := lease_rule()) is None:
            return
        num_deleted += delete_batch(rule, read_batch(rule)) if _check_owner(rule) else 0


def _has_backlog() -> bool:
    if OutboxEvent.objects.using(alias("tweets")).pending()[MAX_BACKLOG:].exists():
        return True
    return settings.FEDERATES and federation.has_delivery_backlog()


def lease_rule() -> AutoDeletion | None:
    return lease_one(AutoDeletion.objects.all(), service="tweets", duration=LEASE_DURATION)


def _check_owner(rule: AutoDeletion) -> bool:
    """Returns whether the owner is active. A suspension pauses the rule, as appeals need tweets."""
    if not accounts.find_hidden([rule.user_id]).user_ids:
        return True
    if accounts.find_deleted([rule.user_id]):
        remove_rule(rule.user_id)
    else:
        restart_grace_periods(user_id=rule.user_id)
    return False


def read_batch(rule: AutoDeletion) -> list[int]:
    entries = select_old(rule).filter(id__gt=rule.cursor)
    return list(entries.values_list("id", flat=True)[:BATCH_SIZE])


def delete_batch(rule: AutoDeletion, entry_ids: Sequence[int]) -> int:
    """Deletes the entries that the rule does not keep, and returns their number.

    It does nothing if the rule has changed since it was leased.
    """
    unchanged_rule = AutoDeletion.objects.filter(user_id=rule.user_id, starts_at=rule.starts_at)
    now = timezone.now()
    has_more = len(entry_ids) == BATCH_SIZE
    cursor, due_at = (entry_ids[-1], now) if has_more else (0, now + PASS_INTERVAL)
    with atomic("tweets"):
        # The update locks the rule, so a request that changes it waits for this batch.
        if not unchanged_rule.update(cursor=cursor, due_at=due_at):
            return 0
        entries = _lock_deletable(entry_ids, rule)
        remove_reposts(
            rule.user_id, [entry.repost_of_id for entry in entries if entry.repost_of_id]
        )
        remove_tweets([entry.id for entry in entries if not entry.repost_of_id])
    return len(entries)


def _lock_deletable(entry_ids: Sequence[int], rule: AutoDeletion) -> list[Tweet]:
    """Returns the entries that are still deletable under their locks, which pins and likes need.

    It also locks the tweets whose counters will change, because a single call cannot deadlock.
    """
    deletable = filter_deletable(Tweet.objects.filter(id__in=entry_ids), rule)
    references = list(deletable.values_list("id", "parent_id", "quote_of", "repost_of_id"))
    Tweet.objects.lock({id for ids in references for id in ids if id})
    return list(deletable.filter(id__in=[ids[0] for ids in references]).only("repost_of_id"))

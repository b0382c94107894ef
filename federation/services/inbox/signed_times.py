"""Decides by the signed times of their requests whether an activity or its `Undo` wins.

Some servers use the id of an undone activity again. So an activity wins if it was signed at two
times, and one of them is later than its last `Undo`. A single request always loses, because a
retry may be signed after its own `Undo`. The order of arrival does not matter.

Signed times have whole seconds, and the `Undo` wins within a second. A request that release 0.5.0
has stored has no signed time.
"""

from datetime import UTC, datetime

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils import timezone

from federation.models import Arrival, ReceivedActivity

# No later request revives an activity that was undone at this time.
END_OF_TIME = datetime(9000, 1, 1, tzinfo=UTC)


def has_arrived(row: ReceivedActivity) -> bool:
    """Returns False if only the activity's `Undo` has arrived."""
    return bool(row.type) and row.arrival != Arrival.NEVER


def add_request(row: ReceivedActivity, signed_at: datetime | None) -> None:
    """Records that a request has brought the activity. The caller saves the row."""
    if not has_arrived(row):
        row.signed_at, row.arrival = signed_at, Arrival.ONCE
    elif signed_at and signed_at != row.signed_at:
        row.signed_at, row.arrival = max(signed_at, row.signed_at or signed_at), Arrival.REPEATEDLY


def counts_again(row: ReceivedActivity) -> bool:
    """Returns whether an undone activity wins over its `Undo`."""
    is_repeated = row.arrival == Arrival.REPEATEDLY
    return is_repeated and row.signed_at is not None and is_after_undo(row, row.signed_at)


def is_after_undo(row: ReceivedActivity, signed_at: datetime) -> bool:
    undone_at = row.undo_signed_at or row.undone_at
    return undone_at is None or signed_at > undone_at


def undo(rows: QuerySet[ReceivedActivity], signed_at: datetime) -> int:
    """Marks the activities over which an `Undo` wins. Returns how many of them were in force."""
    is_later = Q(signed_at__gt=signed_at)
    # If one of them came before the `Undo`, the `Undo` does not mean a later one.
    has_earlier = rows.exclude(arrival=Arrival.NEVER).exclude(is_later).exists()
    rows = rows.exclude(is_later if has_earlier else is_later & Q(arrival=Arrival.REPEATEDLY))
    undone_rows = rows.exclude(undone_at=None).alias(at=Coalesce("undo_signed_at", "undone_at"))
    undone_rows.filter(at__lt=signed_at).update(undo_signed_at=signed_at)
    return rows.filter(undone_at=None).update(undone_at=timezone.now(), undo_signed_at=signed_at)

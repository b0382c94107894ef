"""Leases the rows of a table of waiting work, fairly among its owners.

The column `due_at` is the time of a row's next attempt, or the end of its lease. If a worker dies,
its leases end, and another worker takes the rows.
"""

from collections import Counter
from collections.abc import Collection, Mapping
from datetime import timedelta

from django.db.models import Model, QuerySet
from django.utils import timezone

from common.database.transactions import atomic


def lease[Row: Model](
    rows: QuerySet[Row],
    *,
    service: str,
    limit: int,
    duration: timedelta,
    running: Collection[Row],
    max_per_value: Mapping[str, int],
) -> list[Row]:
    """Leases and returns the rows that have been due longest.

    `max_per_value` limits each owner's share. It maps a column to the maximum number of rows,
    running or newly leased, that may have the same value in that column.
    """
    now = timezone.now()
    counts = Counter((column, getattr(row, column)) for row in running for column in max_per_value)
    due_rows = rows.filter(due_at__lte=now).order_by("due_at", "pk")
    for column, maximum in max_per_value.items():
        full_values = [
            value for (name, value), count in counts.items() if name == column and count >= maximum
        ]
        due_rows = due_rows.exclude(**{f"{column}__in": full_values})
    # Check first, because on SQLite even an empty transaction blocks all other writers.
    if not limit or not due_rows.exists():
        return []

    leased_rows = []
    with atomic(service):
        for row in due_rows.select_for_update(skip_locked=True)[:limit]:
            values = [(column, getattr(row, column)) for column in max_per_value]
            if all(counts[value] < max_per_value[value[0]] for value in values):
                counts.update(values)
                leased_rows.append(row)
        rows.filter(pk__in=[row.pk for row in leased_rows]).update(due_at=now + duration)
    return leased_rows


def lease_one[Row: Model](rows: QuerySet[Row], *, service: str, duration: timedelta) -> Row | None:
    """Leases the row that has been due longest, in a table with one row for each owner."""
    leased_rows = lease(
        rows, service=service, limit=1, duration=duration, running=(), max_per_value={}
    )
    return leased_rows[0] if leased_rows else None

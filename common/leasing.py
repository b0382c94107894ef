"""Leases the rows of a table of waiting work, fairly among its owners.

The column `due_at` is the time of a row's next attempt, or the end of its lease. If a worker dies,
its leases end, and another worker takes the rows.
"""

from collections import Counter
from collections.abc import Collection, Mapping
from datetime import timedelta
from typing import TypeVar

from django.db.models import Model, QuerySet
from django.utils import timezone

from common.db import atomic

Row = TypeVar("Row", bound=Model)


def lease(
    rows: QuerySet[Row],
    *,
    service: str,
    limit: int,
    lasts: timedelta,
    running: Collection[Row],
    most_of: Mapping[str, int],
) -> list[Row]:
    """The rows that have been due longest.

    `most_of` names columns, and how many of the running and the new rows may share a value in each.
    """
    now = timezone.now()
    counts = Counter((column, getattr(row, column)) for row in running for column in most_of)
    free = rows.filter(due_at__lte=now).order_by("due_at", "pk")
    for column, most in most_of.items():
        full = [value for (name, value), n in counts.items() if name == column and n >= most]
        free = free.exclude(**{f"{column}__in": full})
    if not limit or not free.exists():  # on SQLite, a transaction keeps all other writers waiting
        return []

    leased = []
    with atomic(service):
        for row in free.select_for_update(skip_locked=True)[:limit]:
            values = [(column, getattr(row, column)) for column in most_of]
            if all(counts[value] < most_of[value[0]] for value in values):
                counts.update(values)
                leased.append(row)
        rows.filter(pk__in=[row.pk for row in leased]).update(due_at=now + lasts)
    return leased

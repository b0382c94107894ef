"""Leases lanes of waiting work, so that a slow host's backlog is never scanned.

A writer locks the lane in the transaction that adds its rows. A worker locks it before it checks
whether the lane is empty. So no row is left without a lane. Both lock in the order of the ids.
"""

import hashlib
import time
from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from typing import Any

from django.db import connections
from django.db.models import OuterRef, QuerySet, Subquery, Value
from django.db.models.expressions import Combinable
from django.db.models.functions import Coalesce, Greatest
from django.utils import timezone

from common.database.transactions import alias, atomic, execute
from common.ids import new_id
from federation.models import Job, Lane, Waiting
from messaging.watches import Now

LEASE_DURATION = timedelta(seconds=20)
_RENEWAL_SECONDS = 5.0
# After this time a worker gives a busy lane back, so that other lanes get their turn.
TURN_SECONDS = 10.0

# Makes an existing lane due earlier. It locks the lane also if the condition is false.
ON_CONFLICT_SQL = """
ON CONFLICT (id) DO UPDATE SET due_at = excluded.due_at
WHERE federation_lane.due_at > excluded.due_at
"""
_INSERT_SQL = "INSERT INTO federation_lane (id, job, host, due_at) VALUES (%s, %s, %s, %s)"
_INSERT_ROW_SQL = "INSERT INTO {table} ({columns}) VALUES ({values}) ON CONFLICT DO NOTHING"


def lane_of(job: Job, host: str, number: int = 0) -> Lane:
    """Returns an unsaved lane that is due now. Its id follows from the arguments."""
    return Lane(id=id_of(job, host, number), job=job, host=host, due_at=timezone.now())


def id_of(job: Job, host: str, number: int) -> int:
    digest = hashlib.blake2b(f"{job} {host} {number}".encode(), digest_size=8).digest()
    return int.from_bytes(digest) >> 1


def open_lanes(lanes: Iterable[Lane]) -> None:
    """Creates or locks the lanes in the caller's transaction. Their `due_at` stays."""
    rows = sorted(lanes, key=lambda lane: lane.id)
    Lane.objects.bulk_create(
        rows, update_conflicts=True, unique_fields=["id"], update_fields=["job"]
    )


def add(row: Waiting, lane: Lane) -> None:
    """Stores the row in the lane, unless it repeats a unique value of another row."""
    row.id, row.lane_id = row.id or new_id(), lane.id
    connection, fields = connections[alias("federation")], row._meta.concrete_fields
    lane_sql = _INSERT_SQL + ON_CONFLICT_SQL
    lane_values = [
        lane.id,
        lane.job,
        lane.host,
        connection.ops.adapt_datetimefield_value(row.due_at),
    ]
    row_sql = _INSERT_ROW_SQL.format(
        table=row._meta.db_table,
        columns=", ".join(field.attname for field in fields),
        values=", ".join(["%s"] * len(fields)),
    )
    values = [field.get_db_prep_save(getattr(row, field.attname), connection) for field in fields]
    if connection.vendor == "postgresql":  # one transaction, in one round trip instead of four
        execute("federation", f"{lane_sql}; {row_sql}", [*lane_values, *values])
        return
    with atomic("federation"):
        execute("federation", lane_sql, lane_values)
        execute("federation", row_sql, values)


def lock_lanes(lanes: QuerySet[Lane]) -> QuerySet[Lane]:
    """Locks the lanes until the transaction ends, and selects the locked ones."""
    ids = list(lanes.order_by("id").select_for_update().values_list("id", flat=True))
    return Lane.objects.filter(id__in=ids)


def select_due(job: Job, now: datetime | Now) -> QuerySet[Lane]:
    """Selects the due lanes, including those that are leased."""
    return Lane.objects.filter(job=job, due_at__lte=now).order_by("due_at")


class Leases:
    """The lanes of one job that one thread works on."""

    def __init__(self, job: Job, limit: int) -> None:
        self.lanes: dict[int, Lane] = {}
        self._job, self._limit, self._owner = job, limit, new_id()
        self._leased_at: dict[int, float] = {}
        self._renewed_at = 0.0

    def update(self) -> None:
        """Renews the leases, forgets the lost ones, and leases further lanes."""
        if self.lanes and time.monotonic() > self._renewed_at + _RENEWAL_SECONDS:
            self._renew()
        now = timezone.now()
        room = self._limit - len(self.lanes)
        free_lanes = select_due(self._job, now).exclude(leased_until__gt=now)
        # Check first, because on SQLite even an empty transaction blocks all other writers.
        if not room or not free_lanes.exists():
            return
        with atomic("federation"):
            lanes = {
                lane.id: lane for lane in free_lanes.select_for_update(skip_locked=True)[:room]
            }
            Lane.objects.filter(id__in=lanes).update(
                owner=self._owner, leased_until=now + LEASE_DURATION
            )
        self.lanes |= lanes
        self._leased_at |= dict.fromkeys(lanes, time.monotonic())

    def has_turn(self, lane_id: int) -> bool:
        return time.monotonic() < self._leased_at[lane_id] + TURN_SECONDS

    def release(
        self, lane_ids: Collection[int], *, rows: QuerySet[Any], not_before: Combinable
    ) -> None:
        """Deletes the lanes that have none of these rows, and makes the others due again."""
        if not lane_ids:
            return
        now = Value(timezone.now())
        with atomic("federation"):
            lanes = lock_lanes(Lane.objects.filter(id__in=lane_ids, owner=self._owner))
            lanes.alias(first_id=first_row_id(rows)).filter(first_id=None).delete()
            lanes.update(
                owner=None, leased_until=None, due_at=Greatest(Coalesce(not_before, now), now)
            )
        self._forget(lane_ids)

    def _renew(self) -> None:
        with atomic("federation"):
            lanes = lock_lanes(Lane.objects.filter(id__in=self.lanes, owner=self._owner))
            lanes.update(leased_until=timezone.now() + LEASE_DURATION)
            self._forget(self.lanes.keys() - set(lanes.values_list("id", flat=True)))
        self._renewed_at = time.monotonic()

    def _forget(self, lane_ids: Iterable[int]) -> None:
        for id in lane_ids:
            del self.lanes[id], self._leased_at[id]


def first_row_id(rows: QuerySet[Any]) -> Subquery:
    """Selects the oldest row of the outer query's lane.

    `common.database.index_order` explains why the condition is a range.
    """
    in_lane = rows.filter(lane_id__gte=OuterRef("id"), lane_id__lte=OuterRef("id"))
    return Subquery(in_lane.order_by("lane_id", "id").values("id")[:1])

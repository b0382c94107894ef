"""Handles the waiting rows of one job: each lane in order, and different lanes concurrently."""

import logging
from collections.abc import Callable, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, wait
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from django.db.models import OuterRef, Subquery
from django.utils import timezone

from common.errors import OUTAGES, Unavailable
from common.observability.metrics import FEDERATION_ACTIVITIES
from common.outgoing import client as outgoing
from federation.errors import Dropped, Postponed
from federation.models import Job, Lane, Waiting
from federation.services import batching, refusals
from federation.services.fetching import Fetcher, Task
from federation.services.lanes import Leases, first_row_id

log = logging.getLogger(__name__)


_WAIT_SECONDS = 0.1  # how long it waits for a response before it looks for new work
_OUTAGE_PAUSE = timedelta(seconds=5)


class PostponedUntil(Postponed):
    """The row is retried at this time, and not after its usual pause."""

    def __init__(self, due_at: datetime) -> None:
        super().__init__(due_at)
        self.due_at = due_at


@dataclass(frozen=True, kw_only=True)
class Work[Row: Waiting]:
    job: Job
    model: type[Row]
    # It is called until it has deleted or postponed the row, or raises an exception.
    handle: Callable[[Row, Fetcher], Task[None]]
    max_lanes: int
    max_retries: int
    first_pause: timedelta = timedelta(seconds=30)  # it doubles with each retry
    max_requests: int | None = None  # for one row, if it needs more than the usual ones
    is_counted: bool = False  # the admin and the metric of activities count its failures


class Runner[Row: Waiting]:
    """One thread calls `step` repeatedly, and requests continue between the calls."""

    def __init__(self, work: Work[Row], client: outgoing.Client) -> None:
        self._work, self._client = work, client
        self._rows = work.model._default_manager.all()
        self._leases = Leases(work.job, work.max_lanes)
        self._tasks: dict[int, tuple[Task[None], Future[Any] | None]] = {}  # by lane

    def step(self) -> bool:
        """Resumes each lane that does not wait for a response. Returns False when idle."""
        self._leases.update()
        self._tasks = {
            id: self._tasks.get(id) or (self._work_on(id), None) for id in self._leases.lanes
        }
        if not self._tasks:
            return False
        ids = [id for id, (_, future) in self._tasks.items() if _is_ready(future)]
        while ids:
            batching.flush(self._tasks[id][1] for id in ids)
            for id in ids:
                task, _ = self._tasks.pop(id)  # after an outage, the next step begins this row anew
                with suppress(StopIteration):
                    self._tasks[id] = (task, next(task))
            ids = [
                id
                for id in ids
                if id in self._tasks and isinstance(self._tasks[id][1], batching.Call)
            ]
        futures = [future for _, future in self._tasks.values() if future]
        if futures and len(futures) == len(self._tasks):
            wait(futures, _WAIT_SECONDS, FIRST_COMPLETED)
        return True

    def _work_on(self, lane_id: int) -> Task[None]:
        while self._leases.has_turn(lane_id) and (
            row := (yield from batching.call(self._find_next, lane_id))
        ):
            yield from self._handle(row)
            yield None
        yield from batching.call(self._release, lane_id)

    def _find_next(self, lane_ids: Sequence[int]) -> list[Row | None]:
        first_id = first_row_id(self._rows.filter(due_at__lte=timezone.now()))
        # As a subquery, these ids could make PostgreSQL read the whole table.
        ids = list(Lane.objects.filter(id__in=lane_ids).values_list(first_id, flat=True))
        by_lane = {row.lane_id: row for row in self._rows.filter(id__in=ids)}
        return [by_lane.get(id) for id in lane_ids]

    def _release(self, lane_ids: Sequence[int]) -> Sequence[int]:
        in_lane = self._rows.filter(lane_id=OuterRef("id"))
        earliest_due_at = Subquery(in_lane.order_by("due_at").values("due_at")[:1])
        self._leases.release(lane_ids, rows=self._rows, not_before=earliest_due_at)
        return lane_ids

    def _handle(self, row: Row) -> Task[None]:
        try:
            yield from self._work.handle(row, Fetcher(self._client, self._work.max_requests))
            return
        except OUTAGES:
            raise
        except Unavailable as error:  # our own outage does not count as an attempt
            log.warning("%s waits: %s", row, error)
            self._rows.filter(id=row.id).update(due_at=timezone.now() + _OUTAGE_PAUSE)
            return
        except Dropped as error:
            result = error.reason
        except Exception as error:
            if not isinstance(error, Postponed):
                log.exception("%s failed", row)
            result = "retried" if row.num_failures < self._work.max_retries else "failed"
            due_at = timezone.now() + self._work.first_pause * 2**row.num_failures
            if isinstance(error, PostponedUntil):
                due_at = error.due_at

        stored_row = self._rows.filter(id=row.id)
        if result == "retried":
            stored_row.update(due_at=due_at, num_failures=row.num_failures + 1)
        else:
            stored_row.delete()
        lane = self._leases.lanes[row.lane_id]
        log.info("%s: %s", lane, result)
        if self._work.is_counted and result == "retried":
            FEDERATION_ACTIVITIES.labels(result).inc()
        elif self._work.is_counted:
            refusals.count(lane.host, result)


def _is_ready(future: Future[Any] | None) -> bool:
    return future is None or isinstance(future, batching.Call) or future.done()

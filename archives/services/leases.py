"""Leases jobs to workers. If a worker dies, its leases expire and another worker takes over."""

from collections.abc import Collection, Generator
from datetime import timedelta
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from archives import selectors
from archives.models import Job, State
from common.limits.periods import JOB_RETENTION

LEASE_DURATION = timedelta(seconds=15)

# A job runs as a generator. After each short step it yields None, or the seconds to wait before the
# next step.
type Steps = Generator[float | None]


class LeaseLost(Exception):
    """The job was removed, or another worker has taken it."""


def take_next(*, excluded_ids: Collection[int] = ()) -> Job | None:
    due_jobs = selectors.due_jobs().exclude(id__in=excluded_ids)
    while job := due_jobs.first():
        row = due_jobs.filter(id=job.id, run=job.run, done=job.done)
        job.run += 1
        job.attempts += 1
        due_at = timezone.now() + LEASE_DURATION
        if row.update(state=State.RUNNING, due_at=due_at, run=job.run, attempts=job.attempts):
            return job
    return None


def renew(job: Job) -> bool:
    """Extends the lease, and returns whether the worker still holds it."""
    return bool(_leased_row(job).update(due_at=timezone.now() + LEASE_DURATION))


def record(job: Job, **values: Any) -> None:
    """Saves the job's progress or final state, and updates `job`. Raises `LeaseLost`."""
    if not _leased_row(job).update(expires_at=timezone.now() + JOB_RETENTION, **values):
        raise LeaseLost
    for name, value in values.items():
        setattr(job, name, value)


def release(job: Job, seconds: float) -> None:
    """Releases the job for any worker to take after the pause. This is not a failed attempt."""
    due_at = timezone.now() + timedelta(seconds=seconds)
    _leased_row(job).update(state=State.WAITING, due_at=due_at, attempts=0)


def _leased_row(job: Job) -> QuerySet[Job]:
    return Job.objects.filter(id=job.id, run=job.run, state=State.RUNNING)

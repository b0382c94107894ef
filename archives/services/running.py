"""Runs a worker's jobs in turns on one thread, so that large jobs don't delay small jobs."""

import logging
import time
from contextlib import suppress
from dataclasses import dataclass

from django.conf import settings
from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.translation import gettext_noop

from archives import reading, selectors
from archives.models import Job, Kind, State
from archives.services import leases
from archives.services.exports import export_steps
from archives.services.imports import import_steps
from common.errors import OUTAGES, ServiceError, Unavailable
from common.observability.metrics import JOB_WAIT_SECONDS, JOBS_ENDED
from messaging import periodic
from messaging.watches import Now

log = logging.getLogger(__name__)

MAX_OPEN_JOBS = 32  # per worker; each job holds a few megabytes
# A job fails after this many attempts in a row, in case it keeps crashing its worker.
MAX_ATTEMPTS = 8

_TURN_SECONDS = 0.5
_CALL_SECONDS = 3.0  # `run_jobs` returns after this time, so that its process can stop
_OUTAGE_RETRY_SECONDS = 5.0
_MAX_OPEN_PAUSE_SECONDS = 60.0  # a job that must wait longer is released, to free its slot

_INTERNAL_ERROR_MESSAGE = gettext_noop("something went wrong on our side: try again")


@dataclass
class _OpenJob:
    job: Job
    steps: leases.Steps
    next_turn: float = 0.0  # by the monotonic clock


class Runner:
    def __init__(self, turn_seconds: float = _TURN_SECONDS) -> None:
        self._turn_seconds = turn_seconds
        self._open: dict[int, _OpenJob] = {}

    def take_turn(self) -> bool:
        """Works on a new job or the longest-waiting job. Returns False if none is ready."""
        if len(self._open) < MAX_OPEN_JOBS and (
            job := leases.take_next(excluded_ids=list(self._open))
        ):
            steps = export_steps(job) if job.kind == Kind.EXPORT else import_steps(job)
            self._open[job.id] = _OpenJob(job, steps)
        next_job = min(self._open.values(), key=lambda open_job: open_job.next_turn, default=None)
        if next_job is None or next_job.next_turn > time.monotonic():
            return False
        stays_open = False
        try:
            with suppress(leases.LeaseLost):
                stays_open = leases.renew(next_job.job) and self._work_or_end(next_job)
        finally:
            if not stays_open:
                self._open.pop(next_job.job.id).steps.close()
        return True

    def renew_leases(self) -> None:
        for open_job in list(self._open.values()):
            leases.renew(open_job.job)

    def _work_or_end(self, open_job: _OpenJob) -> bool:
        job = open_job.job
        try:
            return self._work(open_job)
        except leases.LeaseLost:
            raise
        except (Unavailable, *OUTAGES) as error:
            log.warning("%s was interrupted, and is retried: %s", job, error)
            leases.release(job, _OUTAGE_RETRY_SECONDS)
        except reading.Unreadable as error:
            _end(job, "refused", f"the file {error.message}")
        except ServiceError as error:
            _end(job, "refused", error.message)
        except Exception:
            log.exception("%s failed", job)
            _end(job, "failed", _INTERNAL_ERROR_MESSAGE)
        return False

    def _work(self, open_job: _OpenJob) -> bool:
        """Runs one turn, and returns whether the job stays open for another."""
        if open_job.job.attempts > MAX_ATTEMPTS:
            raise RuntimeError(f"{MAX_ATTEMPTS} workers ended while they had the job")
        turn_ends = time.monotonic() + self._turn_seconds
        # Imports can wait for other servers for hours, so they must not fill the last slot.
        needs_slot = settings.FEDERATES and len(self._open) == MAX_OPEN_JOBS
        for pause in open_job.steps:
            if pause and (needs_slot or pause > _MAX_OPEN_PAUSE_SECONDS):
                leases.release(open_job.job, pause)
                return False
            if pause or time.monotonic() >= turn_ends:
                open_job.next_turn = time.monotonic() + (pause or 0)
                return True
        _end(open_job.job, "done")
        return False


def _end(job: Job, outcome: str, error: str = "") -> None:
    state = State.FAILED if error else State.DONE
    leases.record(job, state=state, error=error, due_at=timezone.now())
    JOBS_ENDED.labels(job.kind, outcome).inc()


_runner = Runner()


def _due_or_running(now: Now) -> QuerySet[Job]:
    is_due = Q(state=State.WAITING, due_at__lte=now)
    return Job.objects.filter(is_due | Q(state=State.RUNNING), has_files=True).order_by("due_at")


@periodic.high_frequency
@periodic.when(_due_or_running)
def run_jobs() -> None:
    deadline = time.monotonic() + _CALL_SECONDS
    while time.monotonic() < deadline and _runner.take_turn():
        pass


@periodic.when(_due_or_running)
def watch_jobs() -> None:
    """Renews the leases. It has its own thread, because a job's step may outlast a lease."""
    _runner.renew_leases()
    oldest_job = selectors.due_jobs().first()
    JOB_WAIT_SECONDS.set((timezone.now() - oldest_job.due_at).total_seconds() if oldest_job else 0)

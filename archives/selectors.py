"""Reads jobs and their problems."""

from django.db.models import Q, QuerySet
from django.utils import timezone

from archives import permissions
from archives.models import UNFINISHED_STATES, Job, Kind, Problem, State
from common.errors import no_such
from common.http.pagination import Page, cut_page

NEEDS_FILES = Q(state__in=UNFINISHED_STATES) | Q(kind=Kind.EXPORT, state=State.DONE)


def current_jobs() -> QuerySet[Job]:
    """Returns the jobs that are neither removed nor expired."""
    return Job.objects.filter(expires_at__gt=timezone.now()).exclude(state=State.REMOVED)


def due_jobs() -> QuerySet[Job]:
    """Returns the jobs that are waiting for a worker, longest wait first."""
    due = current_jobs().filter(
        has_files=True, state__in=UNFINISHED_STATES, due_at__lte=timezone.now()
    )
    return due.order_by("due_at")


def get_own_job(job_id: int, *, user_id: int) -> Job:
    job = current_jobs().filter(id=job_id).first()
    if job is None:
        raise no_such("job")
    permissions.use_job.check(user_id=user_id, owner_id=job.user_id)
    return job


def list_jobs(*, user_id: int, kind: str | None, cursor: int | None, limit: int) -> Page[Job]:
    jobs = current_jobs().filter(user_id=user_id).order_by("-id")
    if kind:
        jobs = jobs.filter(kind=kind)
    if cursor is not None:
        jobs = jobs.filter(id__lt=cursor)
    return cut_page(list(jobs[: limit + 1]), limit, lambda job: job.id)


def list_problems(job: Job, *, cursor: int | None, limit: int) -> Page[Problem]:
    problems = job.problems.filter(id__gt=cursor or 0).order_by("id")
    return cut_page(list(problems[: limit + 1]), limit, lambda problem: problem.id)

"""Deletes expired jobs, and the files that no job needs."""

import time
from collections.abc import Collection
from datetime import datetime, timedelta
from itertools import batched

from django.db.models import QuerySet
from django.utils import timezone

from archives import files, selectors
from archives.models import Job
from archives.services.starting import remove
from common.ids import first_id_at
from common.observability.metrics import ROWS_PRUNED
from messaging import periodic
from messaging.pairing import storage
from messaging.pairing.rules import SAMPLE_SIZE, Sample
from messaging.watches import Now

BATCH_SIZE = 100
# This is longer than the time from storing an upload to creating its job.
ABANDONED_AFTER = timedelta(minutes=30)

_next_sweep = 0.0


def _expired(now: datetime | Now) -> QuerySet[Job]:
    return Job.objects.filter(expires_at__lte=now).order_by("expires_at")


def _with_needless_files(now: datetime | Now) -> QuerySet[Job]:
    """Returns the jobs whose files can be deleted.

    It skips jobs whose lease has not expired, because a worker may still be writing their files.
    """
    return Job.objects.filter(~selectors.NEEDS_FILES, has_files=True, due_at__lte=now)


@periodic.every(ABANDONED_AFTER.total_seconds())
@periodic.when(_expired, _with_needless_files)
def prune_jobs() -> None:
    """Prunes one batch. The worker calls it, because the relay has no access to the storage."""
    global _next_sweep
    now = timezone.now()
    delete(list(_expired(now)[:BATCH_SIZE]))
    if (batch := list(_with_needless_files(now)[:BATCH_SIZE])) and storage.may_delete():
        for job in batch:
            files.delete_folder(job.id)
            Job.objects.filter(id=job.id).update(has_files=False)

    if time.monotonic() >= _next_sweep:
        _delete_abandoned()
        _next_sweep = time.monotonic() + ABANDONED_AFTER.total_seconds()


def delete(jobs: Collection[Job]) -> None:
    """Deletes jobs with their files and problems.

    If the storage belongs to another site, the jobs are only marked as expired.
    """
    if not jobs:
        return
    rows = Job.objects.filter(id__in=[job.id for job in jobs])
    if not storage.may_delete():
        now = timezone.now()
        rows.filter(expires_at__gt=now).update(expires_at=now)
        return
    for job in jobs:
        remove(rows.filter(id=job.id))
        files.delete_folder(job.id)
        job.delete()
        ROWS_PRUNED.labels("jobs").inc()


def _delete_abandoned() -> None:
    if storage.may_delete():
        for ids in batched(files.list_job_ids(), BATCH_SIZE):
            for id in find_abandoned(ids):
                files.delete_folder(id)


def sample_files() -> Sample:
    """Counts how many of a sample of the stored folders have a job, for `messaging.pairing`."""
    ids = files.list_job_ids()[:SAMPLE_SIZE]
    known_count = sum(
        Job.objects.filter(id__in=batch).count() for batch in batched(ids, BATCH_SIZE)
    )
    return Sample(known_count, len(ids) - known_count)


def find_abandoned(folder_ids: Collection[int]) -> set[int]:
    """Returns the folders that crashed requests and stopped jobs left behind."""
    newest = first_id_at(timezone.now() - ABANDONED_AFTER)
    known_ids = Job.objects.filter(id__in=folder_ids, has_files=True).values_list("id", flat=True)
    return {id for id in folder_ids if id < newest} - set(known_ids)

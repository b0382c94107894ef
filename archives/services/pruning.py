"""Deletes expired jobs, and the files that no job needs."""

import time
from collections.abc import Collection
from datetime import timedelta

from django.utils import timezone

from archives import files, selectors
from archives.models import Job
from archives.services.starting import remove
from common.batches import batched
from common.ids import first_id_at
from common.observability.metrics import ROWS_PRUNED

BATCH = 100
# Longer than the time between an upload and its row.
ABANDONED_AFTER = timedelta(minutes=30)

_next_sweep = 0.0


def prune_jobs() -> None:
    """One batch. The worker calls it, because the relay has no access to the storage."""
    global _next_sweep
    now = timezone.now()
    delete(list(Job.objects.filter(expires_at__lte=now)[:BATCH]))
    # Until its lease ends, a worker may still write a removed job's files.
    ended = Job.objects.filter(~selectors.NEEDS_FILES, has_files=True, due_at__lte=now)
    for job in ended[:BATCH]:
        files.delete_folder(job.id)
        Job.objects.filter(id=job.id).update(has_files=False)

    if time.monotonic() >= _next_sweep:
        for ids in batched(files.list_job_ids(), BATCH):
            for id in find_abandoned(ids):
                files.delete_folder(id)
        _next_sweep = time.monotonic() + ABANDONED_AFTER.total_seconds()


def delete(jobs: Collection[Job]) -> None:
    """With their files and problems."""
    for job in jobs:
        remove(Job.objects.filter(id=job.id))
        files.delete_folder(job.id)
        job.delete()
        ROWS_PRUNED.labels("jobs").inc()


def find_abandoned(folder_ids: Collection[int]) -> set[int]:
    """The folders that crashed requests and stopped jobs left."""
    newest = first_id_at(timezone.now() - ABANDONED_AFTER)
    known = Job.objects.filter(id__in=folder_ids, has_files=True).values_list("id", flat=True)
    return {id for id in folder_ids if id < newest} - set(known)

"""The steps of an export. An interrupted export starts over, because a ZIP can't be continued."""

import time
from contextlib import closing

from archives import files
from archives.models import Job
from archives.services import leases
from archives.writing.archive import Archive, count_rows

_PROGRESS_INTERVAL_SECONDS = 0.5


def export_steps(job: Job) -> leases.Steps:
    earlier_chunks = files.list_keys(job.id)
    leases.record(job, done=0)  # raises if a newer run has the job, and so owns these chunks
    for key in earlier_chunks:
        files.delete(key)
        yield None

    total = 0
    for count in count_rows(job.user_id):
        total += count
        yield None

    done, next_report_at = 0, 0.0
    with closing(files.ChunkWriter(job.id, job.run)) as chunks:
        for rows in Archive(job.user_id, chunks).write():
            done += rows
            if time.monotonic() >= next_report_at:
                leases.record(job, done=done, total=max(total, done))
                next_report_at = time.monotonic() + _PROGRESS_INTERVAL_SECONDS
            yield None
        chunks.finish()
    leases.record(job, done=done, total=done, used=done, size=chunks.size)

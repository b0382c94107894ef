"""The steps of an import. It resumes after its last recorded batch; repeats are harmless."""

from collections.abc import Generator
from concurrent.futures import Future, ThreadPoolExecutor, wait
from itertools import islice
from typing import TypeVar, cast

from archives import files, importing, reading
from archives.models import Job, Problem
from archives.services import leases
from common.database.transactions import atomic
from common.errors import TooMany
from common.storage.stored_files import open_seekable
from common.text.storable import storable

T = TypeVar("T")

MAX_PROBLEMS = 5000  # per job; further problems are only counted
_POLL_SECONDS = 0.1


def import_steps(job: Job) -> leases.Steps:
    """Runs the import in short steps.

    The file is read in another thread, because counting, sorting and skipping records scan the
    whole file, which is too long for one step. When the job stops, the file is closed first, which
    ends that thread.
    """
    kind = cast(reading.Kind, job.content)
    with ThreadPoolExecutor(1) as reader, open_seekable(files.upload_key(job.id)) as file:
        if job.total is None or job.reader_version != reading.VERSION:
            total = yield from _await(reader.submit(reading.count, file, kind))
            _begin(job, total)
        batches = importing.batches(islice(reading.read(file, kind), job.done, None))
        while batch := (yield from _await(reader.submit(lambda: next(batches, None)))):
            yield from _apply(job, batch)


def _begin(job: Job, total: int) -> None:
    """Records the total, and discards any progress made with another version of the readers."""
    with atomic("archives"):
        leases.record(
            job, total=total, reader_version=reading.VERSION, done=0, used=0, num_problems=0
        )
        Problem.objects.filter(job=job).delete()


def _await(future: Future[T]) -> Generator[None, None, T]:
    while not wait([future], _POLL_SECONDS).done:
        yield None
    return future.result()


def _apply(job: Job, batch: list[reading.Record]) -> leases.Steps:
    outcome = None
    while outcome is None:
        try:
            outcome = importing.apply(
                batch,
                user_id=job.user_id,
                visibility=job.visibility or None,
                skips_deleted=bool(job.skips_deleted),
            )
        except TooMany as error:
            yield max(error.retry_after, 1)

    problems = outcome.problems[: max(MAX_PROBLEMS - job.num_problems, 0)]
    with atomic("archives"):
        leases.record(
            job,
            done=job.done + len(batch),
            used=job.used + outcome.used,
            num_problems=job.num_problems + len(outcome.problems),
            attempts=0,
        )
        Problem.objects.bulk_create(
            Problem(
                job=job,
                where=storable(problem.where),
                text=storable(problem.text),
                cause=storable(problem.cause),
            )
            for problem in problems
        )
    yield None

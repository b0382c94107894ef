"""The steps of an import. It resumes after its last recorded batch; repeats are harmless."""

from collections.abc import Generator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor, wait
from itertools import chain, islice
from typing import cast

from archives import files, importing, reading
from archives.importing import lookups
from archives.models import Job, Problem
from archives.services import leases
from common.database.transactions import atomic
from common.errors import TooMany
from common.storage.stored_files import open_seekable
from common.text.storable import storable

MAX_PROBLEMS = 5000  # per job; further problems are only counted
_POLL_SECONDS = 0.1
# The look-ups of this many batches run at once, so that the waits for slow servers overlap.
_LOOKUP_BATCHES = 10
_LOOKUP_POLL_SECONDS = 2.0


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

        def read(count: int) -> Generator[None, None, list[list[reading.Record]]]:
            return _await(reader.submit(lambda: list(islice(batches, count))))

        window: list[list[reading.Record]] = []
        results: lookups.Results = {}
        while window := window or (yield from read(1)):
            if lookups.list_remote(window[0]):
                window += yield from read(_LOOKUP_BATCHES - len(window))
                results = yield from _look_up(window, results, job.user_id)
            yield from _apply(job, window.pop(0), results)


def _begin(job: Job, total: int) -> None:
    """Records the total, and discards any progress made with another version of the readers."""
    with atomic("archives"):
        leases.record(
            job, total=total, reader_version=reading.VERSION, done=0, used=0, num_problems=0
        )
        Problem.objects.filter(job=job).delete()


def _await[T](future: Future[T]) -> Generator[None, None, T]:
    while not wait([future], _POLL_SECONDS).done:
        yield None
    return future.result()


def _look_up(
    window: Sequence[list[reading.Record]], earlier_results: lookups.Results, user_id: int
) -> Generator[float, None, lookups.Results]:
    """Looks up the remote lines of all these batches, until the first batch has its results."""
    lines = lookups.list_remote(chain.from_iterable(window))
    results = {line: earlier_results[line] for line in earlier_results.keys() & lines}
    while True:
        results |= lookups.poll([line for line in lines if line not in results], user_id)
        if all(line in results for line in lookups.list_remote(window[0])):
            return results
        yield _LOOKUP_POLL_SECONDS


def _apply(job: Job, batch: list[reading.Record], results: lookups.Results) -> leases.Steps:
    outcome = None
    while outcome is None:
        try:
            outcome = importing.apply(
                batch,
                user_id=job.user_id,
                visibility=job.visibility or None,
                skips_deleted=bool(job.skips_deleted),
                results=results,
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

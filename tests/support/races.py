"""Concurrent calls, each in a thread and on a connection of its own."""

from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import closing
from threading import Barrier
from typing import Any

import pytest
from django.db import connections

from common.errors import ServiceError


class _Racers:
    """Threads that keep their connections to the database from one race to the next."""

    def __init__(self) -> None:
        self._threads: list[ThreadPoolExecutor] = []

    def run(self, jobs: Sequence[Callable[[], Any]]) -> list[Any]:
        self._threads += [ThreadPoolExecutor(1) for _ in jobs[len(self._threads) :]]
        barrier = Barrier(len(jobs))

        def run(job: Callable[[], Any]) -> Any:
            barrier.wait()
            try:
                return job()
            except ServiceError as error:
                return error

        futures = [
            thread.submit(run, job) for thread, job in zip(self._threads, jobs, strict=False)
        ]
        wait(futures)  # let all jobs finish before a failure is raised
        return [future.result() for future in futures]

    def close(self) -> None:
        for thread in self._threads:
            thread.submit(connections.close_all).result()
            thread.shutdown()


_shared_racers: list[_Racers] = []


@pytest.fixture(scope="module")
def kept_connections() -> Iterator[None]:
    """Lets a file's tests reuse database connections, as connecting is slower than most jobs."""
    _shared_racers.append(_Racers())
    yield
    _shared_racers.pop().close()


def run_concurrently(jobs: Sequence[Callable[[], Any]]) -> list[Any]:
    """Starts all jobs at the same moment. Returns what each returned or raised, in their order."""
    if _shared_racers:
        return _shared_racers[-1].run(jobs)
    with closing(_Racers()) as racers:
        return racers.run(jobs)


def kinds(outcomes: list[Any]) -> list[str]:
    """Returns the sorted class names of the outcomes."""
    return sorted(type(outcome).__name__ for outcome in outcomes)

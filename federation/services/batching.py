"""Lets the tasks of different lanes share one query or call, which costs far less than one each."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import Future
from itertools import batched
from typing import Any

from common.errors import OUTAGES, Unavailable
from federation.services.fetching import Task

BATCH_SIZE = 50


class Call(Future[Any]):
    """One task's part of a call, which `flush` completes."""

    def __init__(self, function: Callable[[Sequence[Any]], Sequence[Any]], argument: Any) -> None:
        super().__init__()
        self.function, self.argument = function, argument


def call[Argument, Result](
    function: Callable[[Sequence[Argument]], Sequence[Result]], argument: Argument
) -> Task[Result]:
    """Returns the argument's result. `function` is idempotent, and returns its results in order."""
    pending_call = Call(function, argument)
    yield pending_call
    flush([pending_call])  # does nothing under a runner, which has just flushed it
    result: Result = pending_call.result()
    return result


def flush(futures: Iterable[object]) -> None:
    """Completes the calls among the futures. They stay pending if the database is down."""
    calls_by_function = defaultdict(list)
    for future in futures:
        if isinstance(future, Call) and not future.done():
            calls_by_function[future.function].append(future)
    for calls in calls_by_function.values():
        for batch in batched(calls, BATCH_SIZE):
            _complete(batch)


def _complete(calls: Sequence[Call]) -> None:
    try:
        results = calls[0].function([each.argument for each in calls])
    except OUTAGES:
        raise
    except Exception as error:
        is_for_all = len(calls) == 1 or isinstance(error, Unavailable)
        for each in calls:  # one argument's error must not fail the others
            if is_for_all:
                each.set_exception(error)
            else:
                _complete([each])
        return
    for each, result in zip(calls, results, strict=True):
        each.set_result(result)

"""Logs when a failure of the background loops begins and ends, with a reminder each minute.

Some fifty loops notice an outage, and each retries every few seconds. A line for each attempt would
push the outage's beginning out of a rotating log.
"""

import logging
import mmap
import threading
import time
from dataclasses import dataclass, field

from common.errors import is_outage, one_line
from common.limits.workers import MAX_WORKERS

REMINDER_SECONDS = 60.0

log = logging.getLogger(__name__)


@dataclass
class _Failure:
    is_outage: bool
    loops: set[str] = field(default_factory=set)  # those whose last attempt had this failure
    began_at: float = 0.0
    logged_at: float = float("-inf")
    is_logged: bool = False  # a failure that comes and goes is logged once a minute at most


_lock = threading.Lock()
_failures: dict[str, _Failure] = {}
# Forked workers share this memory, because any of them may be asked for /ready. A worker's byte is
# set while it has a broken loop, or while it is missing.
_is_broken_by_worker = mmap.mmap(-1, MAX_WORKERS)
_worker_index = 0


def record_failure(loop: str, error: Exception) -> None:
    now = time.monotonic()
    # All loops share the outage of a server. Any other error belongs to its loop.
    key = _name_client(error) if is_outage(error) else f"{loop} {type(error).__name__}"
    with _lock:
        failure = _failures.setdefault(key, _Failure(is_outage(error)))
        if not failure.loops:
            failure.began_at, failure.is_logged = now, False
        failure.loops.add(loop)
        _share()
        if now - failure.logged_at < REMINDER_SECONDS:
            return
        if failure.is_logged:
            log.warning(
                "still failing after %.0f s (%s): %s",
                now - failure.began_at, ", ".join(sorted(failure.loops)), one_line(error),
            )  # fmt: skip
        elif is_outage(error):
            log.warning("%s: a server is down, retrying: %s", loop, one_line(error))
        else:
            log.error("%s failed, retrying", loop, exc_info=error)
        failure.logged_at, failure.is_logged = now, True


def record_success(loop: str) -> None:
    with _lock:
        for failure in _failures.values():
            if failure.loops == {loop} and failure.is_logged:
                seconds = time.monotonic() - failure.began_at
                log.warning("%s works again: the failure ended after %.0f s", loop, seconds)
            failure.loops.discard(loop)
        _share()


def list_broken_loops() -> list[str]:
    """Returns the loops that fail for a reason other than an outage."""
    with _lock:
        failures = [failure for failure in _failures.values() if not failure.is_outage]
        return sorted({loop for failure in failures for loop in failure.loops})


def is_any_worker_broken() -> bool:
    """Returns whether a worker of this server has a broken loop, or waits to be replaced."""
    return any(_is_broken_by_worker[:])


def report_as(worker_index: int) -> None:
    """Names this forked process. Call it before any loop starts."""
    global _worker_index
    _worker_index = worker_index


def mark_missing(worker_index: int) -> None:
    _is_broken_by_worker[worker_index] = True


def mark_present() -> None:
    with _lock:
        _share()


def reset() -> None:
    """Forgets all failures. Tests use it."""
    with _lock:
        _failures.clear()
        _share()


def _share() -> None:
    _is_broken_by_worker[_worker_index] = any(
        failure.loops and not failure.is_outage for failure in _failures.values()
    )


def _name_client(error: BaseException) -> str:
    """Returns the package that raised the original error, which tells the servers apart."""
    while error.__cause__ is not None:
        error = error.__cause__
    return type(error).__module__.partition(".")[0]

"""Keeps one thread of a WSGI server free, so that pages load while the storage hangs.

granian's WSGI server has one thread pool for all requests, so calls to the storage get one slot
fewer than there are threads.
"""

from contextlib import AbstractContextManager

from common.errors import Unavailable
from common.observability.metrics import STORAGE_FAILURES
from common.resilience.thread_slots import ThreadSlots

_slots = ThreadSlots()  # stays unlimited if the server has separate threads for files


def leave_one_free(threads: int) -> None:
    _slots.leave_one_free(threads)


def storage_slot() -> AbstractContextManager[None]:
    """Wraps a call to the storage. Raises `Unavailable`. It must not be nested."""
    return _slots.take(_report_stall)


def _report_stall() -> Unavailable:
    STORAGE_FAILURES.inc()
    return Unavailable.of_backend("the storage of files is slow: try again later")

"""Skips unnecessary work while a process starts. The module needs no settings."""

import atexit
import gc
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TypeVar

T = TypeVar("T")

# An event for hundreds of sockets makes thousands of short-lived objects. At Python's threshold of
# 700 they count as old, and cause full collections, which stop the process.
GC_THRESHOLD = 10_000
_STARTUP_GC_THRESHOLD = 400_000
# A frame of just over 128 kB gets a block of 256 kB. The rest holds about a thousand calls.
_SLOTS_OF_LARGE_FRAME = 2**14


def defer_collection() -> None:
    """Defers garbage collection until the imports are done, because their objects all stay.

    With Python's defaults it would spend a third of a short command on them, also at the exit.
    """

    def resume(phase: str, _: object) -> None:
        if phase == "stop":
            gc.set_threshold(GC_THRESHOLD)
            gc.callbacks.remove(resume)

    gc.set_threshold(_STARTUP_GC_THRESHOLD)
    gc.callbacks.append(resume)
    atexit.register(gc.freeze)


def call_on_large_stack(function: Callable[[], T]) -> T:
    """Calls the function with one block of memory for the frames of all its calls.

    CPython keeps frames in blocks of 16 kB. It maps a new block whenever a call does not fit, and
    unmaps it when that call returns. Deep code, such as imports, migrations and templates, crosses
    such a border thousands of times a second.
    """

    def call() -> T:
        return function()

    call.__code__ = call.__code__.replace(co_stacksize=_SLOTS_OF_LARGE_FRAME)
    return call()


def import_without_extras() -> None:
    """Imports libraries without the optional packages that they load for features we do not use."""
    with hidden("opentelemetry.sdk.metrics"):  # our metrics are Prometheus's
        import redis  # noqa: F401
    with hidden("requests", "pygments", "yaml"):  # for a test client and the browsable API
        import rest_framework.compat  # noqa: F401


@contextmanager
def hidden(*modules: str) -> Iterator[None]:
    """In the block, an import of these modules raises ImportError, unless they are loaded."""
    absent = [name for name in modules if name not in sys.modules]
    sys.modules.update(dict.fromkeys(absent))  # type: ignore[arg-type]
    try:
        yield
    finally:
        for name in absent:
            del sys.modules[name]

"""Tunes Python's garbage collector. The module needs no settings."""

import atexit
import gc

# An event for hundreds of sockets makes thousands of short-lived objects. At Python's threshold of
# 700 they count as old, and cause full collections, which stop the process.
GC_THRESHOLD = 10_000
_STARTUP_GC_THRESHOLD = 400_000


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

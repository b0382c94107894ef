"""Tunes Python's garbage collector. The module works without Django's settings."""

import atexit
import gc

# Sending an event to hundreds of sockets creates thousands of short-lived objects. At Python's
# default threshold of 700, they are promoted to the oldest generation and cause full collections,
# which pause the process.
GC_THRESHOLD = 10_000
_STARTUP_GC_THRESHOLD = 400_000
# A closed WebSocket leaves reference cycles, which only a full collection frees once they are old.
# With Python's default of ten for both older generations, thousands of them would pile up.
SERVER_THRESHOLDS = (GC_THRESHOLD, 2, 2)


def defer_collection() -> None:
    """Defers garbage collection until the imports are done, since imports leave little garbage.

    With Python's defaults, the collector spends a third of a short command's time on scanning the
    imported objects, at start-up and again at exit.
    """

    def resume(phase: str, _: object) -> None:
        if phase == "stop":
            gc.set_threshold(GC_THRESHOLD)
            gc.callbacks.remove(resume)

    gc.set_threshold(_STARTUP_GC_THRESHOLD)
    gc.callbacks.append(resume)
    atexit.register(gc.freeze)


def freeze() -> None:
    """Exempts the objects that are alive now from garbage collection.

    The collector writes to each object that it visits. In a forked worker, that would copy most of
    the memory that the worker shares with its parent.
    """
    gc.collect()
    gc.freeze()

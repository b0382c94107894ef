"""The relay in a thread of the tests' process."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from messaging import relay


@contextmanager
def relay_running() -> Iterator[None]:
    stop = threading.Event()

    thread = threading.Thread(target=relay.run, args=(stop,))
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join(10)
        assert not thread.is_alive()

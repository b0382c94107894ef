"""The relay in a thread of the tests' process."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from common.database.transactions import alias
from messaging import relay, wakeup


@contextmanager
def relay_running() -> Iterator[None]:
    stop = threading.Event()

    thread = threading.Thread(target=relay.run, args=(stop,))
    thread.start()
    try:
        yield
    finally:
        stop.set()
        wakeup.wake(alias("tweets"))
        thread.join(10)
        assert not thread.is_alive()

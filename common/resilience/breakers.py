"""Circuit breakers for servers that hang.

A server that is down refuses connections at once. A server that hangs would cost each request its
whole deadline, and finally block every thread. After `FAILURE_THRESHOLD` missed deadlines in a row,
calls fail at once for `PAUSE_SECONDS`. Then one caller tries again, while other calls still fail.

This module uses the `circuitbreaker` package rather than pybreaker, which holds a lock during each
call and so makes threads wait for each other.
"""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from circuitbreaker import STATE_CLOSED, STATE_OPEN, CircuitBreaker  # type: ignore[import-untyped]

from common.errors import Unavailable

FAILURE_THRESHOLD = 3
PAUSE_SECONDS = 3

Predicate = Callable[[type[BaseException], BaseException], bool]


class Breaker:
    """A process's breaker for one server. `is_timeout` recognizes a missed deadline."""

    def __init__(self, name: str, is_timeout: Predicate) -> None:
        self._name = name
        self._circuit = CircuitBreaker(FAILURE_THRESHOLD, PAUSE_SECONDS, is_timeout, name)
        self._trial_lock = threading.Lock()

    @contextmanager
    def guard(self) -> Iterator[None]:
        """Wraps a call. While the breaker is open, skips the call and raises `Unavailable`."""
        state = self._circuit.state
        if state == STATE_CLOSED:
            with self._circuit:
                yield
            return
        if state == STATE_OPEN or not self._trial_lock.acquire(blocking=False):
            raise Unavailable.of_backend(
                f"{self._name} does not answer; next attempt within {PAUSE_SECONDS} s"
            )
        try:
            with self._circuit:
                yield
        finally:
            self._trial_lock.release()

    def reset(self) -> None:
        self._circuit.reset()

"""Lets requests wait for a thread, but neither without end nor for a client that has left."""

import asyncio
import logging
import time
from collections.abc import Callable
from enum import Enum, auto

from common.observability.metrics import REQUESTS_ABANDONED, REQUESTS_REFUSED
from twitter_project.server.interfaces import Receive, Response
from twitter_project.server.sending import wait_for_disconnect
from twitter_project.server.thread_pool import ThreadPool

log = logging.getLogger(__name__)

# This limits the memory of a queue, in which each request keeps its headers and its small body.
MAX_WAITING = 2000
# A read is refused at once if it would wait longer. That keeps the queue short for the others.
MAX_EXPECTED_READ_SECONDS = 3.0
# After a restart, all open pages ask for a ticket at once, and other servers' activities can be
# large. Both kinds of senders try again by themselves.
MAX_WAITING_FOR_REPEATED = 16
_LOG_INTERVAL_SECONDS = 60


class Kind(Enum):
    REPEATED = auto()  # a ticket for live updates, or a large activity; is refused first
    READ = auto()  # is refused next
    FILE = auto()  # is cheap, and a page that was served needs it
    PASSWORD = auto()  # is dropped if its client has left, because its hash is costly
    WRITE = auto()  # runs even if its client has left


class Busy(Exception):
    """The request is refused. It has not run, so the client can safely repeat it."""


class Abandoned(Exception):
    """The client has left before its request began, and the request is dropped."""


class RequestQueue:
    def __init__(self, name: str, *, threads: int, max_wait_seconds: float) -> None:
        self.pool = ThreadPool(threads, name)
        self._name = name
        self._max_wait_seconds = max_wait_seconds
        self._next_log_at = float("-inf")

    async def run(
        self, respond: Callable[[], Response], kind: Kind, receive: Receive | None
    ) -> Response:
        """Calls `respond` in a thread, in the order of arrival. Raises `Busy` or `Abandoned`.

        `receive` reports a disconnect. It must be None if somebody else still needs its messages.
        """
        max_seconds = MAX_EXPECTED_READ_SECONDS if kind is Kind.READ else self._max_wait_seconds
        max_waiting = MAX_WAITING_FOR_REPEATED if kind is Kind.REPEATED else MAX_WAITING
        if self.pool.waiting_count >= max_waiting or self.pool.estimate_wait() > max_seconds:
            raise self._report_refusal()
        call = self.pool.run(respond)
        if not self.pool.is_waiting(call):
            return await call

        has_left = await self._wait(call, receive)
        if has_left and kind is Kind.WRITE:
            return await call  # its sender would never learn of a refusal
        if not self.pool.withdraw(call):
            return await call
        if has_left:
            REQUESTS_ABANDONED.inc()
            raise Abandoned
        raise self._report_refusal()

    async def _wait(self, call: asyncio.Future[Response], receive: Receive | None) -> bool:
        """Waits for the response, a disconnect or the time limit. Returns True for a disconnect."""
        disconnect = asyncio.ensure_future(
            wait_for_disconnect(receive) if receive else asyncio.Future[None]()
        )
        try:
            await asyncio.wait(
                (call, disconnect),
                timeout=self._max_wait_seconds,
                return_when=asyncio.FIRST_COMPLETED,
            )
            return disconnect.done()
        finally:
            disconnect.cancel()

    def _report_refusal(self) -> Busy:
        REQUESTS_REFUSED.labels(self._name).inc()
        if (now := time.monotonic()) >= self._next_log_at:
            self._next_log_at = now + _LOG_INTERVAL_SECONDS
            log.warning(
                "the server is busy, and refuses requests with 503: %s wait in the queue %r",
                self.pool.waiting_count,
                self._name,
            )
        return Busy()

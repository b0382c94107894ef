"""Accepts many waiting connections in each turn of the event loop.

uvloop's own server accepts one. A busy loop has few turns, so after a restart the open pages would
fill the kernel's backlog. All other clients would wait behind them, where no limit applies.
"""

import asyncio
import logging
import socket
from collections.abc import Callable
from contextlib import suppress

_MAX_CONNECTIONS_PER_TURN = 128
_RETRY_SECONDS = 1.0

log = logging.getLogger(__name__)


class Acceptor:
    """Serves a listening socket until `close` is called."""

    def __init__(
        self, listener: socket.socket, make_protocol: Callable[[], asyncio.Protocol]
    ) -> None:
        self._listener, self._make_protocol = listener, make_protocol
        self._loop = asyncio.get_running_loop()
        self._tasks: set[asyncio.Task[None]] = set()  # the loop keeps only weak references
        self._retry: asyncio.TimerHandle | None = None
        listener.setblocking(False)
        self._start()

    def close(self) -> None:
        self._loop.remove_reader(self._listener.fileno())
        if self._retry:
            self._retry.cancel()

    def _start(self) -> None:
        self._loop.add_reader(self._listener.fileno(), self._accept)

    def _accept(self) -> None:
        for _ in range(_MAX_CONNECTIONS_PER_TURN):
            try:
                connection, _address = self._listener.accept()
            except BlockingIOError, ConnectionError:
                return
            except OSError as error:  # such as too many open files
                log.error("the server cannot accept connections: %s", error)
                self.close()
                self._retry = self._loop.call_later(_RETRY_SECONDS, self._start)
                return
            task = self._loop.create_task(self._serve(connection))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    async def _serve(self, connection: socket.socket) -> None:
        with suppress(OSError):  # the client has already left
            await self._loop.connect_accepted_socket(self._make_protocol, connection)

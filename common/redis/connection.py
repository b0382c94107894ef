"""Connections that stop trying a Redis server for a few seconds after it has hung."""

import re
from contextlib import suppress
from functools import cache
from socket import socket
from typing import Any

import hiredis
import redis

from common.errors import Unavailable
from common.resilience.breakers import Breaker

# Replies of a server that temporarily refuses writes: its disk is full, its replicas are gone, it
# is a replica itself, or a script is running. Inside a script, Redis 6 puts other text before the
# error code. redis-py recognises some of the codes, and only as the first word.
_REFUSAL_PATTERN = re.compile(r"(^|-)(MISCONF|NOREPLICAS|MASTERDOWN|BUSY|READONLY|OOM|LOADING)\b")
_RECEIVE_BUFFER_BYTES = 64 * 1024


@cache
def breaker(host: str, port: int) -> Breaker:
    """Returns the circuit breaker of one server."""
    return Breaker("Redis", lambda kind, _: issubclass(kind, redis.TimeoutError))


def is_refusal(error: redis.ResponseError) -> bool:
    """Returns whether the server temporarily refuses writes, which is treated as an outage."""
    return bool(_REFUSAL_PATTERN.search(str(error)))


class Connection(redis.Connection):
    raw_socket: socket
    reply_reader: hiredis.Reader

    def connect_check_health(self, *args: Any, **kwargs: Any) -> None:
        """Connects through the breaker. A hung server may accept a connection and never reply."""
        if self.is_connected:
            return
        try:
            with breaker(self.host, self.port).guard():
                super().connect_check_health(*args, **kwargs)
        except Unavailable as error:
            raise redis.ConnectionError(str(error)) from None

    def _connect(self) -> socket:
        """Opens the socket and keeps it for `receive`. redis-py lets subclasses override this."""
        self.raw_socket = super()._connect()  # type: ignore[no-untyped-call]
        self.reply_reader = hiredis.Reader(replyError=redis.ResponseError)
        return self.raw_socket

    def receive(self, count: int) -> list[Any]:
        """Returns the next replies. An error is a `redis.ResponseError` with its code in its text.

        It bypasses `read_response`, which spends 1 to 2 µs in Python on each reply, as long as
        Redis takes for a command. No reply may be left unread before a command is sent.
        """
        replies: list[Any] = []
        try:
            while len(replies) < count:
                reply = self.reply_reader.gets()
                if reply is not False:
                    replies.append(reply)
                    continue
                data = self.raw_socket.recv(_RECEIVE_BUFFER_BYTES)
                if not data:
                    raise redis.ConnectionError("Redis closed the connection")
                self.reply_reader.feed(data)
        except TimeoutError:
            timeout_error = redis.TimeoutError(f"no answer from Redis at {self.host}:{self.port}")
            with suppress(redis.TimeoutError, Unavailable), breaker(self.host, self.port).guard():
                raise timeout_error from None  # raised here so that the breaker records it
            raise timeout_error from None
        except (OSError, hiredis.ProtocolError) as error:
            raise redis.ConnectionError(f"the connection to Redis broke: {error}") from error
        return replies

    def read_response(self, *args: Any, **kwargs: Any) -> Any:
        """Reads a reply. Raises a refusal as `ReadOnlyError`, which is treated as an outage."""
        try:
            return super().read_response(*args, **kwargs)
        except redis.ResponseError as error:
            if is_refusal(error):
                raise redis.exceptions.ReadOnlyError(str(error)) from error
            raise


class SecureConnection(Connection, redis.SSLConnection):
    """A `Connection` over TLS."""

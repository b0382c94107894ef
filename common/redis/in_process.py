"""The embedded Redis: one fakeredis server for the whole process.

fakeredis creates a server at the first connection and each of its databases at the first use. Two
threads that race for the first use could each create their own, so the server and the database are
created at import.
"""

from typing import Any

import redis
from fakeredis import FakeRedisConnection, FakeServer

from common import embedded_backends

_SERVER = FakeServer(version=(7, 0))
_ = _SERVER.dbs[0]  # creates the database


class Connection(FakeRedisConnection):
    def __init__(self, *args: Any, **options: Any) -> None:
        server = options.setdefault("server", _SERVER)
        super().__init__(*args, **options)
        embedded_backends.register("redis", server)

    def receive(self, count: int) -> list[Any]:
        """Works like `common.redis.connection.Connection.receive`."""
        with _SERVER.lock:
            len(_SERVER.dbs[0])  # fakeredis frees expired keys only when it counts or reads them
        return [self._receive_one() for _ in range(count)]

    def _receive_one(self) -> Any:
        try:
            return self.read_response()
        except redis.exceptions.NoScriptError as error:  # redis-py has removed the error code
            return redis.ResponseError(f"NOSCRIPT {error}")
        except redis.ResponseError as error:
            return error

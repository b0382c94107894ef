"""Clients for the Redis server or cluster that is configured in `settings.CACHES["default"]`.

Most commands go through `common.redis.commands`, whose connections are faster. This client is for
scans, administration and tests.
"""

from typing import Any

import redis
from django_redis import get_redis_connection

Value = str | bytes | int | float


def redis_client() -> Any:
    """Returns a `redis.Redis` or `redis.RedisCluster`, whose connections all threads share."""
    return get_redis_connection("default")


def single_use_client(url: str, *, timeout: float) -> redis.Redis:
    """Returns a client for one check of a server, by its URL and without a circuit breaker.

    It is a context manager, which closes the connection.
    """
    return redis.Redis.from_url(url, socket_connect_timeout=timeout, socket_timeout=timeout)

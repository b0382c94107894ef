"""Caches results that all processes share, such as the trends."""

from collections.abc import Callable
from typing import cast

from django.core.cache import caches

_REFRESH_SECONDS = 60
_TTL_SECONDS = 3600  # how long an unused result stays cached


def once_a_minute[T](name: str, calculate: Callable[[], T]) -> T:
    """Returns the cached result. The first request in a minute calculates it for all processes.

    Other requests get the previous result meanwhile. While Redis is down, each process calculates
    its own result.
    """
    shared_cache = caches["default"]
    cached_result: T | None = shared_cache.get(name)
    if not shared_cache.add(f"{name}:fresh", 1, _REFRESH_SECONDS):
        if cached_result is not None:
            return cached_result
        return cast(T, caches["process"].get_or_set(name, calculate, _REFRESH_SECONDS))
    result = calculate()
    shared_cache.set(name, result, _TTL_SECONDS)
    return result


def invalidate_result(name: str) -> None:
    """Makes the next request calculate the result again.

    A calculation that is in progress, or an outage of Redis, may keep the old result for a minute.
    """
    caches["default"].delete_many([name, f"{name}:fresh"])
    caches["process"].delete(name)

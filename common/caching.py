"""Results that all processes share, such as the trends."""

from collections.abc import Callable
from typing import TypeVar, cast

from django.core.cache import caches

T = TypeVar("T")

_SECONDS = 60
_KEPT_SECONDS = 3600  # how long an unused result stays cached


def once_a_minute(name: str, calculate: Callable[[], T]) -> T:
    """Returns the cached result. The first request in a minute calculates it for all processes.

    Other requests get the previous result meanwhile. While Redis is down, each process calculates
    its own.
    """
    shared_cache = caches["default"]
    cached_result: T | None = shared_cache.get(name)
    if not shared_cache.add(f"{name}:fresh", 1, _SECONDS):
        if cached_result is not None:
            return cached_result
        return cast(T, caches["process"].get_or_set(name, calculate, _SECONDS))
    result = calculate()
    shared_cache.set(name, result, _KEPT_SECONDS)
    return result


def forget(name: str) -> None:
    """Makes the next request calculate the result again.

    A calculation that is in progress, or an outage of Redis, may keep the old result for a minute.
    """
    caches["default"].delete_many([name, f"{name}:fresh"])
    caches["process"].delete(name)

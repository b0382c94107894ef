"""Results that all processes share, such as the trends."""

from collections.abc import Callable
from typing import TypeVar, cast

from django.core.cache import caches

T = TypeVar("T")

_SECONDS = 60
_KEPT_SECONDS = 3600  # a result that nobody asks for


def once_a_minute(name: str, calculate: Callable[[], T]) -> T:
    """The last result. The first request in a minute calculates it for all processes.

    Others get the earlier result meanwhile. While Redis is down, each process calculates its own.
    """
    shared = caches["default"]
    known: T | None = shared.get(name)
    if not shared.add(f"{name}:fresh", 1, _SECONDS):
        if known is not None:
            return known
        return cast(T, caches["process"].get_or_set(name, calculate, _SECONDS))
    found = calculate()
    shared.set(name, found, _KEPT_SECONDS)
    return found


def forget(name: str) -> None:
    """The next request calculates the result.

    A calculation that is in progress, or an outage of Redis, may keep the old one for a minute.
    """
    caches["default"].delete_many([name, f"{name}:fresh"])
    caches["process"].delete(name)

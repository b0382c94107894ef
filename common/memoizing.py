"""Memoizes functions, except for the few arguments that would take too much memory."""

from collections.abc import Callable
from functools import lru_cache, wraps
from typing import Any, cast

import orjson

# A usual tweet's JSON has 1 or 2 kB. With 2,000 characters of hashtags it can have 26 kB.
MAX_ARGUMENT_BYTES = 6000


class _TooLarge(Exception):
    """Leaves `lru_cache` without a result to store."""


def memoize_small[Function: Callable[..., Any]](max_entries: int) -> Callable[[Function], Function]:
    """Works like `lru_cache`, but stores no call whose arguments exceed `MAX_ARGUMENT_BYTES`.

    The arguments must be positional. Only a miss measures them, so that hits stay fast.
    """

    def decorate(function: Function) -> Function:
        @lru_cache(max_entries)
        def call_if_small(*arguments: Any) -> Any:
            if _measure(arguments) > MAX_ARGUMENT_BYTES:
                raise _TooLarge
            return function(*arguments)

        @wraps(function)
        def call(*arguments: Any) -> Any:
            try:
                return call_if_small(*arguments)
            except _TooLarge:
                return function(*arguments)

        return cast(Function, call)

    return decorate


def dump_key(value: object) -> bytes:
    """Returns the value's JSON, as an argument for a memoized function.

    orjson returns its whole buffer, which takes 4 kB at least and 16 kB for a usual tweet. A cache
    would keep that buffer alive, so this returns a copy of the exact size.
    """
    return memoryview(orjson.dumps(value)).tobytes()


def _measure(value: object) -> int:
    if isinstance(value, (bytes, str)):
        return len(value)
    return sum(map(_measure, value)) if isinstance(value, tuple) else 0

import asyncio
import time
from collections.abc import Awaitable, Callable
from typing import TypeVar

T = TypeVar("T")


async def eventually(
    ask: Callable[[], Awaitable[T]], seconds: float = 30.0, *, poll_seconds: float = 0.02
) -> T:
    """Awaits `ask()` until its result is true, and returns it; fails the test after `seconds`."""
    deadline = time.monotonic() + seconds
    while not (answer := await ask()):
        assert time.monotonic() < deadline, f"the condition did not hold within {seconds:g} s"
        await asyncio.sleep(poll_seconds)
    return answer

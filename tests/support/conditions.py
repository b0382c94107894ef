import asyncio
import time
from collections.abc import Awaitable, Callable
from typing import TypeVar

from deploy.local.conditions import choose_pause

T = TypeVar("T")


async def eventually(ask: Callable[[], Awaitable[T]], seconds: float = 30.0) -> T:
    """Awaits `ask()` until its result is true, and returns it; fails the test after `seconds`."""
    begun = time.monotonic()
    while not (answer := await ask()):
        waited = time.monotonic() - begun
        assert waited < seconds, f"the condition did not hold within {seconds:g} s"
        await asyncio.sleep(choose_pause(waited))
    return answer

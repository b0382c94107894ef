import asyncio
import time
from collections.abc import Awaitable, Callable

from deploy.local.conditions import choose_pause


async def eventually[T](poll: Callable[[], Awaitable[T]], seconds: float = 30.0) -> T:
    """Awaits `poll()` until its result is true, and returns it; fails the test after `seconds`."""
    started_at = time.monotonic()
    while not (result := await poll()):
        elapsed = time.monotonic() - started_at
        assert elapsed < seconds, f"the condition did not hold within {seconds:g} s"
        await asyncio.sleep(choose_pause(elapsed))
    return result

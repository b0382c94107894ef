"""Runs the hub's periodic steps only as often as they may have work."""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress

from common.errors import OUTAGES, Unavailable

Step = Callable[[], Awaitable[None]]

BUSY_SECONDS = 1.0
# A lost wake-up delays a step by this time at most.
QUIET_SECONDS = 5.0
# The steps run several times after a wake-up, because a process caches the revocations for a
# second, and because the hub holds edits back for a second.
_AWAKE_SECONDS = 2.5

log = logging.getLogger(__name__)


class Pacer:
    """Runs steps every second after a wake-up, otherwise rarely, and never without clients."""

    def __init__(self, has_clients: Callable[[], bool]) -> None:
        self._has_clients = has_clients
        self._woken_at = float("-inf")
        self._is_woken = asyncio.Event()

    def wake(self) -> None:
        self._woken_at = time.monotonic()
        self._is_woken.set()

    async def run(self, *steps: Step) -> None:
        """Gives each step its own task, so that a hanging step cannot delay the others."""
        due_events = [asyncio.Event() for _ in steps]
        await asyncio.gather(
            self._keep_time(due_events), *map(self._repeat, steps, due_events, strict=True)
        )

    async def _keep_time(self, due_events: list[asyncio.Event]) -> None:
        while True:
            if time.monotonic() - self._woken_at < _AWAKE_SECONDS:
                await asyncio.sleep(BUSY_SECONDS)
            else:
                self._is_woken.clear()
                with suppress(TimeoutError):
                    async with asyncio.timeout(QUIET_SECONDS if self._has_clients() else None):
                        await self._is_woken.wait()
            for is_due in due_events:
                is_due.set()

    async def _repeat(self, step: Step, is_due: asyncio.Event) -> None:
        while await is_due.wait():
            is_due.clear()
            if not await try_step(step):
                self.wake()


async def try_step(step: Step) -> bool:
    """Runs the step, and logs its error. Returns whether it succeeded."""
    try:
        await step()
    except (Unavailable, *OUTAGES) as error:
        log.warning("live updates wait for a service: %s", error)
    except Exception:
        log.exception("live updates go on after an error")
    else:
        return True
    return False

import time
from collections.abc import Callable


def wait_until(
    condition: Callable[[], object], seconds: float = 15.0, *, poll_seconds: float | None = None
) -> None:
    """Returns as soon as the condition holds; raises TimeoutError after `seconds`."""
    begun = time.monotonic()
    while not condition():
        waited = time.monotonic() - begun
        if waited > seconds:
            raise TimeoutError(f"the condition did not hold within {seconds:g} s")
        time.sleep(choose_pause(waited) if poll_seconds is None else poll_seconds)


def choose_pause(waited: float) -> float:
    """Seconds until the next poll. Frequent polls would take the CPU from the awaited process."""
    return min(max(waited / 10, 0.01), 0.1)

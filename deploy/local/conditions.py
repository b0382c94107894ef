import time
from collections.abc import Callable


def wait_until(
    condition: Callable[[], object], seconds: float = 15.0, *, poll_seconds: float | None = None
) -> None:
    """Returns as soon as the condition holds; raises TimeoutError after `seconds`."""
    started_at = time.monotonic()
    while not condition():
        elapsed = time.monotonic() - started_at
        if elapsed > seconds:
            raise TimeoutError(f"the condition did not hold within {seconds:g} s")
        time.sleep(choose_pause(elapsed) if poll_seconds is None else poll_seconds)


def choose_pause(elapsed: float) -> float:
    """Returns the seconds to sleep before the next poll.

    The pause grows with `elapsed`, because fast polling takes CPU from the process being waited
    for.
    """
    return min(max(elapsed / 10, 0.01), 0.1)

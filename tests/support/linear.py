"""Asserts that a function's time is linear in the length of a text."""

import time
from collections.abc import Callable

MAX_ATTEMPTS = 10


def assert_linear(work: Callable[[str], object], make_text: Callable[[int], str]) -> None:
    """Fails if a text of 4 times the length takes over 9 times the CPU time.

    A linear function takes 4 times as long, and a quadratic function 16 times.
    """
    text, long_text = make_text(2_000), make_text(8_000)
    work(text)
    seconds, long_seconds = [], []
    for _ in range(MAX_ATTEMPTS):
        # The short text runs four times, so that both measurements take equally long and are
        # equally affected by other load.
        seconds.append(sum(_measure(work, text) for _ in range(4)) / 4)
        long_seconds.append(_measure(work, long_text))
        if min(long_seconds) < 9 * min(seconds):
            return
    raise AssertionError(
        f"{min(seconds):.6f} s for a text, {min(long_seconds):.6f} s for 4 times it"
    )


def _measure(work: Callable[[str], object], text: str) -> float:
    before = time.thread_time()
    work(text)
    return time.thread_time() - before

"""Exponential backoff."""

import random
from collections.abc import Iterator


def waits(first: float = 0.2, maximum: float = 5.0) -> Iterator[float]:
    """Yields the seconds to wait between attempts, doubling up to `maximum`.

    Jitter shortens each wait by up to half.
    """
    wait = first
    while True:
        yield wait * random.uniform(0.5, 1.0)  # noqa: S311 not a secret
        wait = min(wait * 2, maximum)

"""Times how long the site takes to send a push or a delivery to `benchmarks.push_server`."""

import statistics
import time
from collections.abc import Callable, Iterable

from benchmarks.push_server import PushServer
from benchmarks.samples import CheckFailed, Sample, wait_until

POLL_SECONDS = 0.02  # the server records the time of arrival, so polling does not add to the delay


def time_arrival(server: PushServer, write: Callable[[], object], count: int = 1) -> float:
    """Returns the milliseconds from the start of `write` until the last of its `count` requests."""
    expected_count, started_at = server.count().pushes + count, time.monotonic()
    write()
    wait_until(
        lambda: server.count().pushes >= expected_count,
        problem="a push or a delivery did not arrive",
        poll_seconds=POLL_SECONDS,
    )
    counts = server.count()
    if counts.pushes != expected_count:
        raise CheckFailed("a push or a delivery arrived twice")
    return (counts.last_at - started_at) * 1000


def find_p95(delays: Iterable[float]) -> Sample:
    return Sample(statistics.quantiles(delays, n=20, method="inclusive")[-1])

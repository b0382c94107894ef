"""Times a piece of work: wall-clock time, and the CPU time of the processes that do it."""

import time

from benchmarks.cpu import Meter
from benchmarks.samples import Cost, NotReady, Sample

INVISIBLE_SERVERS = "a server's processes are not visible: run the servers outside containers"


class Stopwatch:
    """A stopwatch that starts when it is created.

    Set `include_self` if this process does part of the work, rather than only generating load or
    waiting. Without a meter, samples have no CPU cost.
    """

    def __init__(self, meter: Meter | None, *, include_self: bool = False) -> None:
        self._meter = meter
        self._include_self = include_self
        self._before = meter.read() if meter else None
        self._cpu = time.process_time()
        self._started_at = time.perf_counter()

    def stop(self, count: float) -> Sample:
        """Returns the rate of `count` units of work, and their cost."""
        seconds = time.perf_counter() - self._started_at
        own_seconds = time.process_time() - self._cpu
        rate = count / seconds
        if self._meter is None or self._before is None:
            return Sample(rate)
        after = self._meter.read()
        used_seconds = after.descendants_and_servers - self._before.descendants_and_servers
        unrelated_seconds = (
            after.machine
            - self._before.machine
            - used_seconds
            - (after.this_process - self._before.this_process)
        )
        return Sample(
            rate,
            Cost(
                micros=(used_seconds + own_seconds * self._include_self) / count * 1e6,
                other_cores=max(0.0, unrelated_seconds) / seconds,
            ),
        )

    def stop_for_cpu(self, count: float) -> Sample:
        """Returns the milliseconds of CPU for a unit of work."""
        cost = self.stop(count).cost
        if cost is None:
            raise NotReady(INVISIBLE_SERVERS)
        return Sample(cost.micros / 1000, cost)

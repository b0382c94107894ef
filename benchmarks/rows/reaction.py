"""The time that a quiet site on one server takes to send the push for a reply."""

import random
import time

from django.conf import settings

from benchmarks.arrivals import find_p95
from benchmarks.everyday.calls import WRITE_PAUSE_SECONDS
from benchmarks.everyday.installation import choose_database_url
from benchmarks.everyday.pair import start_pair
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.testbed import Testbed

_WRITES_PER_ROUND = 20
_SPREAD_SECONDS = 0.5  # a random pause keeps the writes out of step with any timer of the site


def prepare(testbed: Testbed) -> Comparison:
    pair = testbed.enter(start_pair(choose_database_url(), settings.REDIS_NODES[0]))

    def time_after_pause() -> float:
        time.sleep(WRITE_PAUSE_SECONDS + random.uniform(0, _SPREAD_SECONDS))
        return pair.time_push()

    return Comparison(
        ours=lambda: find_p95(time_after_pause() for _ in range(_WRITES_PER_ROUND)),
        pid=pair.installation.process.pid,
    )


ROW = Row(
    name="reaction",
    quantity="reply → its push on one server, p95",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=100,
    prepare=prepare,
    rounds=3,
    warm_up=False,
)

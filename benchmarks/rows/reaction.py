"""The time that a quiet site on one server takes to send a write's push or delivery."""

import random
import time
from collections.abc import Callable
from functools import partial

from django.conf import settings

from benchmarks.arrivals import find_p95
from benchmarks.everyday.calls import WRITE_PAUSE_SECONDS
from benchmarks.everyday.installation import choose_database_url
from benchmarks.everyday.pair import Pair, start_pair
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.testbed import Testbed

_WRITES_PER_ROUND = 20
_SPREAD_SECONDS = 0.5  # a random pause keeps the writes out of step with any timer of the site


def prepare(
    start: Callable[[Testbed], Pair], time_write: Callable[[Pair], float], testbed: Testbed
) -> Comparison:
    pair = testbed.share(start)

    def time_after_pause() -> float:
        time.sleep(WRITE_PAUSE_SECONDS + random.uniform(0, _SPREAD_SECONDS))
        return time_write(pair)

    return Comparison(
        ours=lambda: find_p95(time_after_pause() for _ in range(_WRITES_PER_ROUND)),
        pid=pair.installation.process.pid,
    )


def _start_local(testbed: Testbed) -> Pair:
    return testbed.enter(
        start_pair(choose_database_url(), settings.REDIS_NODES[0], federates=False)
    )


def _start_federated(testbed: Testbed) -> Pair:
    return testbed.enter(start_pair(choose_database_url(), settings.REDIS_NODES[0], federates=True))


# Each site has a group of its own, because only one site at a time can use the database.
ROWS = [
    Row(
        name=name,
        quantity=f"{quantity} on one server, p95",
        unit="ms",
        criterion=Criterion.MAX_VALUE,
        gate=200,
        goal=100,
        prepare=partial(prepare, start, time_write),
        rounds=3,
        warm_up=False,
    )
    for name, quantity, start, time_write in (
        ("reaction.push", "reply → its push", _start_local, Pair.time_push),
        ("reaction_federated.push", "reply → its push", _start_federated, Pair.time_push),
        (
            "reaction_federated.delivery",
            "tweet → its delivery",
            _start_federated,
            Pair.time_delivery,
        ),
    )
]

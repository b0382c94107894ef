"""Measures the cost of a school's ordinary hour on one server, and that server's ceiling.

Actions arrive at random times and from many members, so caches are partly cold. Each includes the
further requests of its page, its WebSocket and its background work.
"""

import time
from collections.abc import Mapping
from contextlib import closing
from functools import partial

import jwt
import orjson
from django.conf import settings

from benchmarks import baseline_urls, cpu
from benchmarks.everyday import calls
from benchmarks.everyday.installation import choose_database_url
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.hour.running import Period, School, run_school
from benchmarks.http_load import Connection, bearer, request
from benchmarks.samples import CheckFailed, Measure, Sample
from benchmarks.server_pids import POSTGRES, REDIS
from benchmarks.testbed import BASELINE_SETTINGS, Testbed
from hydration.shapes.tweets import TWEET_EXAMPLE

_USUAL_RATE = 15  # actions a second, which 300 active members make
_WARM_UP_SECONDS, _ROUND_SECONDS = 40, 20
_BARE_REQUESTS = 2000
# The search for the ceiling raises the rate by this step, and waits before it measures.
_RATE_STEP, _SETTLING_SECONDS, _STEP_SECONDS = 5, 15, 30
_MAX_P99_MS = 1000
_MIN_PACE = 0.85  # actions arrive at random, so a period may have fewer than its share


def prepare(testbed: Testbed) -> Comparison:
    school = _start(testbed, workers=1)
    measure_bare = _prepare_bare_view(testbed)
    school.set_rate(_USUAL_RATE)
    time.sleep(_WARM_UP_SECONDS)
    periods: list[Period] = []

    def measure() -> Sample:
        periods.append(period := school.watch(_ROUND_SECONDS))
        if period.errors:
            raise CheckFailed(f"requests failed: {'; '.join(period.errors)}")
        return Sample(sum(period.cpu_ms_by_program.values()))

    return Comparison(
        ours=measure,
        baseline=measure_bare,
        pid=school.installation.process.pid,
        describe=lambda: f"in the last round: {_join(periods[-1].cpu_ms_by_program, 'ms')}",
    )


def _prepare_bare_view(testbed: Testbed) -> Measure:
    """Returns a function that measures the CPU time of the bare view's own process."""
    page = orjson.dumps([TWEET_EXAMPLE] * calls.PAGE_SIZE)
    baseline_urls.store_page(1, page)
    headers = bearer(jwt.encode({"user_id": 1}, "", "none"))
    exchange = calls.Exchange(request("GET", "/feed", headers=headers), bytes, page)
    url, process = testbed.web(module=BASELINE_SETTINGS, threads=8)

    def measure() -> Sample:
        with closing(Connection(url)) as connection:
            [before] = cpu.read_trees({"bare": process.pid}).values()
            calls.send(connection, [exchange] * _BARE_REQUESTS)
            [after] = cpu.read_trees({"bare": process.pid}).values()
        return Sample(1000 * (after - before) / _BARE_REQUESTS)

    return measure


def prepare_ceiling(testbed: Testbed, *, workers: int) -> Comparison:
    school = _start(testbed, workers=workers)
    memory: dict[str, float] = {}

    def measure() -> Sample:
        """Raises the rate until a request fails, or the 99th percentile reaches a second."""
        rate = _USUAL_RATE
        school.set_rate(rate)
        time.sleep(_WARM_UP_SECONDS)
        while _carries(school, rate + _RATE_STEP):
            rate += _RATE_STEP
            memory.update(school.read_memory())
        if not memory:
            raise CheckFailed(f"the site does not carry {rate + _RATE_STEP} actions a second")
        return Sample(rate)

    return Comparison(ours=measure, describe=lambda: f"memory at that rate: {_join(memory, 'MB')}")


def _carries(school: School, rate: int) -> bool:
    school.set_rate(rate)
    time.sleep(_SETTLING_SECONDS)
    period = school.watch(_STEP_SECONDS)
    has_kept_pace = period.actions >= _MIN_PACE * rate * _STEP_SECONDS
    return period.p99_ms < _MAX_P99_MS and not period.errors and has_kept_pace


def _start(testbed: Testbed, *, workers: int) -> School:
    server_pids = testbed.require_server_pids(POSTGRES, REDIS)
    return testbed.enter(
        run_school(choose_database_url(), settings.REDIS_NODES[0], server_pids, workers=workers)
    )


def _join(figures: Mapping[str, float], unit: str) -> str:
    return ", ".join(f"{name} {figure:.1f} {unit}" for name, figure in figures.items())


ROW = Row(
    name="hour",
    quantity="CPU of a member's action on one server, in the site, Caddy, PostgreSQL and Redis",
    baseline="a bare view that joins a page of the feed from fragments in Redis",
    unit="ms",
    criterion=Criterion.MAX_RATIO,
    gate=125,
    goal=50,
    prepare=prepare,
    rounds=5,
    warm_up=False,
)
CEILING_ROWS = [
    Row(
        name=name,
        quantity=f"the highest rate at which that server, with {label}, keeps its p99 below 1 s",
        unit="actions/s",
        criterion=Criterion.MAX_VALUE,  # reports the figure as it is; higher is better
        goal=None,
        prepare=partial(prepare_ceiling, workers=workers),
        rounds=1,
        warm_up=False,
    )
    for name, workers, label in [("ceiling", 2, "two workers"), ("small_ceiling", 1, "one worker")]
]

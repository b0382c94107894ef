"""The cost of a site on one server while nothing happens, with federation off and on.

Each site is watched once, and that window serves all of its rows. The two sites run one after the
other, because Redis does not tell whose commands took its time.
"""

import time
from collections.abc import Callable, Mapping
from functools import partial
from typing import NamedTuple

from django.conf import settings

from benchmarks import cpu
from benchmarks.everyday import statements
from benchmarks.everyday.installation import choose_database_url
from benchmarks.everyday.pair import start_pair
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample
from benchmarks.server_pids import POSTGRES, REDIS
from benchmarks.testbed import Testbed

_SETTLING_SECONDS = 60  # from the last write to the window
_WINDOW_SECONDS = 60


class _Usage(NamedTuple):
    cpu_ms_per_second: float
    statements_per_minute: int
    connection_count: int


_Watch = Callable[[Testbed], _Usage]


def prepare_cpu(watch: _Watch, testbed: Testbed) -> Comparison:
    # The site comes first, so that autovacuum is done with the testbed's database afterwards.
    total_ms = testbed.share(watch).cpu_ms_per_second
    servers_ms = testbed.share(_watch_servers)
    return Comparison(
        ours=lambda: Sample(total_ms - servers_ms), baseline=lambda: Sample(servers_ms)
    )


def prepare_statements(watch: _Watch, testbed: Testbed) -> Comparison:
    usage = testbed.share(watch)
    return Comparison(ours=lambda: Sample(usage.statements_per_minute))


def prepare_connections(watch: _Watch, testbed: Testbed) -> Comparison:
    usage = testbed.share(watch)
    return Comparison(ours=lambda: Sample(usage.connection_count))


def _watch_servers(testbed: Testbed) -> float:
    return _watch_cpu(testbed.require_server_pids(POSTGRES, REDIS))


def _watch_site(testbed: Testbed, *, federates: bool) -> _Usage:
    server_pids, database_url = testbed.require_server_pids(POSTGRES, REDIS), choose_database_url()
    with (
        statements.counting(database_url) as counter,
        start_pair(
            database_url, settings.REDIS_NODES[0], federates=federates, DATABASE_URL=counter.url
        ) as pair,
    ):
        installation = pair.installation
        pair.time_push()
        if federates:
            pair.time_delivery()
        installation.wait_for_workers()
        for statement in ("VACUUM ANALYZE", "CHECKPOINT"):  # or these would run in the window
            installation.database.execute(statement)
        time.sleep(_SETTLING_SECONDS)

        statement_count, disconnect_count = counter.statement_count, counter.disconnect_count
        cpu_ms = _watch_cpu(
            server_pids | {"site": installation.process.pid},
            has_lost_backends=lambda: counter.disconnect_count > disconnect_count,
        )
        statement_rate = (counter.statement_count - statement_count) * 60 // _WINDOW_SECONDS
        usage = _Usage(cpu_ms, statement_rate, counter.connect_count - counter.disconnect_count)
        if not installation.process.is_running:
            raise CheckFailed(installation.process.describe_exit())
        pair.time_push()  # a site that is quiet because its workers have died must not pass
    testbed.empty_redis()
    return usage


def _watch_cpu(
    roots: Mapping[str, int], has_lost_backends: Callable[[], bool] = lambda: False
) -> float:
    """Returns the milliseconds of CPU time a second that these process trees take in one window.

    Linux reports the time of ended processes only in steps of 10 ms. So PostgreSQL's ended
    processes count only if one of them served the site. The others are autovacuum's workers, which
    also run without a site.
    """
    before, running_before = cpu.read_trees(roots), cpu.read_running(roots[POSTGRES])
    time.sleep(_WINDOW_SECONDS)
    after, running_after = cpu.read_trees(roots), cpu.read_running(roots[POSTGRES])
    seconds = {name: after[name] - before[name] for name in roots}
    if not has_lost_backends():
        seconds[POSTGRES] = sum(
            total - running_before.get(pid, 0) for pid, total in running_after.items()
        )
    return sum(seconds.values()) * 1000 / _WINDOW_SECONDS


def _list_rows(prefix: str, *, federates: bool, cpu_gate: float) -> list[Row]:
    watch, state = partial(_watch_site, federates=federates), "on" if federates else "off"
    return [
        Row(
            name=f"idle.{prefix}cpu",
            quantity=f"CPU of an idle site above that of the servers alone, federation {state}",
            baseline="PostgreSQL and Redis without a site",
            unit="ms/s",
            criterion=Criterion.MAX_RATIO,
            gate=cpu_gate,
            goal=1.0,
            prepare=partial(prepare_cpu, watch),
            rounds=1,
            warm_up=False,
        ),
        Row(
            name=f"idle.{prefix}statements",
            quantity=f"statements of an idle site, federation {state}",
            unit="a minute",
            criterion=Criterion.MAX_VALUE,
            gate=12,
            goal=4,
            prepare=partial(prepare_statements, watch),
            rounds=1,
            warm_up=False,
        ),
        Row(
            name=f"idle.{prefix}connections",
            quantity=f"connections of an idle site to PostgreSQL, federation {state}",
            unit="connections",
            criterion=Criterion.MAX_VALUE,
            gate=12,
            goal=12,
            prepare=partial(prepare_connections, watch),
            rounds=1,
            warm_up=False,
        ),
    ]


# The idle servers do the same kind of work as an idle site: they wake up and find nothing to do. So
# the gates for CPU time are multiples of theirs. The goal is 1 ms a second, which is about what
# they take on the machine of docs/performance.md.
ROWS = [
    *_list_rows("", federates=False, cpu_gate=1.08),
    *_list_rows("federated_", federates=True, cpu_gate=1.24),
]

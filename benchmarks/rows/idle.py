"""The cost of a site on one server while nothing happens.

The site is watched once, and that window serves all of its rows.
"""

import time
from collections.abc import Callable, Mapping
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


def prepare_cpu(testbed: Testbed) -> Comparison:
    # The site comes first, so that autovacuum is done with the testbed's database afterwards.
    total_ms = testbed.share(_watch_site).cpu_ms_per_second
    servers_ms = testbed.share(_watch_servers)
    return Comparison(
        ours=lambda: Sample(total_ms - servers_ms), baseline=lambda: Sample(servers_ms)
    )


def prepare_statements(testbed: Testbed) -> Comparison:
    usage = testbed.share(_watch_site)
    return Comparison(ours=lambda: Sample(usage.statements_per_minute))


def prepare_connections(testbed: Testbed) -> Comparison:
    usage = testbed.share(_watch_site)
    return Comparison(ours=lambda: Sample(usage.connection_count))


def _watch_servers(testbed: Testbed) -> float:
    return _watch_cpu(testbed.require_server_pids(POSTGRES, REDIS))


def _watch_site(testbed: Testbed) -> _Usage:
    server_pids, database_url = testbed.require_server_pids(POSTGRES, REDIS), choose_database_url()
    with (
        statements.counting(database_url) as counter,
        start_pair(database_url, settings.REDIS_NODES[0], DATABASE_URL=counter.url) as pair,
    ):
        installation = pair.installation
        pair.time_push()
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


ROWS = [
    Row(
        name="idle.cpu",
        quantity="CPU of an idle site above that of the servers alone",
        # The idle servers do the same kind of work: they wake up and find nothing to do.
        baseline="PostgreSQL and Redis without a site",
        unit="ms/s",
        criterion=Criterion.MAX_RATIO,
        goal=1.0,
        prepare=prepare_cpu,
        rounds=1,
        warm_up=False,
    ),
    Row(
        name="idle.statements",
        quantity="statements of an idle site",
        unit="a minute",
        criterion=Criterion.MAX_VALUE,
        goal=4,
        prepare=prepare_statements,
        rounds=1,
        warm_up=False,
    ),
    Row(
        name="idle.connections",
        quantity="connections of an idle site to PostgreSQL",
        unit="connections",
        criterion=Criterion.MAX_VALUE,
        goal=8,
        prepare=prepare_connections,
        rounds=1,
        warm_up=False,
    ),
]

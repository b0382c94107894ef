"""The command line of `make bench` and `make profile`."""

import argparse
import sys
from collections.abc import Iterator, Sequence
from itertools import groupby

from httpx import HTTPError
from pika.exceptions import AMQPError
from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn

from benchmarks import profile, report
from benchmarks.harness import Result, Row, Verdict, measure
from benchmarks.rows import MAIN_ROW_NAMES, ROWS, services
from benchmarks.samples import CheckFailed, NotReady
from benchmarks.testbed import Testbed
from common.errors import OUTAGES, Unavailable
from deploy.local.processes import ProcessFailed
from deploy.local.readiness import find_server_problem

_MAIN = "main"
_ROWS_BY_NAME = {row.name: row for row in ROWS}

_SERVER_ERRORS = (Unavailable, *OUTAGES, AMQPError, HTTPError)
# A row fails if its work is wrong, a process does not start, or a server is down.
FAILURES = (CheckFailed, ProcessFailed, *_SERVER_ERRORS)

_console = Console(stderr=True)


def main(arguments: Sequence[str]) -> int:
    """Runs the benchmarks. Returns exit status 0 unless a row has wrong data or misses a gate."""
    options = _parse(arguments)
    rows = choose_rows(options.rows)
    server_problem = find_server_problem()
    starts_servers = server_problem is not None and services.ROW in rows and not options.profile
    if server_problem and not starts_servers:
        _console.print(f"{server_problem}; start the servers with `make services`")
        return 1
    if not server_problem and services.ROW in rows and not options.profile:
        _console.print("skipped: services (they are running; stop them with `make services-stop`)")
        rows.remove(services.ROW)
    try:
        if options.profile:
            return _profile(options.profile)
        return _measure(rows)
    except (NotReady, profile.NoProfile) as error:
        _console.print(str(error), soft_wrap=True)
        return 1
    except _SERVER_ERRORS as error:
        _console.print(f"a server went down: {' '.join(str(error).split())}")
        return 1
    except KeyboardInterrupt:
        _console.print("interrupted")
        return 130
    finally:
        if starts_servers:
            services.run("stop")


def choose_rows(names: Sequence[str]) -> list[Row]:
    """Returns the named rows and groups, or all, in the order in which they must run."""
    if _MAIN in names:
        names = [*names, *MAIN_ROW_NAMES]
    return [row for row in ROWS if not names or row.name in names or row.group in names]


def _parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="python -m benchmarks",
        description="Measures each part of the system against its baseline on this machine.",
        epilog="Rows: " + "; ".join(f"{row.name} ({row.quantity})" for row in ROWS),
    )
    parser.add_argument(
        "rows",
        nargs="*",
        metavar="ROW",
        help=f"rows to measure (all); `everyday` is that group, and `{_MAIN}` stands for "
        + ", ".join(MAIN_ROW_NAMES),
    )
    parser.add_argument(
        "--profile",
        choices=sorted(profile.TARGETS),
        help="draw a flame graph of this row's work instead",
    )
    options = parser.parse_args(arguments)
    if unknown := set(options.rows) - {_MAIN, *_ROWS_BY_NAME, *(row.group for row in ROWS)}:
        choices = ", ".join([_MAIN, *_ROWS_BY_NAME])
        parser.error(f"no such row: {', '.join(sorted(unknown))} (rows: {choices})")
    return options


def _measure(rows: Sequence[Row]) -> int:
    """Measures the rows. Prints each result at once, and their table at the end."""
    table = report.table()
    all_passed = True
    # The `services` row runs first, because it starts the servers.
    ordered_rows = sorted(rows, key=lambda row: row is not services.ROW)
    with Testbed() as testbed, _progress() as progress:
        for _, group in groupby(ordered_rows, key=lambda row: row.group):
            for result in _measure_group(list(group), testbed, progress):
                all_passed &= result is not None and result.verdict is not Verdict.MISSES
                if result:
                    progress.console.print(report.describe(result), soft_wrap=True)
                    report.add(table, result)
    # Use a fixed width if the output is not a terminal.
    Console(width=None if sys.stdout.isatty() else 180).print(table)
    return 0 if all_passed else 1


def _measure_group(
    rows: Sequence[Row], testbed: Testbed, progress: Progress
) -> Iterator[Result | None]:
    """Yields each row's result. A row that fails yields None, and skips the rest of its group."""
    row = rows[0]
    try:
        if row is not services.ROW:
            testbed.set_up()
        with testbed.scope():
            for row in rows:
                yield _measure_row(row, testbed, progress)
    except FAILURES as error:
        progress.console.print(f"[red]{row.name}: no figure: {error}[/]")
        yield None


def _measure_row(row: Row, testbed: Testbed, progress: Progress) -> Result:
    task = progress.add_task(row.name, total=row.rounds)
    rounds = []
    comparison = row.prepare(testbed)
    for round_ in measure(comparison, row):
        rounds.append(round_)
        progress.update(task, advance=1, total=max(row.rounds, len(rounds)))
    if text := comparison.describe():
        progress.console.print(f"{row.name}: {text}")
    progress.remove_task(task)
    return Result(row=row, rounds=rounds)


def _profile(target: str) -> int:
    row = _ROWS_BY_NAME[profile.TARGETS[target]]
    with Testbed() as testbed:
        testbed.set_up()
        with testbed.scope():
            path = profile.record(target, row.prepare(testbed))
    _console.print(f"flame graph: {path}")
    return 0


def _progress() -> Progress:
    return Progress(
        TextColumn("{task.description:<28}"),
        BarColumn(),
        MofNCompleteColumn(),
        TimeElapsedColumn(),
        console=_console,
        refresh_per_second=2,  # redraw rarely, to leave the CPU to the measurement
    )

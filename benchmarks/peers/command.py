"""The command line of `make bench-peers`."""

import argparse
import sys
from collections.abc import Mapping, Sequence

from rich.console import Console
from rich.progress import track
from rich.table import Table

from benchmarks.command import FAILURES
from benchmarks.harness import find_median
from benchmarks.peers import home, ours, stream
from benchmarks.peers.sides import FANOUT, PAGE, TWEET
from benchmarks.report import format_number
from benchmarks.samples import NotReady, Sample
from benchmarks.testbed import Testbed
from deploy.local.readiness import find_server_problem

_PEERS = {"home": home.start, "stream": stream.start}
# For each quantity, the unit of its rate, and the unit of work whose CPU time is shown.
_UNITS = {
    PAGE: ("pages/s", "a page"),
    TWEET: ("tweets/s", "a tweet"),
    FANOUT: ("deliveries/s", "a delivery"),
}

Rounds = Sequence[Mapping[str, Sample]]  # each round maps a system's name to its sample

_console = Console(stderr=True)


def main(arguments: Sequence[str]) -> int:
    options = _parse(arguments)
    if problem := find_server_problem():
        _console.print(f"{problem}; start the servers with `make services`")
        return 1
    try:
        with Testbed() as testbed:
            testbed.set_up()
            measurements = _measure(testbed, options.peers, options.rounds)
    except (NotReady, TimeoutError, *FAILURES) as error:
        _console.print(" ".join(str(error).split()))
        return 1
    except KeyboardInterrupt:
        _console.print("interrupted")
        return 130
    Console(width=None if sys.stdout.isatty() else 110).print(_table(measurements))
    return 0


def _parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="python -m benchmarks.peers",
        formatter_class=argparse.RawDescriptionHelpFormatter,
        description="""\
Measures this system beside others, on the same servers and with the same data.

Peers:
  home     a home timeline as most people write it: DRF, Celery, one row per timeline entry
           (benchmarks/peers/home_timeline/)
  stream   Stream-Framework, as library calls without HTTP, broker and database
           (benchmarks/peers/stream_framework/)

Quantities:
  feed page   20 tweets for 100 signed-in readers
  tweet       a POST by an author whom nobody follows, until all that follows is done
  fan-out     a POST by an author with 10,000 followers, until the last timeline has it

CPU is that of all processes: web servers, workers, PostgreSQL, Redis and RabbitMQ, without the
load's. Each peer runs in a virtual environment of its own in var/peers/, which the first run makes.
Medians of the rounds; ratios are medians of the rounds' ratios.""",
    )
    parser.add_argument("peers", nargs="*", metavar="PEER", help="home, stream (both)")
    parser.add_argument("--rounds", type=int, default=5, help="(5)")
    options = parser.parse_args(arguments)
    if unknown := set(options.peers) - set(_PEERS):
        parser.error(f"no such peer: {', '.join(sorted(unknown))} (peers: {', '.join(_PEERS)})")
    options.peers = options.peers or list(_PEERS)
    return options


def _measure(testbed: Testbed, peers: Sequence[str], rounds: int) -> dict[str, Rounds]:
    """Measures all systems, and returns the rounds by quantity.

    The systems take turns going first. The first round is a warm-up, and is discarded.
    """
    with testbed.scope():
        sides = [ours.start(testbed), *(_PEERS[name](testbed) for name in peers)]
        measurements: dict[str, list[Mapping[str, Sample]]] = {quantity: [] for quantity in _UNITS}
        for number in track(range(rounds + 1), console=_console, description="rounds"):
            first = number % len(sides)
            for quantity, results in measurements.items():
                ordered_sides = [*sides[first:], *sides[:first]]
                samples = {
                    side.name: side.measures[quantity]()
                    for side in ordered_sides
                    if quantity in side.measures
                }
                if number:
                    results.append(samples)
    return dict(measurements)


def _table(measurements: Mapping[str, Rounds]) -> Table:
    table = Table(caption="Ratios: how many times as fast, and how many times less CPU, ours is.")
    for heading in ("", "side", "rate", "", "CPU µs", "", "rate x", "CPU x"):
        table.add_column(heading, justify="left" if heading in ("", "side") else "right")
    for quantity, rounds in measurements.items():
        unit, work = _UNITS[quantity]
        for name in sorted(rounds[0], key=lambda name: name != "ours"):
            pairs = [(samples["ours"], samples[name]) for samples in rounds]
            costs = [
                (our_sample.cost, side.cost)
                for our_sample, side in pairs
                if our_sample.cost and side.cost
            ]
            rate = format_number(find_median(side.figure for _, side in pairs))
            cpu = format_number(find_median(side.micros for _, side in costs))
            if name == "ours":
                table.add_row(quantity, name, rate, unit, cpu, work)
                continue
            speedup = find_median(our_sample.figure / side.figure for our_sample, side in pairs)
            cpu_ratio = find_median(side.micros / our_sample.micros for our_sample, side in costs)
            table.add_row(
                "", name, rate, unit, cpu, work, format_number(speedup), format_number(cpu_ratio)
            )
    return table

"""A known miss passes until it gets a tenth worse, and hides no other miss."""

from contextlib import nullcontext
from dataclasses import replace
from typing import Any

import pytest

from benchmarks import command, report
from benchmarks.growth import cases, comparing
from benchmarks.harness import Comparison, Criterion, Result, Round, Row, Verdict, measure
from benchmarks.rows import ROWS, growth
from benchmarks.samples import Cost, Sample

INBOX = Row(
    name="inbox",
    quantity="CPU for a remote post",
    unit="ms",
    criterion=Criterion.MAX_RATIO,
    gate=2.0,
    goal=None,
    known_miss=2.2,
    prepare=lambda testbed: Comparison(ours=lambda: Sample(1.0)),
    rounds=5,
)
FEED = replace(INBOX, name="feed", criterion=Criterion.MIN_RATIO, gate=0.6, known_miss=0.5)
GROWTH = replace(growth.ROW, known_misses_by_case={"GET /lists": 15, "GET /directory": 4})


def result_of(row: Row, ratio: float) -> Result:
    return Result(row=row, rounds=[Round(ours=Sample(ratio), baseline=Sample(1.0))])


def measure_growth(monkeypatch: pytest.MonkeyPatch, *ratios: tuple[str, float]) -> Result:
    growths = [comparing.Growth(ratio, name, 100, 100 * ratio, False) for name, ratio in ratios]
    monkeypatch.setattr(comparing, "compare", lambda user_count: sorted(growths, reverse=True))
    return Result(row=GROWTH, rounds=list(measure(GROWTH.prepare(NoServers()), GROWTH)))


class NoServers(nullcontext["NoServers"]):
    """A testbed for rows that need no server."""

    def __enter__(self) -> NoServers:
        return self

    def set_up(self) -> None:
        pass

    def scope(self) -> NoServers:
        return self


@pytest.mark.parametrize(
    ("row", "ratio", "verdict"),
    [
        (INBOX, 2.0, Verdict.HOLDS),
        (INBOX, 2.01, Verdict.KNOWN_MISS),
        (INBOX, 2.41, Verdict.KNOWN_MISS),
        (INBOX, 2.43, Verdict.MISSES),
        (FEED, 0.6, Verdict.HOLDS),
        (FEED, 0.46, Verdict.KNOWN_MISS),
        (FEED, 0.44, Verdict.MISSES),
    ],
)
def test_a_known_miss_may_get_a_tenth_worse(row: Row, ratio: float, verdict: Verdict) -> None:
    assert result_of(row, ratio).verdict is verdict


def test_on_a_busy_machine_a_known_miss_is_judged_by_cpu_time() -> None:
    ours = Sample(10.0, Cost(micros=200, other_cores=1))
    baseline = Sample(100.0, Cost(micros=100, other_cores=1))

    result = Result(row=FEED, rounds=[Round(ours=ours, baseline=baseline)])

    assert result.verdict is Verdict.KNOWN_MISS


@pytest.mark.parametrize(
    ("ratio", "ending", "cell"),
    [
        (1.9, "holds its gate of 2.00", "[green]yes[/]"),
        (2.3, "a known miss of its gate of 2.00 (recorded: 2.20)", "[yellow]known miss[/]"),
        (2.5, "MISSES its gate of 2.00 (over 10% worse than the recorded 2.20)", "[red]no[/]"),
    ],
)
def test_the_line_and_the_table_name_a_known_miss(ratio: float, ending: str, cell: str) -> None:
    result, table = result_of(INBOX, ratio), report.table()

    report.add(table, result)

    assert report.describe(result).endswith(f"; {ending}")
    assert list(table.columns[-1].cells) == [cell]


@pytest.mark.parametrize(("ratios", "round_count"), [([1.9, 2.3], 5), ([2.3, 2.5], 20)])
def test_a_known_miss_takes_more_rounds_only_while_it_may_fail(
    ratios: list[float], round_count: int
) -> None:
    samples = map(Sample, ratios * 20)
    comparison = Comparison(ours=lambda: next(samples), baseline=lambda: Sample(1.0))

    assert len(list(measure(comparison, INBOX))) == round_count


@pytest.mark.parametrize(
    ("ratios", "verdict"),
    [
        ([("GET /lists", 2), ("GET /feed", 3)], Verdict.HOLDS),
        ([("GET /lists", 16), ("GET /directory", 4.3), ("GET /feed", 3)], Verdict.KNOWN_MISS),
        ([("GET /lists", 15), ("GET /feed", 3.1)], Verdict.MISSES),
        ([("GET /lists", 15), ("GET /directory", 4.5)], Verdict.MISSES),
        ([("GET /lists", 15), ("GET /feed", 3.1), ("GET /feed", 1)], Verdict.MISSES),
    ],
    ids=["no miss", "known misses", "another route", "a worse route", "a repeated route"],
)
def test_growth_judges_each_route_by_its_own_mark(
    monkeypatch: pytest.MonkeyPatch, ratios: list[tuple[str, float]], verdict: Verdict
) -> None:
    assert measure_growth(monkeypatch, *ratios).verdict is verdict


def test_growth_prints_each_route_that_misses(monkeypatch: pytest.MonkeyPatch) -> None:
    ratios = {"GET /lists": 15.2, "GET /directory": 5, "GET /feed": 3.5, "GET /search": 2}

    text = report.describe(measure_growth(monkeypatch, *ratios.items()))

    assert text.splitlines() == [
        "growth: 15.2 times; MISSES its gate of 3",
        "  MISS: GET /feed: 3.5 times",
        "  MISS: GET /directory: 5 times (over 10% worse than the recorded 4)",
        "  known miss: GET /lists: 15.2 times (recorded: 15)",
    ]


@pytest.mark.parametrize(("ratio", "status"), [(1.9, 0), (2.3, 0), (2.5, 1)])
def test_the_command_fails_only_if_a_known_miss_gets_worse(
    monkeypatch: pytest.MonkeyPatch, ratio: float, status: int
) -> None:
    def prepare(testbed: Any) -> Comparison:
        return Comparison(ours=lambda: Sample(ratio), baseline=lambda: Sample(1.0))

    monkeypatch.setattr(command, "ROWS", [replace(INBOX, prepare=prepare)])
    monkeypatch.setattr(command, "Testbed", NoServers)
    monkeypatch.setattr(command, "find_server_problem", lambda: None)

    assert command.main(["inbox"]) == status


@pytest.mark.parametrize("row", ROWS, ids=lambda row: row.name)
def test_only_figures_beyond_the_gate_are_marked(row: Row) -> None:
    figures = filter(None, [row.known_miss, *row.known_misses_by_case.values()])

    assert not any(row.criterion.accepts(figure, row.gate) for figure in figures)


def test_the_marks_of_growth_name_its_cases() -> None:
    marked_names = {name.removesuffix(" (cold)") for name in growth.ROW.known_misses_by_case}

    assert marked_names <= set(map(str, cases.list_all()))


def test_the_site_that_federates_does_not_inherit_the_marks() -> None:
    assert growth.REMOTE_ROW.known_misses_by_case == {}

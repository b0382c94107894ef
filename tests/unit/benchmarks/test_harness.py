from typing import Any

import pytest

from benchmarks import report
from benchmarks.harness import Comparison, Criterion, Result, Round, Row, Verdict, measure
from benchmarks.samples import CheckFailed, Cost, Sample


def row(sense: Criterion, *, gate: float | None = 0.5, rounds: int = 2) -> Row:
    return Row(
        name="fanout",
        quantity="fan-out",
        baseline="LPUSH",
        unit="deliveries/s",
        criterion=sense,
        gate=gate,
        goal=0.7,
        prepare=lambda testbed: Comparison(ours=lambda: Sample(1.0)),
        rounds=rounds,
    )


def result(sense: Criterion, *rounds: tuple[float, float | None], **others: Any) -> Result:
    """Each round is a pair of ours and the limit."""
    return Result(
        row=row(sense, **others),
        rounds=[
            Round(ours=Sample(o), baseline=None if x is None else Sample(x)) for o, x in rounds
        ],
    )


def costed(ours: float, limit: float, *, other_cores: float) -> Result:
    """Equal rates that took these microseconds."""
    one, other = (Sample(100.0, Cost(micros=n, other_cores=other_cores)) for n in (ours, limit))
    return Result(row=row(Criterion.MIN_RATIO), rounds=[Round(ours=one, baseline=other)])


def test_the_ratio_is_the_median_of_the_rounds_ratios():
    measured = result(Criterion.MIN_RATIO, (60, 100), (10, 100), (300, 400), (70, 100), (99, 100))

    assert measured.figure == 0.7
    assert (min(measured.figures), max(measured.figures)) == (0.1, 0.99)


@pytest.mark.parametrize(
    ("sense", "gate", "good", "bad"),
    [
        (Criterion.MIN_RATIO, 0.5, (50, 100), (49, 100)),
        (Criterion.MAX_RATIO, 1.45, (145, 100), (146, 100)),
        (Criterion.MAX_OVERHEAD, 3, (7, 4), (8, 4)),
        (Criterion.MAX_VALUE, 44, (44, None), (45, None)),
    ],
)
def test_a_figure_must_reach_the_gate(sense, gate, good, bad):
    assert result(sense, good, gate=gate).verdict is Verdict.HOLDS
    assert result(sense, bad, gate=gate).verdict is Verdict.MISSES
    assert result(sense, bad, gate=None).verdict is None


def test_a_latency_is_the_lower_quartile_of_the_rounds():
    added = result(Criterion.MAX_OVERHEAD, (7, 4), (6, 9), (90, 3), (8, 4), (7, 50))

    assert (added.ours, added.baseline, added.figure) == (7, 4, 3)
    assert result(Criterion.MAX_VALUE, (40, None), (60, None), (50, None)).figure == 45


@pytest.mark.parametrize(
    ("other_cores", "verdict", "shown"),
    [(1.0, Verdict.MISSES, ["1.00", "0.40*"]), (0.1, Verdict.HOLDS, ["1.00*", "0.40"])],
)
def test_only_on_a_busy_machine_cpu_times_are_compared(other_cores, verdict, shown):
    measured, table = costed(200, 80, other_cores=other_cores), report.table()

    report.add(table, measured)

    assert measured.verdict is verdict
    cells = [next(iter(column.cells)) for column in table.columns]
    assert [cells[4], cells[8]] == shown


def test_ours_and_the_limit_take_turns_after_a_round_that_does_not_count():
    turns = []

    def turn(name: str) -> Sample:
        turns.append(name)
        return Sample(len(turns))

    comparison = Comparison(ours=lambda: turn("ours"), baseline=lambda: turn("limit"))

    rounds = list(measure(comparison, row(Criterion.MIN_RATIO)))

    assert turns == ["ours", "limit", "ours", "limit", "limit", "ours"]
    assert [one.ours.figure for one in rounds] == [3, 6]


def test_a_failed_check_ends_the_measurement():
    def check():
        raise CheckFailed("a delivery is missing")

    with pytest.raises(CheckFailed):
        list(measure(Comparison(ours=lambda: Sample(1.0), check=check), row(Criterion.MAX_VALUE)))


@pytest.mark.parametrize(
    ("count", "interval"), [(3, (1, 3)), (7, (1, 7)), (9, (2, 8)), (20, (6, 15))]
)
def test_the_interval_of_a_median_narrows_with_the_rounds(count, interval):
    rounds = [(number, 1) for number in range(1, count + 1)]

    assert result(Criterion.MAX_RATIO, *rounds).interval == interval


def test_the_interval_of_an_added_time_contains_its_figure():
    """The limit was quick in other rounds than ours, so no round has the figure's difference."""
    measured = result(
        Criterion.MAX_OVERHEAD, (10, 6), (10, 6), (11, 7), (11, 7), (12, 8), (12, 5), (12, 5)
    )

    assert (measured.figure, measured.interval) == (5, (3, 7))


@pytest.mark.parametrize(
    ("figures", "taken"),
    [([0.6, 0.7] * 20, 5), ([0.4, *[0.6] * 39], 8), ([0.4, 0.6] * 20, 20)],
)
def test_a_row_takes_more_rounds_while_its_gate_is_in_doubt(figures, taken):
    samples = map(Sample, [0.5, *figures])
    comparison = Comparison(ours=lambda: next(samples), baseline=lambda: Sample(1.0))

    assert len(list(measure(comparison, row(Criterion.MIN_RATIO, rounds=5)))) == taken


@pytest.mark.parametrize(
    ("ours", "verdict"),
    [(60, "0.60 against a baseline of 100; holds"), (40, "0.40 against a baseline of 100; MISSES")],
)
def test_a_row_is_reported_in_one_line(ours: int, verdict: str):
    line = report.describe(result(Criterion.MIN_RATIO, (ours, 100)))

    assert line == f"fanout: {ours} deliveries/s, {verdict} its gate of 0.50"

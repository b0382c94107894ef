"""A known miss passes until it gets a tenth worse, and hides no other miss."""

from contextlib import nullcontext
from dataclasses import replace

import pytest

from benchmarks import command, report
from benchmarks.growth import cases, comparing
from benchmarks.harness import Result, Row, Verdict, measure
from benchmarks.rows import growth

GROWTH = replace(growth.ROW, known_misses_by_case={"GET /lists": 15, "GET /directory": 4})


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


@pytest.mark.parametrize(
    ("row", "ratio", "status"),
    [(GROWTH, 2, 0), (GROWTH, 16.4, 0), (GROWTH, 16.6, 1), (replace(GROWTH, gate=None), 16.6, 0)],
    ids=["no miss", "a known miss", "a worse miss", "no gate"],
)
def test_the_command_fails_only_if_a_known_miss_gets_worse(
    monkeypatch: pytest.MonkeyPatch, row: Row, ratio: float, status: int
) -> None:
    growths = [comparing.Growth(ratio, "GET /lists", 100, 100 * ratio, False)]
    monkeypatch.setattr(comparing, "compare", lambda user_count: growths)
    monkeypatch.setattr(command, "ROWS", [row])
    monkeypatch.setattr(command, "Testbed", NoServers)
    monkeypatch.setattr(command, "find_server_problem", lambda: None)

    assert command.main(["growth"]) == status


def test_only_figures_beyond_the_gate_are_marked() -> None:
    assert min(growth.ROW.known_misses_by_case.values()) > comparing.GATE


def test_the_marks_of_growth_name_its_cases() -> None:
    marked_names = {name.removesuffix(" (cold)") for name in growth.ROW.known_misses_by_case}

    assert marked_names <= set(map(str, cases.list_all()))

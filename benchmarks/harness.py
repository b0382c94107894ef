"""Measures a row: our code and the baseline alternate, and each round yields their ratio.

A row is one benchmark, and its figure is its measured result. Every row fails the run if its data
is wrong. A few rows have a gate, and also fail it with a worse figure. A goal is only reported.

A row that measures several cases records the figure of each case that is known to miss the gate.
Such a case fails the run only if it gets more than a tenth worse.

Other load on a machine slows our code and the baseline equally, so the ratio of two consecutive
measurements is meaningful even if neither measurement is. There are many short rounds, because that
load varies.

If other processes keep a core busy, throughput also depends on how well each side uses two cores.
CPU time hardly depends on that, so on a busy machine the ratio of CPU times is compared with the
gate and the goal. For a latency, the lower quartile of the rounds is used, because other processes
can only increase a latency.

A row runs extra rounds as long as its gate lies within its confidence interval.
"""

import math
import statistics
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum, IntEnum, auto
from itertools import accumulate

from benchmarks.samples import Measure, Sample
from benchmarks.testbed import Testbed

BUSY_CORES_THRESHOLD = 0.25  # a machine is busy if other processes use more cores than this
MAX_ROUNDS_FACTOR = 4  # an inconclusive row runs up to this many times its usual rounds
KNOWN_MISS_TOLERANCE = 0.1  # a known miss may be worse than its recorded figure by this share
_TAIL_PROBABILITY = 0.05  # the chance that the true figure is beyond one end of its interval


class Criterion(Enum):
    """The figure that is compared with gate and goal, and the direction that is better."""

    MIN_RATIO = "ours / baseline, at least"
    MAX_RATIO = "ours / baseline, at most"
    MAX_OVERHEAD = "ours - baseline, at most"
    MAX_VALUE = "ours, at most"

    def accepts(self, figure: float, threshold: float) -> bool:
        return figure >= threshold if self is Criterion.MIN_RATIO else figure <= threshold

    def add_tolerance(self, known_miss: float) -> float:
        """Returns the worst figure that still counts as this known miss."""
        sign = -1 if self is Criterion.MIN_RATIO else 1
        return known_miss * (1 + sign * KNOWN_MISS_TOLERANCE)


class Verdict(IntEnum):
    """How a figure compares with its gate, from best to worst."""

    HOLDS = auto()
    KNOWN_MISS = auto()
    MISSES = auto()  # only this verdict fails the run


@dataclass(frozen=True, kw_only=True)
class Comparison:
    """A prepared benchmark. `ours` and `baseline` each run one round and return a sample."""

    ours: Measure
    baseline: Measure | None = None  # None if the row has no baseline
    check: Callable[[], None] = lambda: None  # runs after the last round; raises CheckFailed
    pid: int | None = None  # the process to profile
    describe: Callable[[], str] = lambda: ""  # a line to print after the last round


@dataclass(frozen=True, kw_only=True)
class Row:
    """The definition of one benchmark, which is a row of the table that `make bench` prints."""

    name: str  # for `make bench ONLY=…`
    quantity: str
    baseline: str = ""  # describes the baseline
    unit: str  # the same for our code and the baseline
    criterion: Criterion
    gate: float | None = None  # a worse figure fails the run
    goal: float | None
    # The recorded figure of each case that is known to miss the gate, by the case's name.
    known_misses_by_case: Mapping[str, float] = field(default_factory=dict)
    prepare: Callable[[Testbed], Comparison]  # runs in a scope of the testbed
    rounds: int = 7
    warm_up: bool = True  # whether to run an extra first round, whose result is discarded

    @property
    def group(self) -> str:
        """The name up to its first dot. The rows of a group share one scope of the testbed."""
        return self.name.partition(".")[0]


@dataclass(frozen=True, kw_only=True)
class Round:
    ours: Sample
    baseline: Sample | None = None


@dataclass(frozen=True, kw_only=True)
class Miss:
    """A figure that is worse than its row's gate."""

    case: str  # empty if the row has no cases
    figure: float
    known_miss: float | None
    verdict: Verdict


@dataclass(frozen=True, kw_only=True)
class Result:
    row: Row
    rounds: Sequence[Round]

    @property
    def ours(self) -> float:
        return self._typical(round_.ours.figure for round_ in self.rounds)

    @property
    def baseline(self) -> float | None:
        baselines = [round_.baseline.figure for round_ in self.rounds if round_.baseline]
        return self._typical(baselines) if baselines else None

    def _typical(self, figures: Iterable[float]) -> float:
        values = list(figures)
        if self._is_latency and len(values) > 1:
            return statistics.quantiles(values, n=4, method="inclusive")[0]
        return statistics.median(values)

    @property
    def _is_latency(self) -> bool:
        return self.row.criterion in (Criterion.MAX_OVERHEAD, Criterion.MAX_VALUE)

    @property
    def figures(self) -> list[float]:
        """The figures of the rounds."""
        return [_figure(self.row.criterion, round_) for round_ in self.rounds]

    @property
    def figure(self) -> float:
        """The figure that is compared with gate and goal, unless `is_by_cpu`."""
        if self.row.criterion is Criterion.MAX_VALUE:
            return self.ours
        if self.row.criterion is Criterion.MAX_OVERHEAD:
            return self.ours - (self.baseline or 0)
        return statistics.median(self.figures)

    @property
    def cpu(self) -> float | None:
        """The median CPU microseconds that our code takes per unit of work."""
        return find_median(round_.ours.cost.micros for round_ in self.rounds if round_.ours.cost)

    @property
    def baseline_cpu(self) -> float | None:
        return find_median(
            round_.baseline.cost.micros
            for round_ in self.rounds
            if round_.baseline and round_.baseline.cost
        )

    @property
    def cpu_ratio(self) -> float | None:
        """The baseline's CPU time divided by ours. 0.5 means that our code takes twice as much."""
        return find_median(self._cpu_ratios)

    @property
    def _cpu_ratios(self) -> list[float]:
        return [
            round_.baseline.cost.micros / round_.ours.cost.micros
            for round_ in self.rounds
            if round_.ours.cost and round_.baseline and round_.baseline.cost
        ]

    @property
    def other_cores(self) -> float | None:
        """The number of cores that unrelated processes kept busy."""
        samples = [sample for round_ in self.rounds for sample in (round_.ours, round_.baseline)]
        return find_median(sample.cost.other_cores for sample in samples if sample and sample.cost)

    @property
    def is_by_cpu(self) -> bool:
        """Whether the ratio of CPU times is compared with gate and goal."""
        is_busy = (self.other_cores or 0) > BUSY_CORES_THRESHOLD
        return self.row.criterion is Criterion.MIN_RATIO and self.cpu_ratio is not None and is_busy

    @property
    def interval(self) -> tuple[float, float]:
        """The 90% confidence interval of the figure. With few rounds, it is their full range."""
        if not self._is_latency:
            return _find_interval(self._cpu_ratios if self.is_by_cpu else self.figures, 0.5)
        low, high = _find_interval((round_.ours.figure for round_ in self.rounds), 0.25)
        baselines = [round_.baseline.figure for round_ in self.rounds if round_.baseline]
        if self.row.criterion is Criterion.MAX_VALUE or not baselines:
            return low, high
        # The figure is a difference of two quartiles, and either of them may be off.
        baseline_low, baseline_high = _find_interval(baselines, 0.25)
        return low - baseline_high, high - baseline_low

    @property
    def is_inconclusive(self) -> bool:
        low, high = self.interval
        return self.row.gate is not None and low < self.row.gate < high

    @property
    def _compared_figure(self) -> float:
        return self.cpu_ratio if self.is_by_cpu and self.cpu_ratio is not None else self.figure

    @property
    def misses(self) -> list[Miss]:
        """The cases that miss the gate, or the row's own miss if it has no cases."""
        row = self.row
        figures = self._figures_by_case or {"": self._compared_figure}
        return [
            _judge_miss(row.criterion, case, figure, row.known_misses_by_case.get(case))
            for case, figure in figures.items()
            if row.gate is not None and not row.criterion.accepts(figure, row.gate)
        ]

    @property
    def _figures_by_case(self) -> dict[str, float]:
        return {
            case: self._typical(round_.ours.cases[case] for round_ in self.rounds)
            for case in self.rounds[0].ours.cases
        }

    @property
    def verdict(self) -> Verdict | None:
        """The verdict on the worst case, or None if the row has no gate."""
        if self.row.gate is None:
            return None
        return max((miss.verdict for miss in self.misses), default=Verdict.HOLDS)


def _judge_miss(criterion: Criterion, case: str, figure: float, known_miss: float | None) -> Miss:
    is_known = known_miss is not None and criterion.accepts(
        figure, criterion.add_tolerance(known_miss)
    )
    verdict = Verdict.KNOWN_MISS if is_known else Verdict.MISSES
    return Miss(case=case, figure=figure, known_miss=known_miss, verdict=verdict)


def measure(comparison: Comparison, row: Row) -> Iterator[Round]:
    """Yields the rounds after the warm-up. Our code and the baseline take turns in going first."""
    if row.warm_up:
        _measure_round(comparison, ours_first=True)
    rounds: list[Round] = []
    for number in range(MAX_ROUNDS_FACTOR * row.rounds):
        if number >= row.rounds and not Result(row=row, rounds=rounds).is_inconclusive:
            break
        rounds.append(_measure_round(comparison, ours_first=number % 2 == 0))
        yield rounds[-1]
    comparison.check()


def _measure_round(comparison: Comparison, *, ours_first: bool) -> Round:
    if comparison.baseline is None:
        return Round(ours=comparison.ours())
    if ours_first:
        ours = comparison.ours()
        return Round(ours=ours, baseline=comparison.baseline())
    baseline = comparison.baseline()
    return Round(ours=comparison.ours(), baseline=baseline)


def _figure(criterion: Criterion, round_: Round) -> float:
    if criterion is Criterion.MAX_VALUE:
        return round_.ours.figure
    assert round_.baseline is not None
    ours, baseline = round_.ours.figure, round_.baseline.figure
    return ours - baseline if criterion is Criterion.MAX_OVERHEAD else ours / baseline


def _find_interval(figures: Iterable[float], share: float) -> tuple[float, float]:
    """Returns the confidence interval of the quantile given by `share`."""
    sorted_figures = sorted(figures)
    count = len(sorted_figures)
    return sorted_figures[_count_beyond(count, share)], sorted_figures[
        -1 - _count_beyond(count, 1 - share)
    ]


def _count_beyond(rounds: int, share: float) -> int:
    """Returns how many of the lowest rounds lie outside the interval of this quantile."""
    chances = (math.comb(rounds, n) * share**n * (1 - share) ** (rounds - n) for n in range(rounds))
    return max(sum(total <= _TAIL_PROBABILITY for total in accumulate(chances)) - 1, 0)


def find_median(values: Iterable[float]) -> float | None:
    numbers = list(values)
    return statistics.median(numbers) if numbers else None

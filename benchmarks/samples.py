"""The outcome of a measurement: a sample, or the reason why there is none."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from deploy.local import conditions

_DEADLINE_SECONDS = 60.0


class CheckFailed(Exception):
    """The measured work was wrong or incomplete, so there is no figure."""


class NotReady(Exception):
    """The benchmark cannot run. The message gives the problem and the remedy in one line."""


@dataclass(frozen=True, kw_only=True)
class Cost:
    """The CPU time that a measurement used."""

    micros: float  # per unit of work, summed over all processes that do it
    other_cores: float  # cores that all other processes kept busy meanwhile


@dataclass(frozen=True)
class Sample:
    """One round's measurement of either our code or the baseline."""

    figure: float  # in the row's unit
    cost: Cost | None = None
    # The figure of each case, by name, if `figure` is the worst of several cases.
    cases: Mapping[str, float] = field(default_factory=dict)


Measure = Callable[[], Sample]


def wait_until(is_done: Callable[[], object], *, problem: str, poll_seconds: float = 0.002) -> None:
    """Polls until `is_done` is true. After a minute, raises `CheckFailed` with `problem`."""
    try:
        conditions.wait_until(is_done, _DEADLINE_SECONDS, poll_seconds=poll_seconds)
    except TimeoutError:
        raise CheckFailed(f"{problem} within {_DEADLINE_SECONDS:.0f} s") from None

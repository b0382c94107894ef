"""Drift: a counter whose value differs from the number of rows that it counts."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from django.db.models import Model


@dataclass(frozen=True, slots=True, order=True)
class Drift:
    owner: str  # "user" or "tweet"
    id: int
    counter: str
    stored: int
    counted: int


def find_drift(
    owner: str, rows: Iterable[Model], actual_counts: Mapping[str, Mapping[int, int]]
) -> list[Drift]:
    """Returns the counters whose stored value is wrong.

    `actual_counts` maps each counter's name to `{owner id: number of rows}`.
    """
    counters = [
        Drift(owner, row.pk, counter, getattr(row, counter), counts.get(row.pk, 0))
        for row in rows
        for counter, counts in actual_counts.items()
    ]
    return [drift for drift in counters if drift.stored != drift.counted]

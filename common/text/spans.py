"""Spans of a text: pairs of a start and an end."""

from collections.abc import Iterable, Iterator

Span = tuple[int, int]


def drop_starting_in(spans: Iterable[Span], exclusions: Iterable[Span]) -> Iterator[Span]:
    """Yields the spans that start outside all `exclusions`.

    Both arguments must be sorted by start and by end.
    """
    remaining_exclusions = iter(exclusions)
    exclusion = next(remaining_exclusions, None)
    for span in spans:
        while exclusion and exclusion[1] <= span[0]:
            exclusion = next(remaining_exclusions, None)
        if not exclusion or span[0] < exclusion[0]:
            yield span

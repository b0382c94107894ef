"""Fills a page from a list in which some rows are hidden from the viewer.

A list needs only one query, which returns its rows after a key. `read_upwards` uses the same query
to page upwards, towards greater keys, so that direction does not need a second statement or index.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from itertools import takewhile
from typing import Protocol, TypedDict, Unpack

from common.http.pagination import Page, read_cursor
from common.ids import MAX_ID


class Keyed(Protocol):
    @property
    def key(self) -> int:
        """The value by which the list is sorted and paged."""


# `find(key, limit)` returns a list's rows after the key, or its first rows if the key is None.
type FindRows[Row: Keyed] = Callable[[int | None, int], Sequence[Row]]

# A page that is still short after this many queries is returned as it is, with a cursor.
MAX_QUERIES = 8
# The minimum number of rows per query of `read_upwards`. Most clients have missed fewer rows than
# this, so one query is enough for them.
_MIN_STEP_ROWS = 100


class LowerBoundsQuery(TypedDict, total=False):
    """The arguments of `common.http.pagination.LowerBounds`."""

    since: str | None
    after: str | None


class BoundsQuery(LowerBoundsQuery, total=False):
    cursor: str | None


@dataclass(frozen=True, slots=True)
class Bounds:
    """The range of keys from which a page is read. Both bounds are exclusive."""

    cursor: int | None = None
    lowest: int | None = None  # only for a list with descending keys
    is_upwards: bool = False  # read the rows just above `lowest`, not those below `cursor`

    @classmethod
    def read(cls, **query: Unpack[BoundsQuery]) -> Bounds:
        lower_keys = [
            int(key) for key in (query.get("since"), query.get("after")) if key is not None
        ]
        return cls(
            read_cursor(query.get("cursor")),
            max(lower_keys, default=None),
            query.get("after") is not None,
        )

    @property
    def start(self) -> int | None:
        """The key after which reading begins."""
        return self.lowest if self.is_upwards else self.cursor

    def apply[Row: Keyed](self, find: FindRows[Row]) -> FindRows[Row]:
        """Wraps `find` so that it returns the rows within the bounds, in reading order."""
        if self.is_upwards:
            return lambda key, limit: read_upwards(find, key or 0, self.cursor or MAX_ID, limit)
        if lowest := self.lowest:
            return lambda key, limit: _above(find(key, limit), lowest)
        return find

    def make_page[Item](
        self, keyed_items: Sequence[tuple[int, Item]], stopped_at: int | None
    ) -> Page[Item]:
        """Builds a page from keys and items in reading order.

        `stopped_at` is the last key that was read, or None if the list has no more rows.
        """
        keys, items = [key for key, _ in keyed_items], [item for _, item in keyed_items]
        if self.is_upwards:
            return Page(items[::-1], min(keys, default=None), stopped_at or max(keys, default=None))
        return Page(items, stopped_at, keys[0] if keys and self.lowest is not None else None)


def fill_page[Row: Keyed, Item](
    find: FindRows[Row],
    to_items: Callable[[Sequence[Row]], Iterable[Item | None]],
    *,
    bounds: Bounds,
    limit: int,
    max_rows: int,
) -> Page[Item]:
    """Reads until the page is full, with at most `max_rows` rows per query.

    `to_items` yields an item for each row, or None to leave the row out. It is iterated only as far
    as the page needs. If it ends early, so does the page.
    """
    find = bounds.apply(find)
    keyed_items: list[tuple[int, Item]] = []
    last_key, row_limit = bounds.start, limit + 1
    for round in range(MAX_QUERIES):
        rows = find(last_key, row_limit)
        items = iter(to_items(rows))
        for row in rows:
            if len(keyed_items) == limit:
                return bounds.make_page(keyed_items, last_key)
            try:
                item = next(items)
            except StopIteration:
                return bounds.make_page(keyed_items, last_key)
            last_key = row.key
            if item is not None:
                keyed_items.append((last_key, item))
        if len(rows) < row_limit:
            return bounds.make_page(keyed_items, None)
        # A full page needs to know only whether there is more.
        missing_count = limit - len(keyed_items)
        row_limit = min((missing_count + 1) * 2 * 4**round, max_rows) if missing_count else 1
    return bounds.make_page(keyed_items, last_key)


def read_upwards[Row: Keyed](
    find: FindRows[Row], lowest: int, highest: int, limit: int
) -> list[Row]:
    """Returns the first rows between two keys in ascending order, using a descending query.

    One query is enough if it returns all rows above `lowest`. Otherwise the second query starts at
    a key that is estimated from the density of the rows, and each later query halves the range. So
    the number of queries grows with the logarithm of the number of rows between the keys, and is
    under 70.
    """
    size = max(2 * limit, _MIN_STEP_ROWS)
    ascending_rows: list[Row] = []
    start = ceiling = highest
    while len(ascending_rows) < limit:
        rows = _above(find(start, size), lowest)
        guess = MAX_ID
        if len(rows) == size:  # there may be more below them
            # Keep these rows in the search range. Otherwise the range might hold less than a page,
            # and the binary search would continue through keys that have no rows.
            ceiling = rows[0].key
            if start == highest:
                guess = (rows[0].key - rows[-1].key) * 3 // 4
        else:
            ascending_rows += reversed(rows)
            lowest = start - 1
            if start >= highest:
                break
            if start >= ceiling:  # the rows at the ceiling were deleted meanwhile
                ceiling = highest
        width = ceiling - lowest
        start = lowest + max(min(guess, width // 2), min(width, size))
    return ascending_rows[:limit]


def _above[Row: Keyed](rows: Sequence[Row], lowest: int) -> list[Row]:
    return list(takewhile(lambda row: row.key > lowest, rows))

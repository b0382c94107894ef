"""Pages that are filled from a list, downwards and upwards."""

from collections.abc import Sequence
from typing import NamedTuple

import pytest
from hypothesis import given
from hypothesis import strategies as st

from common.http.filtered_pages import Bounds, fill_page, read_upwards
from common.http.pagination import Page
from common.ids import MAX_ID


class Row(NamedTuple):
    key: int


class Table:
    """It can only be read downwards, and counts its queries."""

    def __init__(self, keys: Sequence[int]) -> None:
        self.keys, self.queries = sorted(set(keys), reverse=True), 0

    def find(self, key: int | None, limit: int) -> list[Row]:
        self.queries += 1
        return [Row(one) for one in self.keys if one < (key or MAX_ID)][:limit]

    def page(self, bounds: Bounds, limit: int) -> Page[int]:
        """Every third key is hidden."""
        return fill_page(
            self.find,
            lambda rows: [row.key if row.key % 3 else None for row in rows],
            bounds=bounds,
            limit=limit,
            max_rows=50,
        )


# Bursts of any density, anywhere among the ids.
BURSTS = st.lists(
    st.tuples(st.integers(1, 2**62), st.sampled_from([1, 7, 2**30]), st.integers(1, 300)),
    max_size=5,
).map(lambda bursts: [first + step * n for first, step, count in bursts for n in range(count)])


@given(BURSTS, st.integers(0, 2**62), st.integers(1, 120))
def test_reading_upwards_finds_the_rows_next_to_the_key(
    keys: list[int], lowest: int, limit: int
) -> None:
    table = Table(keys)

    rows = read_upwards(table.find, lowest, MAX_ID, limit)

    assert [row.key for row in rows] == sorted(key for key in table.keys if key > lowest)[:limit]
    assert table.queries < 70


@pytest.mark.parametrize(("behind", "queries"), [(30, 1), (50_000, 2)])
def test_an_even_list_takes_few_queries(behind: int, queries: int) -> None:
    table = Table(range(1000, 1000 * 60_000, 1000))

    read_upwards(table.find, table.keys[behind], MAX_ID, 20)

    assert table.queries == queries


@pytest.mark.parametrize("count", [100, 101, 119, 120, 205, 1000])
def test_the_gap_below_the_oldest_row_takes_few_queries(count: int) -> None:
    table = Table([2**59 + number * 2**48 for number in range(count)])

    rows = read_upwards(table.find, 0, MAX_ID, 20)

    assert [row.key for row in rows] == sorted(table.keys)[:20]
    assert table.queries < 12


def test_reading_upwards_goes_past_rows_that_are_deleted_meanwhile() -> None:
    table = Table(range(1000, 1200))

    def find_and_delete(key: int | None, limit: int) -> list[Row]:
        rows = table.find(key, limit)
        table.keys = [1199, 1000]
        return rows

    assert read_upwards(find_and_delete, 0, MAX_ID, 20) == [Row(1000), Row(1199)]


@given(BURSTS, st.integers(20, 40))
def test_both_ways_show_each_visible_row_once(keys: list[int], limit: int) -> None:
    table = Table(keys)
    downwards, page = [], table.page(Bounds(), limit)
    while downwards.extend(page.items) or page.next:
        page = table.page(Bounds(page.next), limit)
    upwards, page = [], Page([], None, 0)
    while page.previous is not None:
        page = table.page(Bounds(lowest=page.previous, is_upwards=True), limit)
        upwards[:0] = page.items

    assert downwards == upwards == [key for key in table.keys if key % 3]


def test_a_page_stays_between_its_bounds() -> None:
    table = Table(range(1, 20))

    assert table.page(Bounds(11, 4), 3) == Page([10, 8, 7], 7, 10)
    assert table.page(Bounds(7, 4), 3) == Page([5], None, 5)
    assert table.page(Bounds(11, 4, is_upwards=True), 3) == Page([8, 7, 5], 5, 8)

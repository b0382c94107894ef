"""Building lists while entries arrive and other builders are at work."""

import pytest

from feed.repair import rebuilding
from feed.storage import reads, writes
from feed.storage.reads import Timeline
from feed.storage.redis_lists import SLACK
from tests.support.features.redis_lists import insert, push, put, raw

pytestmark = pytest.mark.embedded

ALICE, BOB, CAROL = 101, 102, 103


def begin(user_id: int) -> bytes:
    marker = rebuilding.start_building(user_id)
    assert marker is not None
    return marker


@pytest.mark.core
def test_entries_that_arrive_during_a_build_are_kept():
    marker = begin(BOB)
    push(30, ALICE, [BOB])
    rebuilding.finish_building(BOB, marker, [20, 10], is_complete=True)
    assert raw(BOB) == [30, 20, 10, 0]


@pytest.mark.parametrize("last", [0, 10])
def test_an_existing_list_is_not_built(last: int):
    put(BOB, 30, last)
    rebuilding.finish_building(BOB, begin(BOB), [20], is_complete=True)
    assert raw(BOB) == [30, last]


def test_two_concurrent_builds_make_one_list():
    first, second = begin(BOB), begin(BOB)
    rebuilding.finish_building(BOB, second, [20, 10], is_complete=True)
    rebuilding.finish_building(BOB, first, [20], is_complete=True)
    assert raw(BOB) == [20, 10, 0]


def test_an_older_build_does_not_finish_a_newer_one():
    older = begin(BOB)
    writes.drop_timeline(BOB)
    newer = begin(BOB)
    rebuilding.finish_building(BOB, older, [20], is_complete=True)
    assert reads.read(BOB) is None
    rebuilding.finish_building(BOB, newer, [30], is_complete=True)
    assert raw(BOB) == [30, 0]


def test_the_next_builder_finishes_after_one_that_died():
    begin(BOB)
    push(30, ALICE, [BOB])
    rebuilding.finish_building(BOB, begin(BOB), [20], is_complete=True)
    assert raw(BOB) == [30, 20, 0]


@pytest.mark.parametrize("add", [push, insert])
def test_a_list_that_grows_too_long_during_a_build_is_dropped(add):
    put(BOB, *range(800 + SLACK, 0, -1), -7)
    add(2000, ALICE, [BOB])
    assert not reads.materialised([BOB])


def test_a_list_that_is_not_complete_has_no_sentinel():
    rebuilding.finish_building(BOB, begin(BOB), list(range(800, 0, -1)), is_complete=False)
    assert reads.read(BOB) == Timeline(list(range(800, 0, -1)), is_complete=False)


def test_a_built_list_can_be_empty():
    rebuilding.finish_building(BOB, begin(BOB), [], is_complete=True)
    assert raw(BOB) == [0]
    assert reads.materialised([ALICE, BOB]) == [BOB]

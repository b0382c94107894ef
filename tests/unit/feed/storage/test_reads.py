"""Reading lists."""

import pytest

from common.redis.client import redis_client
from feed import pages
from feed.storage import keys, reads
from feed.storage.reads import Timeline
from tests.support.features.redis_lists import put

pytestmark = pytest.mark.embedded

ALICE, BOB, CAROL = 101, 102, 103


class TestReading:
    @pytest.mark.parametrize(
        ("stored", "entries", "is_complete"),
        [
            ([0], [], True),
            ([50, 40], [50, 40], False),
            ([40, 50, 9, 40, 10, 0], [50, 40, 10, 9], True),
            (["tweet-3", 10, "tweet-2", 20, "007"], ["tweet-3", 20, "tweet-2", 10, "007"], False),
            (range(900, -1, -1), [*range(900, 100, -1)], False),
        ],
        ids=["empty", "no sentinel", "sorted, each once", "others stay in place", "800 at most"],
    )
    def test_it_returns_the_entries(self, stored, entries, is_complete):
        put(BOB, *stored)
        assert reads.read(BOB) == Timeline(entries, is_complete)

    def test_a_list_being_built_is_not_materialised(self):
        put(BOB, 50, -7)
        assert reads.read(BOB) is None
        assert reads.peek(BOB) is None
        assert pages.find_skeleton(BOB, limit=10) is None

    def test_a_list_with_many_duplicates_is_built_again(self):
        put(BOB, *range(2000, 1800, -1), *range(2000, 1800, -1), *range(1800, 1400, -1))
        assert pages.find_skeleton(BOB, offset=750, limit=10) is None
        assert not reads.materialised([BOB])

    def test_a_page_sorts_the_list_before_it_cuts_it(self, settings):
        settings.FEED_SHOWN = 10
        put(BOB, *range(20, 11, -1), 10, 11, 9)
        page = pages.find_skeleton(BOB, before_id=14, limit=5)
        assert page
        assert page.entries == [13, 12, 11]
        put(CAROL, *range(20, 11, -1), 10, 11, 9)
        page = pages.find_skeleton(CAROL, offset=7, limit=5)
        assert page
        assert page.entries == [13, 12, 11]

    def test_reading_makes_the_list_expire_a_month_later(self):
        put(BOB, 5, 0)
        pages.read_skeleton(BOB, limit=1)
        assert redis_client().ttl(keys.timeline(BOB)) > 29 * 24 * 3600


def test_iter_materialised_finds_all_owners():
    for user_id in (ALICE, BOB):
        put(user_id, 0)
    redis_client().set("feed:not-an-id", "x")
    assert sorted(reads.iter_materialised()) == [ALICE, BOB]


@pytest.mark.real
def test_redis_stores_ids_as_integers():
    ids = [(1 << 59) + (n << 22) + 4_000_000 for n in range(800, 0, -1)]
    put(BOB, *ids)
    used = redis_client().memory_usage(keys.timeline(BOB), samples=0)
    assert used is not None
    assert used < 800 * 8 * 1.45


@pytest.mark.parametrize("length", [1, 14, 300])
@pytest.mark.parametrize("sentinel", [[0], []])
def test_the_script_finds_each_page_by_cursor_and_by_offset(length: int, sentinel: list[int]):
    ids = [10**18 + n for n in range(length, 0, -1)]  # more digits than a Lua number holds
    put(BOB, *ids, *sentinel)
    for start in range(0, length, 7):
        for where in ({"offset": start}, {"before_id": ids[start] + 1}):
            page = pages.find_skeleton(BOB, limit=7, **where)
            assert page
            assert page.entries == ids[start : start + 7]
            assert page.has_more == (start + 7 < length or not sentinel)

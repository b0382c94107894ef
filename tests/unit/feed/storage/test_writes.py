"""Changing lists."""

import threading
import weakref
from array import array
from collections.abc import Iterator

import pytest

from common.redis.client import redis_client
from feed.repair import rebuilding
from feed.storage import keys, reads, writes
from feed.storage.redis_lists import SLACK
from feed.storage.writes import Delivery
from tests.support.features.redis_lists import insert, push, put, raw, remove

pytestmark = pytest.mark.embedded

ALICE, BOB, CAROL = 101, 102, 103


def follow(entries: list[int], version: int = 1, following: bool = True) -> None:
    """Bob follows alice, who has these entries."""
    writes.apply_follow(
        follower_id=BOB, author_id=ALICE, following=following, version=version, entries=entries
    )


def unfollow(entries: list[int], version: int = 1) -> None:
    follow(entries, version, following=False)


class TestPush:
    def test_it_reaches_only_the_timelines_that_exist(self):
        put(BOB, 10, 0)
        assert push(20, ALICE, [BOB, CAROL]) == 1
        assert raw(BOB) == [20, 10, 0]
        assert reads.read(CAROL) is None

    def test_it_frees_the_deliveries_that_are_done(self, monkeypatch):
        monkeypatch.setattr("feed.storage.writes.MAX_USERS_PER_PUSH", 2)
        put(BOB, 0)
        made: list[weakref.ref[array[int]]] = []
        most_held = 0

        def deliveries() -> Iterator[Delivery]:
            nonlocal most_held
            for entry_id in range(1, 9):
                user_ids = array("q", [BOB])
                made.append(weakref.ref(user_ids))
                yield Delivery(None, [entry_id], user_ids)
                del user_ids
                most_held = max(most_held, sum(ids() is not None for ids in made))

        assert writes.push(deliveries()) == 8
        assert raw(BOB) == [*range(8, -1, -1)]
        assert most_held <= 3

    def test_it_trims_the_list_only_beyond_the_slack(self):
        put(BOB, *range(800 + SLACK, 0, -1))
        push(2000, ALICE, [BOB])
        assert raw(BOB) == [2000, *range(800 + SLACK, 65, -1)]
        assert len(raw(BOB)) == 800

    def test_a_value_of_another_type_does_not_stop_it(self):
        redis_client().set(keys.timeline(BOB), "a string")
        put(CAROL, 0)
        assert push(20, ALICE, [BOB, CAROL]) == 1
        assert raw(CAROL) == [20, 0]

    def test_it_drops_the_timelines_of_recent_unfollowers_who_got_it(self):
        put(BOB, 10, 0)
        put(CAROL, 10, 0)
        unfollow([10])
        push(20, ALICE, [CAROL])
        assert raw(BOB) == [0]
        push(30, ALICE, [BOB, CAROL])
        assert not reads.materialised([BOB])
        assert raw(CAROL) == [30, 20, 10, 0]

    def test_a_follower_who_came_back_keeps_the_entry(self):
        put(BOB, 0)
        for version, following in enumerate([False, True], 1):
            follow([], version=version, following=following)
        push(20, ALICE, [BOB])
        assert raw(BOB) == [20, 0]

    def test_a_trim_of_entries_out_of_order_drops_none_above_the_floor(self, settings):
        settings.FEED_SHOWN = 100
        full = list(range(1000, 1000 - 100 - SLACK, -1))
        full[98], full[101] = full[101], full[98]  # around the cut
        put(BOB, *full)
        push(2000, ALICE, [BOB])
        assert raw(BOB) == [2000, *range(1000, 901, -1)]

    def test_it_reaches_thousands_of_followers(self):
        followers = list(range(1000, 3500))
        for follower in followers[::100]:
            put(follower, 0)
        assert push(20, ALICE, followers) == 25


class TestInsert:
    @pytest.mark.parametrize(
        ("before", "after"),
        [
            ([30, 10, 0], [30, 20, 10, 0]),
            ([10, 0], [20, 10, 0]),
            ([30, 0], [30, 20, 0]),
            ([0], [20, 0]),
            ([-1], [20, -1]),
            ([30, 10, -7], [30, 20, 10, -7]),
            ([30, -7], [30, 20, -7]),
            ([30, 20, 10, 0], [30, 20, 10, 0]),
            ([30, 20], [30, 20]),
            ([30, 25], [30, 25]),  # below the floor
            ([30, 9], [30, 20, 9]),  # compared as numbers
        ],
    )
    def test_it_inserts_the_entry_in_order_once(self, before: list[int], after: list[int]):
        put(BOB, *before)
        insert(20, ALICE, [BOB])
        insert(20, ALICE, [BOB])
        assert raw(BOB) == after

    def test_it_creates_no_list(self):
        assert insert(20, ALICE, [BOB]) == 0
        assert not reads.materialised([BOB])

    def test_it_trims_the_list_only_beyond_the_slack(self):
        put(BOB, *range(1800 + SLACK, 1000, -1))
        redis_client().lrem(keys.timeline(BOB), 0, "1500")
        insert(1500, ALICE, [BOB])
        assert raw(BOB) == list(range(1800 + SLACK, 1000, -1))
        insert(2000, ALICE, [BOB])
        assert raw(BOB) == [2000, *range(1800 + SLACK, 1001 + SLACK, -1)]
        assert len(raw(BOB)) == 800

    @pytest.mark.real
    @pytest.mark.system
    @pytest.mark.usefixtures("own_redis")
    def test_it_works_while_redis_forgets_its_scripts(self):
        put(BOB, 0)
        is_done = threading.Event()

        def forget_scripts():
            while not is_done.is_set():
                redis_client().script_flush()

        forgetter = threading.Thread(target=forget_scripts)
        forgetter.start()
        try:
            inserted = [insert(id, ALICE, [BOB]) for id in range(20, 320)]
        finally:
            is_done.set()
            forgetter.join()
        assert inserted == [1] * 300

    def test_it_drops_the_timeline_in_which_an_interrupted_push_left_an_unfollowed_entry(self):
        unfollow([])
        put(BOB, 20, 10, 0)
        put(CAROL, 10, 0)
        insert(20, ALICE, [CAROL])  # bob is no follower any more
        assert not reads.materialised([BOB])
        assert raw(CAROL) == [20, 10, 0]


class TestRemove:
    def test_it_removes_every_copy(self):
        put(BOB, 30, 20, 20, 10, 0)
        put(CAROL, 30, 0)
        assert remove([20, 10], ALICE, [BOB, CAROL, ALICE]) == 1
        assert raw(BOB) == [30, 0]
        assert raw(CAROL) == [30, 0]

    def test_the_list_expires_when_it_did_before(self):
        put(BOB, 20, 0)
        redis_client().expire(keys.timeline(BOB), 1000)
        remove([20], ALICE, [BOB])
        assert 0 < redis_client().ttl(keys.timeline(BOB)) <= 1000

    def test_a_list_with_a_floor_is_dropped_once_a_tenth_is_removed(self):
        put(BOB, *range(800, 0, -1))
        remove([*range(100, 180)], ALICE, [BOB])
        assert len(raw(BOB)) == 720
        remove([200], ALICE, [BOB])
        assert not reads.materialised([BOB])

    @pytest.mark.parametrize("last", [0, -7])
    def test_other_lists_are_never_dropped(self, last: int):
        put(BOB, *range(800, 0, -1), last)
        remove([*range(1, 801)], ALICE, [BOB])
        assert raw(BOB) == [last]

    def test_a_short_list_of_another_program_is_not_dropped(self):
        put(BOB, 30, 20, 10)
        remove([20], ALICE, [BOB])
        assert raw(BOB) == [30, 10]


class TestApplyFollow:
    def test_a_follow_adds_the_authors_entries_once(self):
        put(BOB, 30, 10, 0)
        for _ in range(2):
            follow([40, 30, 20, 5])
            assert raw(BOB) == [40, 30, 20, 10, 5, 0]

    def test_it_adds_nothing_below_the_floor(self):
        put(BOB, 30, 10)
        follow([20, 5])
        assert raw(BOB) == [30, 20, 10]

    def test_an_unfollow_removes_them(self):
        put(BOB, 40, 30, 20, 0)
        unfollow([40, 20])
        assert raw(BOB) == [30, 0]

    def test_an_older_version_does_not_undo_a_newer_one(self):
        put(BOB, 30, 0)
        unfollow([20], version=5)
        follow([20], version=4)
        assert raw(BOB) == [30, 0]
        follow([20], version=6)
        unfollow([20], version=5)
        assert raw(BOB) == [30, 20, 0]

    def test_version_0_is_always_applied(self):
        """Servers that don't know versions send 0."""
        put(BOB, 30, 0)
        for version in (5, 0):
            follow([20], version=version)
            unfollow([20], version=0)
            assert raw(BOB) == [30, 0]

    def test_versions_of_different_pairs_are_independent(self):
        put(BOB, 30, 0)
        writes.apply_follow(
            follower_id=BOB, author_id=CAROL, following=False, version=5, entries=[]
        )
        follow([20], version=4)
        assert raw(BOB) == [30, 20, 0]

    @pytest.mark.parametrize("following", [False, True])
    @pytest.mark.parametrize("entries", [[20], []])
    def test_it_drops_a_list_being_built(self, following: bool, entries: list[int]):
        marker = rebuilding.start_building(BOB)
        assert marker
        follow(entries, following=following)
        assert not reads.materialised([BOB])
        rebuilding.finish_building(BOB, marker, [20, 10], is_complete=True)
        assert not reads.materialised([BOB])

    @pytest.mark.parametrize("following", [False, True])
    def test_without_entries_the_list_stays_as_it_is(self, following: bool):
        put(BOB, 10, 30, 0)
        follow([], following=following)
        assert raw(BOB) == [10, 30, 0]

    def test_an_unfollow_drops_a_list_that_it_makes_too_short(self):
        put(BOB, *range(802, 0, -1))
        for entry, left in [(9, 801), (9, 801), (700, 800)]:
            unfollow([entry])
            assert len(raw(BOB)) == left
        unfollow([10])
        assert not reads.materialised([BOB])

    def test_an_unfollow_does_not_drop_a_short_list_of_another_program(self):
        put(BOB, 30, 20, 10)
        unfollow([20])
        assert raw(BOB) == [30, 10]

    def test_a_full_list_keeps_800_and_loses_its_sentinel(self):
        put(BOB, *range(800, 0, -1), 0)
        follow([900])
        assert raw(BOB) == [900, *range(800, 1, -1)]

    def test_it_creates_no_list(self):
        follow([20])
        assert not reads.materialised([BOB])

"""Changes timelines in Redis. `feed.storage.reads` describes the format of their lists.

Each change of a list is one command or script, so readers and other workers see all of it or
nothing. Changes of many lists are pipelined to the nodes that hold them (`common.redis.commands`).
"""

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import batched, chain

import redis
from django.conf import settings

from common.errors import NodeDown
from common.observability import tracing
from common.redis.commands import Keys, by_node, exchange, reply_or_none, run_all
from common.redis.lanes import Batch, Command
from common.redis.replies import classify_failure
from common.redis.scripts import Script
from feed.announcing import announce, announce_changed
from feed.storage import keys
from feed.storage.outages import independent_steps
from feed.storage.redis_lists import SLACK, script

# A follow or unfollow is remembered this long, so that outdated relations and running fan-outs do
# not undo it.
FOLLOW_RETENTION_SECONDS = 120
# This many calls of a script are packed and held in memory at once.
_CALL_BATCH_SIZE = 2000
# `push` keeps the deliveries to this many users in memory, then checks for unfollows and continues.
MAX_USERS_PER_PUSH = 1_000_000
_INSERT_BATCH_SIZE = 100  # deliveries that are inserted together


@dataclass(frozen=True, slots=True)
class Delivery:
    """Entries, and the users to whose timelines they go."""

    # the author whom the users must follow; None if a hashtag brings the entries
    author_id: int | None
    entry_ids: Sequence[int]
    user_ids: Sequence[int]
    may_have_reposts: bool = False  # then their announcement looks for `feed.repeats`


def drop_timeline(user_id: int) -> None:
    """Deletes the user's timeline. It is rebuilt when it is next read."""
    drop_timelines([user_id])


def drop_timelines(user_ids: Sequence[int]) -> None:
    """Deletes the users' timelines. Each is rebuilt when it is next read."""
    run_all([("UNLINK", keys.timeline(id), keys.older(id)) for id in user_ids])


def push(deliveries: Iterable[Delivery]) -> int:
    """Pushes fresh entries onto the timelines that exist. Returns the number of pushes made.

    A retry pushes the entries again, which is harmless because readers drop duplicates. A timeline
    whose owner unfollows the author meanwhile may get an entry after the unfollow removed the
    author's other entries, so the unfollows of the last two minutes are checked at the end.
    """
    remaining_deliveries = iter(deliveries)
    return _change_each(
        _push, (chain([first], remaining_deliveries) for first in remaining_deliveries)
    )


def _push(deliveries: Iterable[Delivery]) -> int:
    """Pushes the deliveries to the first `MAX_USERS_PER_PUSH` users."""
    pushed_deliveries: list[Delivery] = []
    max_length = settings.FEED_SHOWN + SLACK
    overlong_keys: set[str] = set()
    count = 0
    try:
        with tracing.span("redis LPUSHX", "client"):
            pushes = _pushes(deliveries, pushed_deliveries, overlong_keys)
            for batch, replies in exchange(pushes):
                # The reply is 0 if the list is missing, and an error if the key has another type.
                lengths = [reply if type(reply) is int else 0 for reply in replies]
                count += len(lengths) - lengths.count(0)
                overlong_keys.update(
                    str(batch.command(position)[1])
                    for position, length in zip(batch.positions, lengths, strict=True)
                    if length > max_length
                )
    finally:
        try:
            run_all(_trims(overlong_keys))
        finally:
            _drop_unfollowed(pushed_deliveries)
    announce(pushed_deliveries)
    return count


def _pushes(
    deliveries: Iterable[Delivery], pushed_deliveries: list[Delivery], overlong_keys: set[str]
) -> Iterator[Batch]:
    """Yields the pushes, and between them the trims of the lists that have grown too long."""
    prefix = f"{keys.TIMELINE}:"
    user_count = 0
    for delivery in deliveries:
        pushed_deliveries.append(delivery)
        names = Keys([f"{prefix}{id}" for id in delivery.user_ids])
        for entry_id in delivery.entry_ids:
            for batch in names.batches("LPUSHX", entry_id):
                yield batch
                if overlong_keys:
                    yield from by_node(_trims(overlong_keys))
        user_count += len(delivery.user_ids)
        if user_count >= MAX_USERS_PER_PUSH:
            return


def _trims(overlong_keys: set[str]) -> list[Command]:
    """Returns the commands that trim these lists, and empties the set.

    The script returns 0, so a trim does not count as a push.
    """
    names = list(overlong_keys)
    overlong_keys.clear()
    return [script("trim").command([name], [settings.FEED_SHOWN]) for name in names]


def _drop_unfollowed(pushed_deliveries: Sequence[Delivery]) -> None:
    """Drops timelines with entries whose author their owner has just unfollowed.

    Raises `NodeDown` at the end if the node with any author's unfollows is down.
    """
    by_follow = [
        (keys.unfollowed(delivery.author_id), delivery)
        for delivery in pushed_deliveries
        if delivery.author_id
    ]
    names = [name for name, _ in by_follow]
    replies = run_all([("ZRANGE", name, 0, -1) for name in names], is_partial=True)
    calls = [
        (_with_follow([keys.timeline(user_id)], user_id, delivery), delivery.entry_ids)
        for (_, delivery), unfollowers in zip(by_follow, replies, strict=True)
        for user_id in map(int, reply_or_none(unfollowers) or ())
    ]
    _change_all(script("drop_unfollowed"), calls)
    for name, unfollowers in zip(names, replies, strict=True):
        if classify_failure(unfollowers):
            raise NodeDown(f"a Redis node is down: it has {name}")


def insert(deliveries: Iterable[Delivery]) -> int:
    """Inserts late entries in order into the timelines that exist and lack them.

    Checks the unfollows as `push` does: these may be the entries of a push that was interrupted.
    """
    return _change_each(_insert, batched(deliveries, _INSERT_BATCH_SIZE))


def _insert(deliveries: Sequence[Delivery]) -> int:
    max_entries = settings.FEED_SHOWN
    calls = (
        (_with_follow([keys.timeline(user_id)], user_id, delivery), [entry_id, max_entries])
        for delivery in deliveries
        for entry_id in delivery.entry_ids
        for user_id in delivery.user_ids
    )
    try:
        count = _change_all(script("insert"), calls)
    finally:
        _drop_unfollowed(deliveries)
    announce(deliveries)
    return count


def merge(delivery: Delivery) -> None:
    """Inserts entries, newest first, into the timelines that exist."""
    _merge(delivery, is_added=True)


def unmerge(delivery: Delivery) -> None:
    """Removes entries from the timelines that exist, as an unfollow does."""
    _merge(delivery, is_added=False)


def _merge(delivery: Delivery, *, is_added: bool) -> None:
    args = [int(is_added), settings.FEED_SHOWN, *delivery.entry_ids]
    _change_all(
        script("merge"),
        (
            (_with_follow([keys.timeline(id), keys.older(id)], id, delivery), args)
            for id in delivery.user_ids
        ),
    )
    announce_changed(delivery.user_ids)


def _with_follow(names: list[str], user_id: int, delivery: Delivery) -> list[str]:
    """Adds the key by which a script knows whether the user has unfollowed the author."""
    return (
        names if delivery.author_id is None else [*names, keys.follow(user_id, delivery.author_id)]
    )


def remove(deliveries: Iterable[Delivery]) -> int:
    """Removes entries from the lists that exist. Returns how many lists changed."""
    calls = (
        ([keys.timeline(user_id)], [settings.FEED_SHOWN, *delivery.entry_ids])
        for delivery in deliveries
        for user_id in delivery.user_ids
    )
    return _change_all(script("remove"), calls)


def apply_follow(
    *,
    follower_id: int,
    author_id: int,
    following: bool,
    version: int,
    entries: Sequence[int],
) -> None:
    """Adds the author's `entries` to the follower's timeline, or removes them if not `following`.

    `version` is the version of the follow relation. An older version changes nothing, so concurrent
    handlers converge on the newest state. Version 0 means unknown, and is always applied.
    """
    try:
        if not following:  # this must happen before the timeline changes: see `push`
            _remember_unfollow(follower_id, author_id)
    finally:  # update the timeline even if that failed; the error then causes a retry
        script("apply_follow")(
            keys=[
                keys.timeline(follower_id), keys.follow(follower_id, author_id),
                keys.older(follower_id),
            ],
            args=[int(following), version, FOLLOW_RETENTION_SECONDS, settings.FEED_SHOWN, *entries],
        )  # fmt: skip


def _remember_unfollow(follower_id: int, author_id: int) -> None:
    now, name = time.time(), keys.unfollowed(author_id)
    for reply in run_all(
        [
            ("ZADD", name, now, follower_id),
            ("ZREMRANGEBYSCORE", name, "-inf", now - FOLLOW_RETENTION_SECONDS),
            ("EXPIRE", name, FOLLOW_RETENTION_SECONDS),
        ]
    ):
        if isinstance(reply, redis.ResponseError):
            raise reply


def _change_all(change: Script, calls: Iterable[tuple[Sequence[str], Sequence[int]]]) -> int:
    """Runs a script for each list. Returns the sum of its results."""

    def run_batch(batch: Sequence[tuple[Sequence[str], Sequence[int]]]) -> int:
        replies = run_all([change.command(names, args) for names, args in batch])
        return sum(reply for reply in replies if isinstance(reply, int))

    return _change_each(run_batch, batched(calls, _CALL_BATCH_SIZE))


def _change_each[T](change: Callable[[T], int], batches: Iterable[T]) -> int:
    """Calls `change` for each batch, and sums the results.

    `NodeDown` is raised only after the last batch, because later batches may go to healthy nodes.
    """
    total = 0
    with independent_steps() as step:
        for batch in batches:
            with step():
                total += change(batch)
    return total

"""Invalidates the cached values that a change makes stale.

The writer drops them after its commit. The worker that handles the change's event drops them again,
in case the writer died in between.
"""

import logging
from collections.abc import Collection
from dataclasses import dataclass

from common.database.transactions import on_commit
from common.errors import OUTAGES
from common.redis.commands import run, run_all
from common.redis.lanes import Command
from hydration.codec import marks_key, relations_key, tweet_key, user_key
from hydration.filter_codec import filters_key
from hydration.unsearchable import BLOCKS_FIELD, HIDING_KEY

# How long `withhold_user` blocks caching. It is longer than any transaction.
_WITHHELD_SECONDS = 60

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """Cached values that a write made stale."""

    entries: Collection[int] = ()  # tweets and reposts that changed or were deleted
    users: Collection[int] = ()  # users who changed their profile, were suspended or restored
    viewer: int | None = None  # the user whose marks of the entries changed
    marks_of: int | None = None  # the user whose marks of any tweets changed
    filters_of: Collection[int] = ()  # users whose muted words changed
    relations_of: Collection[int] = ()  # users whose relations to any number of others changed
    # pairs of users between whom a follow, block or mute began or ended
    relations: Collection[tuple[int, int]] = ()


def drop(change: Change) -> None:
    """Deletes the stale values immediately. An outage raises, so that the event is retried."""
    commands: list[Command] = [("UNLINK", tweet_key(id)) for id in change.entries]
    commands += [("UNLINK", user_key(id)) for id in change.users]
    if change.users:
        commands.append(("UNLINK", HIDING_KEY))
    if change.viewer is not None and change.entries:
        commands.append(("HDEL", marks_key(change.viewer), *change.entries))
    if change.marks_of is not None:
        commands.append(("UNLINK", marks_key(change.marks_of)))
    for user_id in change.filters_of:  # each cached relation has a "has filters" flag, too
        commands += [("UNLINK", filters_key(user_id)), ("UNLINK", relations_key(user_id))]
    commands += [("UNLINK", relations_key(id)) for id in change.relations_of]
    for first, second in change.relations:
        commands.append(("HDEL", relations_key(first), second, BLOCKS_FIELD))
        commands.append(("HDEL", relations_key(second), first, BLOCKS_FIELD))
    run_all(commands)


def withhold_user(user_id: int) -> None:
    """Prevents the user's profile from being cached until the next `drop` of that user.

    Use it for a change that must apply to the user's next tweet even if the invalidation after the
    commit fails. Call it inside the change's transaction. It raises while Redis is down, which
    rolls the change back.
    """
    # This stores a lease that no reader holds, so no reader can fill the key: see
    # `hydration.leases`
    run("SET", user_key(user_id), "L", "EX", _WITHHELD_SECONDS)


def drop_after_commit(service: str, change: Change, *, is_required: bool = False) -> None:
    """Drops the values when the transaction commits. During an outage, the worker does it later.

    With `is_required`, the commit raises the outage error, although the change is stored. That is
    for a change that revokes a reader's access: the user must not be told that it succeeded while
    the cache still grants access.
    """

    def drop_now() -> None:
        try:
            drop(change)
        except OUTAGES as error:
            log.warning("the cache is stale until the worker handles the event: %s", error)
            if is_required:
                raise

    on_commit(service, drop_now)

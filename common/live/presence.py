"""The clients connected to live updates, and their subscriptions.

A client counts as connected for some minutes after its connection drops. So its events are still
written to the log, and it gets them when it reconnects.
"""

import time
from collections.abc import Collection
from typing import Any

from common.live import keys
from common.live.log import EXPIRY_SECONDS, RETENTION_SECONDS, new_epoch
from common.redis.commands import run, run_all
from common.redis.scripts import Script, read_script

MAX_CONNECTIONS = 20  # per user, across all live processes
# A connection expires after this time unless it is extended, because its process may die.
CONNECTION_SECONDS = 90
# Subscriptions outlast their connection for as long as records are kept: see `live.window`.
SUBSCRIPTION_SECONDS = RETENTION_SECONDS
# For more users than this, it takes less time to read everyone who is connected.
MAX_LOOKUP_USERS = 1000

_CONNECT_SCRIPT = Script(read_script("common.live/connect"))
_EXPECT_SCRIPT = Script(read_script("common.live/expect"))


def connect(connection: str, *, user_id: int, topics: Collection[str] = ()) -> bool:
    """Registers a connection or extends it. Returns False if the user has too many."""
    return bool(_CONNECT_SCRIPT(*_connect_arguments(connection, user_id, topics)))


def expect(user_id: int) -> str:
    """Registers a user as connected, before the data for the user's HTML page is read.

    Returns the log position from which the page resumes when it connects, so that it does not miss
    the `home` and `notifications` events in between.
    """
    epoch, ms = _EXPECT_SCRIPT(
        keys=[keys.CONNECTED, keys.STATE],
        args=[user_id, SUBSCRIPTION_SECONDS, new_epoch(), EXPIRY_SECONDS],
    )
    return f"{epoch.decode()}-{int(ms) - 1}-0"


def extend(connections: Collection[tuple[str, int, Collection[str]]]) -> None:
    """Works like `connect` for many connections, each with its user and topics."""
    run_all(
        [_CONNECT_SCRIPT.command(*_connect_arguments(*connection)) for connection in connections]
    )


def _connect_arguments(connection: str, user_id: int, topics: Collection[str]) -> Any:
    key_names = [keys.CONNECTED, keys.SUBSCRIBED, keys.connections(user_id)]
    return key_names, [
        connection, MAX_CONNECTIONS, CONNECTION_SECONDS, SUBSCRIPTION_SECONDS, user_id, *topics,
    ]  # fmt: skip


def disconnect(connection: str, *, user_id: int) -> None:
    """Unregisters the connection. Its subscriptions remain for some minutes."""
    run("ZREM", keys.connections(user_id), connection)


def find_connected(user_ids: Collection[int]) -> set[int]:
    """Returns the ids of the given users who are connected."""
    if not user_ids:
        return set()
    scores = run("ZMSCORE", keys.CONNECTED, *user_ids)
    return {id for id, score in zip(user_ids, scores, strict=True) if score is not None}


def find_all_connected() -> set[int]:
    return set(map(int, run("ZRANGE", keys.CONNECTED, 0, -1)))


def count_connected() -> int:
    """Returns the number of users who are connected, or were a few minutes ago."""
    return int(run("ZCOUNT", keys.CONNECTED, int(time.time()), "+inf"))


def is_anyone_connected() -> bool:
    return bool(run("EXISTS", keys.CONNECTED))


def find_subscribed(topics: Collection[str]) -> list[str]:
    """Returns the topics that somebody subscribes to."""
    if not topics:
        return []
    scores = run("ZMSCORE", keys.SUBSCRIBED, *topics)
    return [topic for topic, score in zip(topics, scores, strict=True) if score is not None]

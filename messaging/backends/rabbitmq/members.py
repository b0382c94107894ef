"""Finds quorum queues that could not lose a node, although all their members are online.

A member that has returned counts as online before it has caught up with its leader.
"""

import time
from collections.abc import Callable, Iterable
from typing import Any
from urllib.parse import quote

# The members of one queue, as the management API lists them.
Status = list[dict[str, Any]]

# Enough for a healthy follower to write what the others had committed.
_CATCHING_UP_SECONDS = 1


def find_lagging_queues(
    ask: Callable[[str], Any], virtual_host: str, queues: Iterable[str]
) -> list[str]:
    """`ask` returns the JSON for a path of the management API, of RabbitMQ 4.2 or newer."""

    def read(queue: str) -> Status:
        vhost, name = quote(virtual_host, safe=""), quote(queue, safe="")
        return list(ask(f"queues/quorum/{vhost}/{name}/status"))

    # Under load a follower is always a little behind, so it gets a second look.
    behind = {}
    for queue in queues:
        status = read(queue)
        committed = max(_read_number(member, "Commit Index") for member in status)
        if not _has_reached(status, committed):
            behind[queue] = committed
    if behind:
        time.sleep(_CATCHING_UP_SECONDS)
    return [queue for queue, index in behind.items() if not _has_reached(read(queue), index)]


def _has_reached(status: Status, index: int) -> bool:
    """Whether all members agree on one leader, and have written their logs up to the index."""
    states = sorted(member["Raft State"] for member in status)
    return (
        states == ["follower"] * (len(status) - 1) + ["leader"]
        and len({member["Term"] for member in status}) == 1
        and all(_read_number(member, "Last Written") >= index for member in status)
    )


def _read_number(member: dict[str, Any], column: str) -> int:
    """A member that does not answer has an empty text in each column."""
    return int(member[column] or 0)

"""Finds quorum queues that could not lose a node, because a member is offline or behind.

A member that has returned counts as online before it has caught up with its leader.
"""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

# Returns the JSON for a path of the management API.
Ask = Callable[[str], Any]
# The members of one queue, as the management API lists them.
Status = list[dict[str, Any]]

# Enough for a healthy follower to write what the others had committed.
_CATCHING_UP_SECONDS = 1


@dataclass(frozen=True, kw_only=True)
class QuorumQueue:
    virtual_host: str
    name: str
    members: int
    online: int


def list_quorum_queues(ask: Ask, virtual_host: str) -> list[QuorumQueue]:
    path = f"queues/{quote(virtual_host, safe='')}?columns=name,type,members,online"
    return [
        QuorumQueue(
            virtual_host=virtual_host,
            name=queue["name"],
            members=len(queue.get("members") or ()),
            online=len(queue.get("online") or ()),
        )
        for queue in ask(path)
        if queue["type"] == "quorum"
    ]


def find_lagging_queues(
    ask: Ask, queues: Sequence[QuorumQueue], *, has_status: bool = True
) -> list[str]:
    """`has_status` says whether the API has the status of a queue, as that of RabbitMQ 4.2 does."""
    offline = [queue.name for queue in queues if queue.online < queue.members]
    # RabbitMQ needs ten seconds for the status of a queue with a member that is offline.
    if offline or not has_status:
        return offline

    # Under load a follower is always a little behind, so it gets a second look.
    behind = {}
    for queue in queues:
        status = _read_status(ask, queue)
        committed = max(_read_number(member, "Commit Index") for member in status)
        if not _has_reached(status, committed):
            behind[queue] = committed
    if behind:
        time.sleep(_CATCHING_UP_SECONDS)
    return [
        queue.name
        for queue, index in behind.items()
        if not _has_reached(_read_status(ask, queue), index)
    ]


def _read_status(ask: Ask, queue: QuorumQueue) -> Status:
    virtual_host, name = quote(queue.virtual_host, safe=""), quote(queue.name, safe="")
    return list(ask(f"queues/quorum/{virtual_host}/{name}/status"))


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

"""Finds quorum queues that would not survive a node's loss, because a member is offline or behind.

RabbitMQ reports a restarted member as online even before it has caught up with its leader.
"""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

# Returns the JSON for a path of the management API.
FetchJson = Callable[[str], Any]
# The members of one queue, as the management API lists them.
Status = list[dict[str, Any]]

# In this time a healthy follower writes the entries that the other members have committed.
_CATCH_UP_SECONDS = 1


@dataclass(frozen=True, kw_only=True)
class QuorumQueue:
    virtual_host: str
    name: str
    members: int
    online: int


def list_quorum_queues(fetch_json: FetchJson, virtual_host: str) -> list[QuorumQueue]:
    path = f"queues/{quote(virtual_host, safe='')}?columns=name,type,members,online"
    return [
        QuorumQueue(
            virtual_host=virtual_host,
            name=queue["name"],
            members=len(queue.get("members") or ()),
            online=len(queue.get("online") or ()),
        )
        for queue in fetch_json(path)
        if queue["type"] == "quorum"
    ]


def find_lagging_queues(
    fetch_json: FetchJson, queues: Sequence[QuorumQueue], *, has_status: bool = True
) -> list[str]:
    """Returns the names of the queues with a member that is offline or behind.

    `has_status` says whether the API reports a queue's status, as it does in RabbitMQ 4.2.
    """
    offline_names = [queue.name for queue in queues if queue.online < queue.members]
    # RabbitMQ needs ten seconds for the status of a queue with a member that is offline.
    if offline_names or not has_status:
        return offline_names

    # Under load a follower is always a little behind, so a lagging queue is checked again after a
    # pause.
    target_indexes = {}
    for queue in queues:
        status = _read_status(fetch_json, queue)
        commit_index = max(_read_number(member, "Commit Index") for member in status)
        if not _has_reached(status, commit_index):
            target_indexes[queue] = commit_index
    if target_indexes:
        time.sleep(_CATCH_UP_SECONDS)
    return [
        queue.name
        for queue, index in target_indexes.items()
        if not _has_reached(_read_status(fetch_json, queue), index)
    ]


def _read_status(fetch_json: FetchJson, queue: QuorumQueue) -> Status:
    virtual_host, name = quote(queue.virtual_host, safe=""), quote(queue.name, safe="")
    return list(fetch_json(f"queues/quorum/{virtual_host}/{name}/status"))


def _has_reached(status: Status, index: int) -> bool:
    """Returns whether all members agree on a leader and have written their logs up to the index."""
    states = sorted(member["Raft State"] for member in status)
    return (
        states == ["follower"] * (len(status) - 1) + ["leader"]
        and len({member["Term"] for member in status}) == 1
        and all(_read_number(member, "Last Written") >= index for member in status)
    )


def _read_number(member: dict[str, Any], column: str) -> int:
    """Returns the column's value, or 0 if it is empty because the member does not respond."""
    return int(member[column] or 0)

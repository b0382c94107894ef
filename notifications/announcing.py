"""Publishes committed notifications to the live updates.

While no recipient is connected, it costs only one presence lookup.
"""

import time
from collections import defaultdict
from collections.abc import Collection, Iterator

from common.ids import created_at
from common.live import presence
from common.live.log import (
    NOTIFICATION,
    NOTIFICATIONS,
    RESET,
    UNREAD,
    Record,
    append,
    reset_clients_on_outage,
)
from notifications.expected import Key
from notifications.models import State
from notifications.selectors import find_groups, find_rows

# Only notifications younger than this are announced. A redelivered event announces its
# notifications again. Live processes skip the duplicate if they got the first record within
# `common.live.log.RETENTION_SECONDS`.
_MAX_AGE_SECONDS = 300
# A recipient who gets more notifications than this at once is told to reload the list instead.
_MAX_PER_RECIPIENT = 50


def announce(keys: Collection[Key]) -> None:
    """Announces the new notifications among these, and their recipients' unread counts."""
    with reset_clients_on_outage():
        if connected_ids := presence.find_connected({key.user_id for key in keys}):
            connected_keys = [key for key in keys if key.user_id in connected_ids]
            append([*_find_new(connected_keys), _unread(connected_ids)])


def announce_unread(user_ids: Collection[int]) -> None:
    """Announces how many notifications these users have not read."""
    with reset_clients_on_outage():
        if connected_ids := presence.find_connected(user_ids):
            append([_unread(connected_ids)])


def _find_new(keys: Collection[Key]) -> Iterator[Record]:
    new_ids = defaultdict(list)
    for row in find_rows(keys, find_groups(keys)).values():
        if (
            row.state == State.SHOWN
            and time.time() - created_at(row.id).timestamp() < _MAX_AGE_SECONDS
        ):
            new_ids[row.user_id].append(row.id)
    for user_id, ids in new_ids.items():
        if len(ids) > _MAX_PER_RECIPIENT:
            yield _record(RESET, 0, [user_id])
        else:
            yield from (_record(NOTIFICATION, id, [user_id]) for id in sorted(ids))


def _unread(user_ids: Collection[int]) -> Record:
    return _record(UNREAD, 0, user_ids)


def _record(event: str, subject_id: int, user_ids: Collection[int]) -> Record:
    return Record(
        event=event, subject_id=subject_id, topics=(NOTIFICATIONS,), user_ids=sorted(user_ids)
    )

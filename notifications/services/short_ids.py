"""Shorter notification ids for Mastodon apps, which parse ids as JavaScript numbers.

A *short id* is stored in the column `app_id`, which is also its name in the API. Its value is the
millisecond timestamp in the notification's id times 4,096, plus the notification's position among
the recipient's notifications of that millisecond. It stays below 2**53 until 2089. Both kinds of id
sort in the same order. Converting between them only requires reading the rows of one millisecond,
so short ids do not need an index.

Rows from before version 0.5.0 have no short id, and get one when they are first read. Within a
millisecond, such a row never precedes a row that already has a short id, because each write starts
in a new millisecond.
"""

from collections.abc import Collection, Iterable
from functools import reduce
from itertools import batched
from operator import or_

from django.db.models import Q, QuerySet

from common.database.transactions import atomic, execute_with_values
from common.ids import MAX_ID, RANDOM_BITS
from notifications.models import Inbox, Notification

_PLACE_BITS = 12
# Short ids are below this. Notifications' own ids are above it, like all ids since January 2020.
_SHORT_ID_LIMIT = 2**53
_MILLISECONDS_PER_QUERY = 100

_UPDATE_SQL = """
WITH change (id, app_id) AS ({rows})
UPDATE notifications_notification SET app_id = change.app_id
FROM change WHERE notifications_notification.id = change.id
"""


def next_short_id(id: int, *, previous: int) -> int:
    """Returns the short id for the notification `id`, above the recipient's `previous` short id.

    A write has at most 1,000 rows, so they fit into one millisecond.
    """
    return max(id >> RANDOM_BITS << _PLACE_BITS, previous + 1)


def end_of_millisecond(id: int) -> int:
    return id | ((1 << RANDOM_BITS) - 1)


def assign_missing(notifications: Iterable[tuple[int, int]]) -> dict[int, int]:
    """Gives short ids to notifications that lack them. Each pair is a recipient and an id.

    Returns the short ids of all remaining rows in the same milliseconds, by id.
    """
    milliseconds = {(user_id, id >> RANDOM_BITS) for user_id, id in notifications}
    short_ids: dict[int, int] = {}
    for batch in batched(sorted(milliseconds), _MILLISECONDS_PER_QUERY):
        with atomic("notifications"):
            Inbox.objects.lock({user_id for user_id, _ in batch})
            previous: dict[int, int] = {}  # by recipient
            updates = []
            for user_id, id, stored in _select(batch).values_list("user_id", "id", "app_id"):
                short_id = stored or next_short_id(id, previous=previous.get(user_id, 0))
                previous[user_id] = short_ids[id] = short_id
                if not stored:
                    updates.append((id, short_id))
            execute_with_values("notifications", _UPDATE_SQL, updates)
    return short_ids


# The next three functions accept a short id, or a full notification id that an app may have stored.


def find_id(user_id: int, short_id: int) -> int | None:
    if short_id >= _SHORT_ID_LIMIT:
        return short_id
    rows = _read_millisecond(user_id, short_id >> _PLACE_BITS)
    return next((id for id, row_short_id in rows.items() if row_short_id == short_id), None)


def first_id_from(user_id: int, short_id: int) -> int:
    """Converts a short id to an id such that exactly the same notifications are below both."""
    return (
        short_id if short_id >= _SHORT_ID_LIMIT else _find_bound(user_id, short_id, lowest=short_id)
    )


def last_id_up_to(user_id: int, short_id: int) -> int:
    """Converts a short id to an id such that exactly the same notifications are above both."""
    if short_id >= _SHORT_ID_LIMIT or not short_id:
        return short_id
    return _find_bound(user_id, short_id, lowest=short_id + 1) - 1


def last_short_id_up_to(user_id: int, id: int) -> int:
    """Reverses `last_id_up_to`. No notification needs to have the id."""
    millisecond = id >> RANDOM_BITS
    rows = _read_millisecond(user_id, millisecond)
    bounds = (short_id - 1 for row_id, short_id in rows.items() if row_id > id)
    return next(bounds, max(rows.values(), default=millisecond << _PLACE_BITS))


def _find_bound(user_id: int, short_id: int, *, lowest: int) -> int:
    """Returns the first id in the millisecond of `short_id` whose short id is at least `lowest`.

    If there is no such notification, it returns the first id of the next millisecond.
    """
    millisecond = short_id >> _PLACE_BITS
    rows = _read_millisecond(user_id, millisecond)
    ids = (id for id, row_short_id in rows.items() if row_short_id >= lowest)
    return next(ids, min((millisecond + 1) << RANDOM_BITS, MAX_ID))


def _read_millisecond(user_id: int, millisecond: int) -> dict[int, int]:
    """Returns the short ids by id, in ascending order."""
    rows = dict(_select([(user_id, millisecond)]).values_list("id", "app_id"))
    short_ids = {id: short_id for id, short_id in rows.items() if short_id}
    return short_ids if short_ids == rows else assign_missing((user_id, id) for id in rows)


def _select(milliseconds: Collection[tuple[int, int]]) -> QuerySet[Notification]:
    """Selects the notifications for pairs of a recipient and a millisecond."""
    ranges = (
        Q(user_id=user_id, id__range=(ms << RANDOM_BITS, end_of_millisecond(ms << RANDOM_BITS)))
        for user_id, ms in milliseconds
    )
    return Notification.objects.filter(reduce(or_, ranges)).order_by("id")

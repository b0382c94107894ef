"""Lists a recipient's notifications. A page's cost does not depend on the size of its groups."""

from collections.abc import Collection, Sequence
from functools import lru_cache
from typing import NamedTuple, cast

from django.db.models import Q

from common.database.index_order import by_index, newest_of
from common.database.queries import fetch
from common.ids import MAX_ID
from grpc_services.clients.notifications import Kind
from notifications.expected import TWEET_KINDS, Key
from notifications.models import (
    ADDRESSED_KINDS,
    KINDS,
    NO_CHAT,
    Notification,
    State,
)
from notifications.selectors import find_groups

# Selects the newest rows of one kind. A list merges one such query per selected kind, so it never
# reads rows of other kinds. The subquery keeps PostgreSQL from choosing the index
# `notifications_of_tweets`, which mixes kinds.
_OF_KIND_SQL = """SELECT * FROM (
    SELECT * FROM {table}
    WHERE user_id = %(user_id)s AND kind = (SELECT '{kind}') AND {id} < %(key)s{condition}
    ORDER BY {id} DESC LIMIT %(limit)s
) of_kind"""
# The rest of the condition of the index `notifications_outside_chats`.
_OUTSIDE_CHATS_SQL = (
    " AND kind IN ('mention', 'reply', 'quote') AND (chat_id = 0 OR chat_id IS NULL)"
)
_IN_CHATS_SQL = " AND chat_id > 0"
# The rest of the condition of the index `notifications_quotes_in_chats`.
_QUOTES_IN_CHATS_SQL = f" AND kind = 'quote'{_IN_CHATS_SQL}"
# A group of mentions, replies or quotes has only one notification, so the indexes above can also be
# used to find the groups.
_GROUPS_OF_SQL = (
    "SELECT own.* FROM ({}) single JOIN notifications_group own ON own.id = single.group_id"
)
_SINGLE_SQL = """
SELECT id, kind, (SELECT subject_id FROM notifications_group WHERE id = listed.group_id), 1,
    marked_read, app_id, held_state, actor_id
FROM ({listed} ORDER BY id DESC LIMIT %(limit)s) listed
ORDER BY id DESC
"""
_IDS_SQL = "SELECT id FROM ({listed} ORDER BY id DESC LIMIT %(limit)s) listed"
_ACTOR_SQL = """(
    SELECT actor_id FROM notifications_notification
    WHERE group_id = listed.id AND state = 0 ORDER BY id DESC LIMIT 1 OFFSET {position}
)"""
_GROUPED_SQL = """
SELECT newest_id, kind, subject_id, num_shown,
    (SELECT marked_read FROM notifications_notification WHERE id = listed.newest_id),
    (SELECT app_id FROM notifications_notification WHERE id = listed.newest_id), NULL, {actors}
FROM ({listed} ORDER BY newest_id DESC LIMIT %(limit)s) listed
ORDER BY newest_id DESC
"""
_IS_SHOWN, _IS_HELD = Q(state=State.SHOWN), Q(held_state=State.SHOWN)
# An item includes this many of its newest actors.
MAX_NAMED_ACTORS = 3
# The last columns of an `Item`.
_ITEM_COLUMNS = ("marked_read", "app_id", "held_state")


class Item(NamedTuple):
    """A notification, or a group represented by its newest notification."""

    id: int
    kind: Kind
    subject_id: int
    num_actors: int
    actor_ids: Sequence[int]  # the newest first, `MAX_NAMED_ACTORS` at most
    marked_read: bool
    short_id: int | None
    held_state: int | None

    @property
    def key(self) -> int:
        return self.id

    @property
    def tweet_id(self) -> int | None:
        return self.subject_id if self.kind in TWEET_KINDS else None


class Selection(NamedTuple):
    """The criteria that select the notifications of a list."""

    kinds: tuple[Kind, ...] = KINDS  # applies to everything except direct messages
    message_kinds: tuple[Kind, ...] = ADDRESSED_KINDS
    grouped: bool = False
    actor_id: int | None = None  # selects one actor's notifications, without grouping
    is_held: bool = False  # lists the held notifications instead, without groups


def list_items(user_id: int, selection: Selection, key: int | None, limit: int) -> list[Item]:
    """Returns the newest items below the key."""
    if selection.actor_id is not None:
        return _list_of_actor(user_id, selection.actor_id, selection, key, limit)
    if selection.is_held:
        selection = selection._replace(grouped=False)
    return _list_of_kinds(user_id, selection, key, limit)


def list_with_held(user_id: int, selection: Selection, key: int | None, limit: int) -> list[Item]:
    shown_items = list_items(user_id, selection, key, limit)
    held_items = list_items(user_id, selection._replace(is_held=True), key, limit)
    return sorted({item.id: item for item in (*held_items, *shown_items)}.values(), reverse=True)[
        :limit
    ]


def list_of_group(
    user_id: int, key: int | None, limit: int, *, kind: Kind, subject_id: int
) -> list[Item]:
    """Returns the shown notifications of one group, the newest first."""
    group_id = find_groups([Key(user_id, kind, subject_id, 0)]).get((user_id, kind, subject_id), 0)
    rows = newest_of(
        Notification.objects.filter(state=State.SHOWN, id__lt=key or MAX_ID), "group_id", group_id
    )
    return [
        Item(id, kind, subject_id, 1, [actor_id], *rest)
        for id, actor_id, *rest in rows.values_list("id", "actor_id", *_ITEM_COLUMNS)[:limit]
    ]


def list_newest_ids(user_id: int, *, after: int, up_to: int, limit: int) -> list[int]:
    """Returns the ids of the newest shown notifications in a range of ids."""
    condition = " AND state = 0 AND id > %(after)s"
    listed = " UNION ALL ".join(
        _OF_KIND_SQL.format(
            kind=kind, table="notifications_notification", id="id", condition=condition
        )
        for kind in KINDS
    )
    statement = _IDS_SQL.format(listed=listed)
    rows = fetch(
        "notifications", statement, user_id=user_id, after=after, key=up_to + 1, limit=limit
    )
    return [id for (id,) in rows]


def find_received(ids: Collection[int], *, with_held: bool = False) -> list[tuple[int, Item]]:
    """Returns the visible notifications among the ids, each with its recipient."""
    rows = Notification.objects.filter(
        _IS_SHOWN | _IS_HELD if with_held else _IS_SHOWN, id__in=ids
    ).values_list("user_id", "id", "kind", "group__subject_id", "actor_id", *_ITEM_COLUMNS)
    return [
        (user_id, Item(id, cast(Kind, kind), subject_id, 1, [actor_id], *rest))
        for user_id, id, kind, subject_id, actor_id, *rest in rows
    ]


def _list_of_actor(
    user_id: int, actor_id: int, selection: Selection, key: int | None, limit: int
) -> list[Item]:
    is_message = Q(chat_id__gt=NO_CHAT)
    rows = Notification.objects.filter(
        (Q(kind__in=selection.kinds) & ~is_message)
        | (Q(kind__in=selection.message_kinds) & is_message),
        _IS_HELD if selection.is_held else _IS_SHOWN,
        user_id=user_id,
        id__lt=key or MAX_ID,
    )
    rows = by_index(rows, "actor_id", actor_id, ("-actor_id", "-user_id", "-id"))
    values = rows.values_list("id", "kind", "group__subject_id", *_ITEM_COLUMNS)
    return [
        Item(id, cast(Kind, kind), subject_id, 1, [actor_id], *rest)
        for id, kind, subject_id, *rest in values[:limit]
    ]


def _list_of_kinds(user_id: int, selection: Selection, key: int | None, limit: int) -> list[Item]:
    """Lists the items of all selected kinds in one query."""
    statement = _select(selection)
    rows = fetch("notifications", statement, user_id=user_id, key=key or MAX_ID, limit=limit)
    return [
        Item(
            newest_id,
            kind,
            subject_id,
            num_actors,
            [id for id in actors if id is not None],
            bool(marked),
            short_id,
            held_state,
        )
        for newest_id, kind, subject_id, num_actors, marked, short_id, held_state, *actors in rows
    ]


@lru_cache(64)
def _select(selection: Selection) -> str:
    kinds = [kind for kind in KINDS if kind in selection.kinds or kind in selection.message_kinds]
    return (_GROUPED_SQL if selection.grouped else _SINGLE_SQL).format(
        listed=" UNION ALL ".join(_select_newest(kind, selection) for kind in kinds),
        actors=", ".join(
            _ACTOR_SQL.format(position=position) for position in range(MAX_NAMED_ACTORS)
        ),
    )


def _select_newest(kind: Kind, selection: Selection) -> str:
    chats = _narrow_by_chats(kind, selection)
    if selection.grouped and not chats:
        return _OF_KIND_SQL.format(
            kind=kind, table="notifications_group", id="newest_id", condition=""
        )
    state = "held_state = 0 AND state = 2" if selection.is_held else "state = 0"
    rows = _OF_KIND_SQL.format(
        kind=kind, table="notifications_notification", id="id", condition=f" AND {state}{chats}"
    )
    return _GROUPS_OF_SQL.format(rows) if selection.grouped else rows


def _narrow_by_chats(kind: Kind, selection: Selection) -> str:
    if kind not in selection.kinds:
        return _QUOTES_IN_CHATS_SQL if kind == "quote" else _IN_CHATS_SQL
    return (
        _OUTSIDE_CHATS_SQL
        if kind in ADDRESSED_KINDS and kind not in selection.message_kinds
        else ""
    )

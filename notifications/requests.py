"""Reads notification requests. Each represents a user whose notifications a policy holds."""

from collections.abc import Sequence
from typing import NamedTuple

import orjson
from django.db.models import QuerySet

from common.database.queries import fetch
from common.http.filtered_pages import Bounds, fill_page
from common.http.pagination import Page
from common.ids import MAX_ID, created_at
from common.times import format_time
from hydration.filters import apply_filters
from hydration.people import serialize_people
from hydration.read import load
from hydration.shapes import Json
from notifications.models import Request

# Requests, and the notifications of each, are counted up to this number.
MAX_COUNT = 100
_MAX_BATCH_SIZE = 300  # requests in one query

_NEWEST_HELD_SQL = f"""(
    SELECT id, group_id FROM notifications_notification
    WHERE user_id = listed.user_id AND actor_id = listed.actor_id AND held_state = 0
    ORDER BY id DESC LIMIT {MAX_COUNT}
) held"""  # noqa: S608 no user input
_WAITING_SQL = """(
    SELECT * FROM notifications_request
    WHERE user_id = %(user_id)s AND id < %(key)s AND answer = '' AND id > (
        SELECT coalesce(max(id), 0) FROM notifications_request
        WHERE user_id = %(user_id)s AND answer > '' AND answer = 'all'
    ) ORDER BY id DESC LIMIT %(limit)s
) listed"""
_COUNT_SQL = f"SELECT (SELECT count(*) FROM {_NEWEST_HELD_SQL}) FROM {_WAITING_SQL}"  # noqa: S608 no user input
_LIST_SQL = f"""
SELECT id, actor_id,
    (SELECT count(*) FROM {_NEWEST_HELD_SQL}),
    (SELECT max(id) FROM {_NEWEST_HELD_SQL}),
    (SELECT max((
        SELECT subject_id FROM notifications_group
        WHERE id = held.group_id AND kind IN ('mention', 'reply', 'quote')
    )) FROM {_NEWEST_HELD_SQL})
FROM {_WAITING_SQL} ORDER BY id DESC
"""  # noqa: S608 no user input


class RequestRow(NamedTuple):
    id: int
    actor_id: int
    num_held: int  # 0 if an older version has deleted the held notifications
    newest_id: int  # its newest notification
    tweet_id: int | None  # the actor's newest tweet that addresses the recipient

    @property
    def key(self) -> int:
        return self.id


def select_decided() -> QuerySet[Request]:
    """Selects the accepted or dismissed requests whose notifications are still being updated."""
    return Request.objects.filter(answer__gt="").order_by("user_id", "id")


def count_waiting(user_id: int) -> Json:
    rows = fetch("notifications", _COUNT_SQL, user_id=user_id, key=MAX_ID, limit=MAX_COUNT)
    counts = [count for (count,) in rows if count]
    return {"requests": len(counts), "notifications": sum(counts)}


def read_page(user_id: int, *, bounds: Bounds, limit: int) -> Page[Json]:
    return fill_page(
        lambda key, limit: _list(user_id, key, limit),
        lambda rows: _serialize_requests(rows, user_id),
        bounds=bounds,
        limit=limit,
        max_rows=_MAX_BATCH_SIZE,
    )


def find_request(user_id: int, request_id: int) -> Json | None:
    rows = [row for row in _list(user_id, min(request_id + 1, MAX_ID), 1) if row.id == request_id]
    return _serialize_requests(rows, user_id)[0] if rows else None


def _list(user_id: int, key: int | None, limit: int) -> list[RequestRow]:
    return [
        RequestRow(*row)
        for row in fetch(
            "notifications", _LIST_SQL, user_id=user_id, key=key or MAX_ID, limit=limit
        )
    ]


def _serialize_requests(rows: Sequence[RequestRow], user_id: int) -> list[Json | None]:
    """Returns each request's JSON, or None if the user may not see its actor."""
    actors = serialize_people([row.actor_id for row in rows], viewer_id=user_id)
    people = {int(actor["id"]): actor for actor in actors}
    entries = load([row.tweet_id for row in rows if row.tweet_id], viewer_id=user_id)
    entries = apply_filters(entries, "notifications", viewer_id=user_id, may_hide=False)
    tweets = {tweet.entry_id: orjson.loads(tweet.json) for tweet in entries if tweet.is_visible}
    return [
        {
            "id": str(row.id),
            "actor": people[row.actor_id],
            "count": row.num_held,
            "tweet": tweets.get(row.tweet_id or 0),
            "created_at": format_time(created_at(row.id)),
            "updated_at": format_time(created_at(row.newest_id)),
        }
        if row.num_held and row.actor_id in people
        else None
        for row in rows
    ]

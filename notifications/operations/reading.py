"""The operations that list notifications, mark them as read, and delete them."""

from collections.abc import Sequence
from functools import partial
from typing import Unpack, cast

from common.http.filtered_pages import Bounds, LowerBoundsQuery
from common.http.pagination import DEFAULT_LIMIT
from common.ids import MAX_ID, require_id
from grpc_services.clients.notifications import Kind, Unread
from hydration.shapes import Json
from hydration.shapes.tweets import TWEET_EXAMPLE
from hydration.shapes.users import USER_EXAMPLE
from notifications import lists, selectors, serializers, services
from notifications.models import KINDS
from notifications.pages import read_page, serialize_page
from operations import responses
from operations.declaring import SignedIn, operation

_NOTIFICATION_EXAMPLE = {
    "id": "923456789012345690",
    "app_id": "901813270519808",
    "kind": "like",
    "actors": [USER_EXAMPLE],
    "count": 1,
    "tweet": TWEET_EXAMPLE,
    "created_at": "2026-11-23T07:31:00.000Z",
    "read": False,
}


@operation(
    "GET /users/me/notifications",
    scope="read",
    query=serializers.ListQuery,
    response=serializers.NotificationsAnswer,
    returns=responses.NotificationPage,
    response_example={"notifications": [_NOTIFICATION_EXAMPLE], "next": None},
)
def list_notifications(
    caller: SignedIn,
    kinds: str = "",
    grouped: bool = False,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    messages: bool = True,
    actor_id: str | None = None,
    held: bool = False,
    **lower: Unpack[LowerBoundsQuery],
) -> bytes:
    """My notifications.

    The newest comes first.
    """
    selection = lists.Selection(
        kinds=read_kinds(kinds),
        message_kinds=read_kinds(kinds) if messages else (),
        grouped=grouped,
        actor_id=None if actor_id is None else min(int(actor_id), MAX_ID),
        is_held=held,
    )
    find = partial(lists.list_items, caller.viewer_id, selection)
    bounds = Bounds.read(cursor=cursor, **lower)
    return serialize_page(read_page(caller.viewer_id, find, bounds=bounds, limit=limit))


@operation(
    "GET /users/me/notifications/unread",
    id="count_unread_notifications",
    scope="read",
    query=serializers.MessagesQuery,
    response=serializers.UnreadAnswer,
    response_example={"unread": 3},
)
def count_unread(caller: SignedIn, messages: bool = True) -> Json:
    """The number of my unread notifications."""
    unread = selectors.count_unread([caller.viewer_id]).get(caller.viewer_id, Unread())
    return {"unread": unread.total if messages else unread.total - unread.messages}


@operation(
    "POST /users/me/notifications/read",
    id="mark_notifications_read",
    scope="write",
    body=serializers.ReadBody,
    response=serializers.UnreadAnswer,
    errors=[404],
    request_example={"up_to": _NOTIFICATION_EXAMPLE["id"]},
    response_example={"unread": 0},
)
def mark_read(caller: SignedIn, up_to: str, messages: bool = True) -> Json:
    """Mark my notifications as read.

    Marks all notifications up to an id. The read position never moves back, so a lower id than
    before has no effect. The response has the remaining unread count.
    """
    last_id = require_id(up_to, "notification")
    mark = services.mark_read if messages else services.mark_read_outside_chats
    return {"unread": mark(user_id=caller.viewer_id, up_to=last_id)}


@operation(
    "POST /users/me/notifications/read-each",
    id="mark_each_notification_read",
    scope="write",
    body=serializers.ReadEachBody,
    response=serializers.UnreadAnswer,
    errors=[404],
    request_example={"ids": [_NOTIFICATION_EXAMPLE["id"]]},
    response_example={"unread": 2},
)
def mark_each_read(caller: SignedIn, ids: Sequence[str]) -> Json:
    """Mark some of my notifications as read.

    Older notifications stay unread, even in the same group. The response has the remaining unread
    count.
    """
    seen_ids = [require_id(id, "notification") for id in ids]
    return {"unread": services.mark_each_read(user_id=caller.viewer_id, ids=seen_ids)}


@operation(
    "DELETE /users/me/notifications/{notification_id}",
    id="delete_notification",
    errors=[405],
    scope="write",
    query=serializers.GroupedQuery,
)
def delete(caller: SignedIn, notification_id: str, grouped: bool = False) -> None:
    """Delete a notification.

    With `grouped=true`, it also deletes the older notifications of its group.
    """
    services.drop(
        user_id=caller.viewer_id,
        notification_id=require_id(notification_id, "notification"),
        grouped=grouped,
    )


def read_kinds(text: str) -> tuple[Kind, ...]:
    names = cast(list[Kind], text.split(",")) if text else KINDS
    return tuple(kind for kind in KINDS if ("moderation" if kind == "report" else kind) in names)

"""Internal operations on notifications, for the Mastodon API.

Their notification ids and cursors are the short ids that Mastodon apps need: see
`services.short_ids`.
"""

from collections.abc import Sequence
from functools import partial
from typing import Unpack

import orjson

from common.errors import no_such
from common.http.filtered_pages import Bounds, FindRows, LowerBoundsQuery
from common.http.pagination import DEFAULT_LIMIT, Page
from common.ids import require_id
from grpc_services.clients.notifications import Kind
from hydration.shapes import Json
from notifications import lists, selectors, serializers, services
from notifications.models import ADDRESSED_KINDS
from notifications.operations.reading import read_kinds
from notifications.pages import read_page, serialize_page
from notifications.services import short_ids
from operations import responses
from operations.declaring import SignedIn, operation


@operation(
    "GET",
    internal=True,
    scope="read",
    query=serializers.AppListQuery,
    returns=responses.NotificationPage,
)
def list_for_app(
    caller: SignedIn,
    kinds: str,
    grouped: bool = False,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    actor_id: str | None = None,
    with_held: bool = False,
    **lower: Unpack[LowerBoundsQuery],
) -> bytes:
    read = lists.list_with_held if with_held else lists.list_items
    find = partial(read, caller.viewer_id, _select(kinds, grouped, actor_id))
    return _serialize_app_page(
        caller.viewer_id, find, Bounds.read(cursor=cursor, **lower), limit, with_brief_actors=True
    )


@operation(
    "GET",
    internal=True,
    scope="read",
    query=serializers.NotificationQuery,
    returns=responses.NotificationResponse,
)
def get_notification(caller: SignedIn, notification_id: str) -> Json:
    id = short_ids.find_id(caller.viewer_id, require_id(notification_id, "notification"))
    received = lists.find_received([id] if id else [], with_held=True)
    items = [item for user_id, item in received if user_id == caller.viewer_id]
    page = read_page(caller.viewer_id, lambda *_: items, bounds=Bounds(), limit=1)
    if not page.items:
        raise no_such("notification")
    return {"notification": orjson.loads(page.items[0])}


@operation(
    "GET",
    internal=True,
    scope="read",
    query=serializers.GroupQuery,
    returns=responses.NotificationPage,
)
def list_group(
    caller: SignedIn,
    kind: Kind,
    tweet_id: str = "0",
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
) -> bytes:
    """Lists the notifications of a group: the likes or the reposts of a tweet, or the follows."""
    find = partial(lists.list_of_group, caller.viewer_id, kind=kind, subject_id=int(tweet_id))
    return _serialize_app_page(caller.viewer_id, find, Bounds.read(cursor=cursor), limit)


@operation("GET", internal=True, scope="read", query=serializers.UnreadQuery)
def count_unread_of_kinds(
    caller: SignedIn,
    kinds: str,
    limit: int,
    grouped: bool = False,
    actor_id: str | None = None,
    with_held: bool = False,
) -> Json:
    """Counts the unread notifications among the newest `limit` of these kinds."""
    read_up_to = selectors.get_read_positions(caller.viewer_id).read_up_to
    read = lists.list_with_held if with_held else lists.list_items
    items = read(caller.viewer_id, _select(kinds, grouped, actor_id), None, limit)
    return {"unread": sum(item.id > read_up_to and not item.marked_read for item in items)}


@operation("GET", internal=True, scope="read")
def get_read_position(caller: SignedIn) -> Json:
    id = selectors.get_read_positions(caller.viewer_id).read_up_to
    if not id:
        return {"read_up_to": None, "app_id": None}
    return {
        "read_up_to": str(id),
        "app_id": str(short_ids.last_short_id_up_to(caller.viewer_id, id)),
    }


@operation("POST", internal=True, scope="write", body=serializers.ReadPositionBody)
def save_read_position(caller: SignedIn, up_to: str) -> None:
    last_id = short_ids.last_id_up_to(caller.viewer_id, require_id(up_to, "notification"))
    services.mark_read(user_id=caller.viewer_id, up_to=last_id)


@operation("POST", internal=True, scope="write")
def clear(caller: SignedIn) -> None:
    services.clear(user_id=caller.viewer_id)


def _select(kinds: str, grouped: bool, actor_id: str | None = None) -> lists.Selection:
    """Builds a selection for apps, which treat every direct message as a mention."""
    selected_kinds = read_kinds(kinds)
    return lists.Selection(
        kinds=selected_kinds,
        message_kinds=ADDRESSED_KINDS if "mention" in selected_kinds else (),
        grouped=grouped,
        actor_id=None if actor_id is None else int(actor_id),
    )


def _serialize_app_page(
    user_id: int,
    find: FindRows[lists.Item],
    bounds: Bounds,
    limit: int,
    *,
    with_brief_actors: bool = False,
) -> bytes:
    """Returns a page's JSON. Its cursors and `bounds` are short ids, but `find` takes full ids."""
    id_bounds = Bounds(
        bounds.cursor and short_ids.first_id_from(user_id, bounds.cursor),
        bounds.lowest and short_ids.last_id_up_to(user_id, bounds.lowest),
        bounds.is_upwards,
    )
    seen_short_ids: dict[int, int | None] = {}

    def find_and_record_short_ids(key: int | None, limit: int) -> Sequence[lists.Item]:
        items = find(key, limit)
        seen_short_ids.update((item.id, item.short_id) for item in items)
        return items

    def to_short_id(id: int | None) -> int | None:
        return id and (seen_short_ids.get(id) or short_ids.last_short_id_up_to(user_id, id))

    page = read_page(
        user_id,
        find_and_record_short_ids,
        bounds=id_bounds,
        limit=limit,
        with_brief_actors=with_brief_actors,
    )
    return serialize_page(Page(page.items, to_short_id(page.next), to_short_id(page.previous)))

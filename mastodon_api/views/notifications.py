"""Notifications: single ones in version 1 of the API, and groups in version 2."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any, TypedDict

import orjson

from common.errors import no_such
from common.ids import parse_id
from grpc_services.domain.constants import MASTODON_TYPES
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import Account, serialize_account
from mastodon_api.entities.notifications import (
    GROUPED_KINDS,
    GroupedNotifications,
    Notification,
    serialize_group,
    serialize_notification,
)
from mastodon_api.entities.statuses import Status
from mastodon_api.ids import tweet_id_of
from mastodon_api.json_templates import find_notification_template
from mastodon_api.paging import (
    OTHER_PAGE_SIZES,
    PageSizes,
    read_limit,
    read_older_page,
    read_page,
)
from mastodon_api.presentation import Viewer, fill_templates, get_accounts, serialize_tweets
from notifications import operations as notifications
from operations import json_types

_COUNT_LIMITS = PageSizes(100, 1000)


class Count(TypedDict):
    count: int


@endpoint("GET /api/v1/notifications", scope="read:notifications")
def list_single(call: Call) -> list[Notification]:
    read = partial(notifications.list_for_app.with_raw_items, "notifications")
    items, site, viewer_id = _read_items(call, read, grouped=False), call.site, call.viewer_id
    templates = [find_notification_template(item, site, viewer_id) for item in items]
    return fill_templates(templates, site) or serialize_notifications(
        call, list(map(orjson.loads, items))
    )


@endpoint("GET /api/v1/notifications/<id:id>", scope="read:notifications")
def get_single(call: Call, id: str) -> Notification:
    return serialize_notifications(call, [_get_item(id)])[0]


@endpoint("POST /api/v1/notifications/<id:id>/dismiss", scope="write:notifications")
def dismiss_single(call: Call, id: str) -> None:
    notifications.delete(_get_item(id)["id"])


@endpoint("POST /api/v1/notifications/clear", scope="write:notifications")
@endpoint("POST /api/v2/notifications/clear", scope="write:notifications")
def clear(call: Call) -> None:
    notifications.clear()


@endpoint("GET /api/v1/notifications/unread_count", scope="read:notifications")
def count_single(call: Call) -> Count:
    return _count(call, grouped=False)


@endpoint("GET /api/v2/notifications/unread_count", scope="read:notifications")
def count_groups(call: Call) -> Count:
    return _count(call, grouped=_read_grouped(call))


@endpoint("GET /api/v2/notifications", scope="read:notifications")
def list_groups(call: Call) -> GroupedNotifications:
    grouped = _read_grouped(call)
    items = _read_items(call, notifications.list_for_app, grouped=grouped)
    return _serialize_groups(call, items, is_grouped=grouped)


@endpoint("GET /api/v2/notifications/<str:key>", scope="read:notifications")
def get_group(call: Call, key: str) -> GroupedNotifications:
    newest = _get_newest(call, key)
    cursor = str(int(newest["id"]) + 1)
    page = notifications.list_notifications(newest["kind"], grouped=True, cursor=cursor, limit=1)
    items = page["notifications"]
    is_grouped = not key.startswith("ungrouped-") and bool(items)
    return _serialize_groups(call, items if is_grouped else [newest], is_grouped=is_grouped)


@endpoint("GET /api/v2/notifications/<str:key>/accounts", scope="read:notifications")
def list_actors(call: Call, key: str) -> list[Account]:
    if (group := _read_key(call, key)) is None:
        items = [_get_newest(call, key)]
    else:
        items = read_older_page(call, notifications.list_group, OTHER_PAGE_SIZES, **group)[
            "notifications"
        ]
    return [serialize_account(item["actors"][0], call.site) for item in items]


@endpoint("POST /api/v2/notifications/<str:key>/dismiss", scope="write:notifications")
def dismiss_group(call: Call, key: str) -> None:
    notifications.delete(_get_newest(call, key)["id"], grouped=not key.startswith("ungrouped-"))


def serialize_notifications(
    viewer: Viewer, items: Sequence[json_types.Notification]
) -> list[Notification]:
    statuses, actors = statuses_by_tweet_id(viewer, items), _serialize_actors(viewer, items)
    return [
        serialize_notification(item, statuses, actors[item["actors"][0]["id"]]) for item in items
    ]


def _serialize_actors(
    viewer: Viewer, items: Sequence[json_types.Notification]
) -> dict[str, Account]:
    actors = {actor["id"]: actor for item in items for actor in item["actors"]}
    return get_accounts(actors.values(), viewer.site)


def _read_kinds(call: Call) -> str:
    """Returns the requested kinds. Do not pass on an empty result: it would mean all kinds."""
    call.require_user()
    types = set(call.params.texts("types") or MASTODON_TYPES.values()) - set(
        call.params.texts("exclude_types")
    )
    return ",".join(kind for kind, type in MASTODON_TYPES.items() if type in types)


def _read_grouped(call: Call) -> bool:
    """Returns whether to group. A request to group any groupable type groups all of them."""
    types = call.params.texts("grouped_types")
    is_grouped = not types or not GROUPED_KINDS.keys().isdisjoint(types)
    return is_grouped and not call.params.text("account_id")


def _read_with_held(call: Call) -> bool:
    """Returns whether to include held notifications. Apps open a request by `account_id` alone."""
    return bool(call.params.flag("include_filtered") or call.params.id("account_id"))


def _read_items(call: Call, read: Callable[..., Mapping[str, Any]], *, grouped: bool) -> list[Any]:
    kinds, actor_id = _read_kinds(call), call.params.id("account_id")
    if not kinds or actor_id == "0":
        return []
    selection: Json = {"kinds": kinds, "grouped": grouped, "actor_id": actor_id}
    page = read_page(call, read, OTHER_PAGE_SIZES, with_held=_read_with_held(call), **selection)
    return list(page["notifications"])


def _count(call: Call, *, grouped: bool) -> Count:
    kinds, limit = _read_kinds(call), read_limit(call, _COUNT_LIMITS)
    actor_id = call.params.id("account_id")
    if not kinds or actor_id == "0":
        return {"count": 0}
    response = notifications.count_unread_of_kinds(
        kinds, limit, grouped, actor_id, with_held=_read_with_held(call)
    )
    return {"count": response["unread"]}


def _get_item(id: str) -> json_types.Notification:
    item = notifications.get_notification(id)["notification"]
    if item["kind"] not in MASTODON_TYPES:
        raise no_such("notification")
    return item


def _read_key(call: Call, key: str) -> Json | None:
    """Returns the arguments that identify a group, or None for a single notification's key."""
    call.require_user()
    type, _, id = key.partition("-")
    if type == "ungrouped" and parse_id(id):
        return None
    tweet_id = tweet_id_of(parse_id(id.lstrip("0")) or 0) or None
    if type not in GROUPED_KINDS or (tweet_id is None) != (type == "follow"):
        raise no_such("notification")
    return {"kind": GROUPED_KINDS[type], "tweet_id": tweet_id and str(tweet_id)}


def _get_newest(call: Call, key: str) -> json_types.Notification:
    if (group := _read_key(call, key)) is None:
        return _get_item(key.partition("-")[2])
    items = notifications.list_group(**group, limit=1)["notifications"]
    if not items:
        raise no_such("notification")
    return items[0]


def statuses_by_tweet_id(
    viewer: Viewer, items: Sequence[json_types.Notification | json_types.NotificationRequest]
) -> dict[str, Status]:
    tweets = {item["tweet"]["id"]: item["tweet"] for item in items if item["tweet"]}
    return dict(zip(tweets, serialize_tweets(viewer, list(tweets.values())), strict=True))


def _serialize_groups(
    call: Call, items: Sequence[json_types.Notification], *, is_grouped: bool
) -> GroupedNotifications:
    return {
        "accounts": list(_serialize_actors(call, items).values()),
        "statuses": list(statuses_by_tweet_id(call, items).values()),
        "notification_groups": [serialize_group(item, is_grouped=is_grouped) for item in items],
    }

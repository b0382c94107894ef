"""Notifications, their groups, the notification policy and notification requests."""

from collections.abc import Mapping
from typing import NotRequired, TypedDict

from grpc_services.domain.constants import mastodon_type_of
from hydration.shapes import Json
from mastodon_api.entities.accounts import Account
from mastodon_api.entities.statuses import Status
from mastodon_api.ids import status_id
from operations import json_types

# Maps Mastodon's types of grouped notifications to our kinds.
GROUPED_KINDS = {"favourite": "like", "reblog": "repost", "follow": "follow"}
_ACTIONS = {"show": "accept", "hold": "filter", "drop": "drop"}


class Notification(TypedDict):
    id: str
    type: str
    created_at: str
    group_key: str
    account: Account
    status: NotRequired[Status]
    filtered: NotRequired[bool]


class NotificationGroup(TypedDict):
    group_key: str
    notifications_count: int
    type: str
    most_recent_notification_id: int
    page_min_id: str
    page_max_id: str
    latest_page_notification_at: str
    sample_account_ids: list[str]
    status_id: NotRequired[str]


class GroupedNotifications(TypedDict):
    accounts: list[Account]
    statuses: list[Status]
    notification_groups: list[NotificationGroup]


class PolicySummary(TypedDict):
    pending_requests_count: int
    pending_notifications_count: int


class NotificationPolicy(TypedDict):
    for_not_following: str
    for_not_followers: str
    for_new_accounts: str
    for_private_mentions: str
    for_limited_accounts: str
    summary: PolicySummary


class NotificationPolicyV1(TypedDict):
    filter_not_following: bool
    filter_not_followers: bool
    filter_new_accounts: bool
    filter_private_mentions: bool
    summary: PolicySummary


class NotificationRequest(TypedDict):
    id: str
    created_at: str
    updated_at: str
    account: Account
    notifications_count: str
    last_status: Status | None


def serialize_notification(
    item: json_types.Notification, statuses: Mapping[str, Status], actor: Account
) -> Notification:
    """Serializes one notification. `statuses` maps tweet ids to their statuses."""
    notification: Notification = {
        "id": item["app_id"],
        "type": mastodon_type_of(item),
        "created_at": item["created_at"],
        "group_key": _make_group_key(item, is_grouped=True),
        "account": actor,
    }
    if item["tweet"]:
        notification["status"] = statuses[item["tweet"]["id"]]
    if item.get("held"):
        notification["filtered"] = True
    return notification


def serialize_group(item: json_types.Notification, *, is_grouped: bool) -> NotificationGroup:
    group: NotificationGroup = {
        "group_key": _make_group_key(item, is_grouped=is_grouped),
        "notifications_count": item["count"],
        "type": mastodon_type_of(item),
        "most_recent_notification_id": int(item["app_id"]),
        # Apps request the next page with this id. A group is sorted by its newest notification, so
        # using the id of its oldest notification would skip other groups.
        "page_min_id": item["app_id"],
        "page_max_id": item["app_id"],
        "latest_page_notification_at": item["created_at"],
        "sample_account_ids": [actor["id"] for actor in item["actors"]],
    }
    if item["tweet"]:
        group["status_id"] = status_id(item["tweet"]["id"])
    return group


def serialize_policy(response: Json) -> NotificationPolicy:
    policy = response["policy"]
    return {
        "for_not_following": _ACTIONS[policy["not_following"]],
        "for_not_followers": _ACTIONS[policy["not_followers"]],
        "for_new_accounts": _ACTIONS[policy["new_accounts"]],
        "for_private_mentions": _ACTIONS[policy["messages"]],
        "for_limited_accounts": _ACTIONS[policy["limited_accounts"]],
        "summary": _serialize_summary(response["waiting"]),
    }


def serialize_policy_v1(response: Json) -> NotificationPolicyV1:
    policy = response["policy"]
    return {
        "filter_not_following": policy["not_following"] != "show",
        "filter_not_followers": policy["not_followers"] != "show",
        "filter_new_accounts": policy["new_accounts"] != "show",
        "filter_private_mentions": policy["messages"] != "show",
        "summary": _serialize_summary(response["waiting"]),
    }


def _serialize_summary(waiting: Json) -> PolicySummary:
    return {
        "pending_requests_count": waiting["requests"],
        "pending_notifications_count": waiting["notifications"],
    }


def _make_group_key(item: json_types.Notification, *, is_grouped: bool) -> str:
    type = mastodon_type_of(item)
    if is_grouped and type in GROUPED_KINDS and not item.get("held"):
        return f"{type}-{status_id(item['tweet']['id'] if item['tweet'] else '0')}"
    return f"ungrouped-{item['app_id']}"

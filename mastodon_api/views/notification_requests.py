"""The notification policy, and notification requests: held notifications, grouped by sender."""

from collections.abc import Sequence
from typing import Literal, TypedDict

from common.errors import no_such
from common.ids import parse_id
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import serialize_account
from mastodon_api.entities.notifications import (
    NotificationPolicy,
    NotificationPolicyV1,
    NotificationRequest,
    serialize_policy,
    serialize_policy_v1,
)
from mastodon_api.paging import OTHER_PAGE_SIZES, read_page
from mastodon_api.views.notifications import statuses_by_tweet_id
from notifications import operations as notifications
from operations import json_types

_Verdict = Literal["show", "hold", "drop"]
_VERDICTS: dict[str, _Verdict] = {"accept": "show", "filter": "hold", "drop": "drop"}
_VERDICT_BY_FLAG: dict[bool | None, _Verdict] = {False: "show", True: "hold"}


class Merged(TypedDict):
    merged: bool


@endpoint("GET /api/v2/notifications/policy", scope="read:notifications")
def get_policy(call: Call) -> NotificationPolicy:
    return serialize_policy(notifications.get_policy())


@endpoint("PATCH /api/v2/notifications/policy", scope="write:notifications")
@endpoint("PUT /api/v2/notifications/policy", scope="write:notifications")
def change_policy(call: Call) -> NotificationPolicy:
    call.require_user()
    if call.params.option("for_bots", _VERDICTS) not in (None, "show"):
        raise call.params.error("for_bots", "must be accept: use for_not_following instead")
    # Mastodon for iOS spells this name with a capital letter.
    ios_limited = call.params.option("for_Limited_accounts", _VERDICTS)
    response = notifications.change_policy(
        not_following=call.params.option("for_not_following", _VERDICTS),
        not_followers=call.params.option("for_not_followers", _VERDICTS),
        new_accounts=call.params.option("for_new_accounts", _VERDICTS),
        messages=call.params.option("for_private_mentions", _VERDICTS),
        limited_accounts=call.params.option("for_limited_accounts", _VERDICTS) or ios_limited,
    )
    return serialize_policy(response)


@endpoint("GET /api/v1/notifications/policy", scope="read:notifications")
def get_policy_v1(call: Call) -> NotificationPolicyV1:
    return serialize_policy_v1(notifications.get_policy())


@endpoint("PATCH /api/v1/notifications/policy", scope="write:notifications")
@endpoint("PUT /api/v1/notifications/policy", scope="write:notifications")
def change_policy_v1(call: Call) -> NotificationPolicyV1:
    call.require_user()
    response = notifications.change_policy(
        not_following=_VERDICT_BY_FLAG.get(call.params.flag("filter_not_following")),
        not_followers=_VERDICT_BY_FLAG.get(call.params.flag("filter_not_followers")),
        new_accounts=_VERDICT_BY_FLAG.get(call.params.flag("filter_new_accounts")),
        messages=_VERDICT_BY_FLAG.get(call.params.flag("filter_private_mentions")),
    )
    return serialize_policy_v1(response)


@endpoint("GET /api/v1/notifications/requests", scope="read:notifications")
def list_requests(call: Call) -> list[NotificationRequest]:
    call.require_user()
    return _serialize_requests(
        call, read_page(call, notifications.list_requests, OTHER_PAGE_SIZES)["requests"]
    )


@endpoint("GET /api/v1/notifications/requests/<id:id>", scope="read:notifications")
def get_request(call: Call, id: str) -> NotificationRequest:
    return _serialize_requests(call, [notifications.get_request(id)["request"]])[0]


@endpoint("GET /api/v1/notifications/requests/merged", scope="read:notifications")
def get_merged(call: Call) -> Merged:
    return {"merged": not notifications.get_merging()["is_merging"]}


@endpoint("POST /api/v1/notifications/requests/<id:id>/accept", scope="write:notifications")
def accept(call: Call, id: str) -> None:
    if not notifications.accept_requests(_valid_ids([id]))["answered"]:
        raise no_such("request")


@endpoint("POST /api/v1/notifications/requests/<id:id>/dismiss", scope="write:notifications")
def dismiss(call: Call, id: str) -> None:
    if not notifications.dismiss_requests(_valid_ids([id]))["answered"]:
        raise no_such("request")


@endpoint("POST /api/v1/notifications/requests/accept", scope="write:notifications")
def accept_many(call: Call) -> None:
    call.require_user()
    notifications.accept_requests(_valid_ids(call.params.ids("id")))


@endpoint("POST /api/v1/notifications/requests/dismiss", scope="write:notifications")
def dismiss_many(call: Call) -> None:
    call.require_user()
    notifications.dismiss_requests(_valid_ids(call.params.ids("id")))


def _valid_ids(ids: Sequence[str]) -> list[str]:
    """Drops numbers that cannot be ids, so that they are treated as unknown requests."""
    return [id for id in ids if parse_id(id)]


def _serialize_requests(
    call: Call, requests: Sequence[json_types.NotificationRequest]
) -> list[NotificationRequest]:
    statuses = statuses_by_tweet_id(call, requests)
    return [
        {
            "id": request["id"],
            "created_at": request["created_at"],
            "updated_at": request["updated_at"],
            "account": serialize_account(request["actor"], call.site),
            "notifications_count": str(request["count"]),
            "last_status": statuses[request["tweet"]["id"]] if request["tweet"] else None,
        }
        for request in requests
    ]

"""The operations on a user's notification policy, and on the requests that it causes."""

from collections.abc import Sequence
from typing import Unpack

from common.errors import no_such
from common.http.filtered_pages import Bounds, LowerBoundsQuery
from common.http.pagination import DEFAULT_LIMIT, BoundedQuery, serialize_cursors
from common.ids import require_id
from hydration.shapes import Json
from hydration.shapes.tweets import TWEET_EXAMPLE
from hydration.shapes.users import USER_EXAMPLE
from notifications import policy, requests, serializers, services
from notifications.models import RULES, Policy, Verdict
from operations import responses
from operations.declaring import SignedIn, operation

_POLICY_EXAMPLE = {
    "policy": dict.fromkeys(RULES, "show") | {"new_accounts": "hold"},
    "waiting": {"requests": 1, "notifications": 2},
}
_REQUEST_EXAMPLE = {
    "id": "923456789012345690",
    "actor": USER_EXAMPLE,
    "count": 2,
    "tweet": TWEET_EXAMPLE,
    "created_at": "2026-11-23T07:31:00.000Z",
    "updated_at": "2026-11-23T07:45:00.000Z",
}


@operation(
    "GET /users/me/notifications/policy",
    id="get_notification_policy",
    scope="read",
    response=serializers.NotificationPolicyAnswer,
    response_example=_POLICY_EXAMPLE,
)
def get_policy(caller: SignedIn) -> Json:
    """My policy for notifications, and how many wait because of it."""
    return _serialize_policy(policy.get_policy(caller.viewer_id))


@operation(
    "PATCH /users/me/notifications/policy",
    id="change_notification_policy",
    scope="write",
    body=serializers.NotificationPolicyBody,
    response=serializers.NotificationPolicyAnswer,
    request_example={"new_accounts": "hold"},
    response_example=_POLICY_EXAMPLE,
)
def change_policy(caller: SignedIn, /, **verdicts: Verdict | None) -> Json:
    """Change my policy for notifications.

    Rules that the body omits keep their values. The policy applies only to future notifications.
    """
    return _serialize_policy(
        services.change_policy(user_id=caller.viewer_id, actions_by_rule=verdicts)
    )


@operation(
    "GET /users/me/notifications/requests",
    id="list_notification_requests",
    scope="read",
    query=BoundedQuery,
    response=serializers.NotificationRequestsAnswer,
    returns=responses.NotificationRequestPage,
    response_example={"requests": [_REQUEST_EXAMPLE], "next": None},
)
def list_requests(
    caller: SignedIn,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    **lower: Unpack[LowerBoundsQuery],
) -> Json:
    """The users whose notifications my policy holds.

    The newest request comes first.
    """
    bounds = Bounds.read(cursor=cursor, **lower)
    page = requests.read_page(caller.viewer_id, bounds=bounds, limit=limit)
    return {"requests": page.items, **serialize_cursors(page)}


@operation(
    "GET /users/me/notifications/requests/{request_id}",
    id="get_notification_request",
    scope="read",
    response=serializers.NotificationRequestAnswer,
    returns=responses.NotificationRequestResponse,
    response_example={"request": _REQUEST_EXAMPLE},
)
def get_request(caller: SignedIn, request_id: str) -> Json:
    """One of my notification requests."""
    request = requests.find_request(caller.viewer_id, require_id(request_id, "request"))
    if request is None:
        raise no_such("request")
    return {"request": request}


@operation(
    "POST /users/me/notifications/requests/accept",
    id="accept_notification_requests",
    scope="write",
    body=serializers.NotificationRequestsBody,
    response=serializers.AnsweredAnswer,
    request_example={"ids": [_REQUEST_EXAMPLE["id"]]},
    response_example={"answered": 1},
)
def accept_requests(caller: SignedIn, ids: Sequence[str]) -> Json:
    """Accept notification requests.

    The held notifications are added to your list, and their senders become exempt from your policy.
    """
    return {"answered": services.accept_requests(user_id=caller.viewer_id, ids=[*map(int, ids)])}


@operation(
    "POST /users/me/notifications/requests/dismiss",
    id="dismiss_notification_requests",
    scope="write",
    body=serializers.NotificationRequestsBody,
    response=serializers.AnsweredAnswer,
    request_example={"ids": [_REQUEST_EXAMPLE["id"]]},
    response_example={"answered": 1},
)
def dismiss_requests(caller: SignedIn, ids: Sequence[str]) -> Json:
    """Dismiss notification requests.

    The held notifications are deleted. A later notification from the same user causes a new
    request.
    """
    return {"answered": services.dismiss_requests(user_id=caller.viewer_id, ids=[*map(int, ids)])}


@operation(
    "POST /users/me/notifications/requests/dismiss-all",
    id="dismiss_all_notification_requests",
    scope="write",
    body=serializers.AllNotificationRequestsBody,
    request_example={"up_to": _REQUEST_EXAMPLE["id"]},
)
def dismiss_all_requests(caller: SignedIn, up_to: str) -> None:
    """Dismiss all notification requests up to an id."""
    services.dismiss_all_requests(user_id=caller.viewer_id, up_to=int(up_to))


@operation("GET", internal=True, scope="read")
def get_merging(caller: SignedIn) -> Json:
    """Returns whether notifications of accepted requests are still missing from the list."""
    accepted_requests = requests.select_decided().filter(user_id=caller.viewer_id, answer="accept")
    return {"is_merging": accepted_requests.exists()}


def _serialize_policy(row: Policy) -> Json:
    return {"policy": row.verdicts, "waiting": requests.count_waiting(row.user_id)}

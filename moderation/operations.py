"""Operations for sending reports, and for reading and appealing moderators' actions."""

from collections.abc import Sequence

from common.http.pagination import DEFAULT_LIMIT, PageQuery, format_cursor, read_cursor
from common.idempotency import key_header
from common.ids import require_id
from common.tokens.suspension import read_token
from hydration.fields import example, serialize_shape
from hydration.shapes import Json
from hydration.shapes.tweets import TWEET_EXAMPLE
from hydration.shapes.users import AUTHOR_EXAMPLE
from moderation import selectors, serializers
from moderation.models import Reason
from moderation.services import deciding, reporting
from operations.declaring import NoToken, SignedIn, operation

# The label of each reason, for gateways.
REASONS = dict(Reason.choices)

_ACTIONS_EXAMPLE = {"actions": [example(serializers.ACTION)], "next": None}
_APPEAL_EXAMPLE = {"text": "My client sent it twice."}
_APPEALED_ACTION_EXAMPLE = {
    "action": example(serializers.ACTION) | {"answer": _APPEAL_EXAMPLE["text"]}
}
_TOKEN_EXAMPLE = {"token": "OTEy…"}


@operation(
    "POST /reports",
    scope="write",
    id="send_report",
    body=serializers.ReportBody,
    headers=[key_header("A request repeated with the same key sends no second report.")],
    response=serializers.ReportAnswer,
    errors=[404],
    request_example={
        "user_id": AUTHOR_EXAMPLE["id"],
        "reason": "spam",
        "tweet_ids": [TWEET_EXAMPLE["id"]],
    },
    response_example={"report": example(serializers.REPORT)},
)
def report(
    caller: SignedIn,
    reason: str,
    user_id: str | None = None,
    username: str = "",
    tweet_ids: Sequence[str] = (),
    text: str = "",
    idempotency_key: str | None = None,
    forward: bool = False,
) -> Json:
    """Report a user to the moderators.

    The moderators get a copy of the profile and the tweets. The user never learns who reported
    them. After a block in either direction, you can still report the user's public tweets, and
    those that address you.
    """
    row = reporting.report(
        reporter_id=caller.viewer_id,
        user_id=int(user_id) if user_id else reporting.get_user_id(username),
        reason=reason,
        tweet_ids=list(map(int, tweet_ids)),
        text=text,
        forward=forward,
        idempotency_key=idempotency_key,
    )
    return {"report": serializers.serialize_report(serializers.REPORT, row)}


@operation(
    "GET /reports",
    scope="read",
    query=PageQuery,
    response=serializers.ReportsAnswer,
    response_example={"reports": [example(serializers.OWN_REPORT)], "next": None},
)
def list_reports(caller: SignedIn, cursor: str | None = None, limit: int = DEFAULT_LIMIT) -> Json:
    """List my reports.

    The newest comes first. A report is deleted 30 days after the last decision on it.
    """
    page = selectors.list_reports(caller.viewer_id, cursor=read_cursor(cursor), limit=limit)
    reports = [serializers.serialize_report(serializers.OWN_REPORT, row) for row in page.items]
    return {"reports": reports, "next": format_cursor(page.next)}


@operation(
    "GET /users/me/moderation",
    scope="read",
    query=PageQuery,
    response=serializers.ActionsAnswer,
    response_example=_ACTIONS_EXAMPLE,
)
def list_actions(caller: SignedIn, cursor: str | None = None, limit: int = DEFAULT_LIMIT) -> Json:
    """Moderators' actions that concern me.

    The newest comes first.
    """
    return _list(caller.viewer_id, cursor, limit)


@operation(
    "POST /users/me/moderation/{action_id}/answer",
    scope="write",
    body=serializers.AnswerBody,
    response=serializers.ActionAnswer,
    errors=[409],
    request_example=_APPEAL_EXAMPLE,
    response_example=_APPEALED_ACTION_EXAMPLE,
)
def answer_action(caller: SignedIn, action_id: str, text: str) -> Json:
    """Answer a moderator's action.

    You can appeal each action once. Repeating the same text succeeds and changes nothing.
    """
    return _appeal(caller.viewer_id, action_id, text)


@operation(
    "POST /suspension/actions",
    body=serializers.SuspendedPageBody,
    response=serializers.ActionsAnswer,
    errors=[401],
    request_example=_TOKEN_EXAMPLE,
    response_example=_ACTIONS_EXAMPLE,
)
def list_actions_suspended(caller: NoToken, token: str, cursor: str | None = None) -> Json:
    """Moderators' actions that concern me, while I am suspended."""
    return _list(read_token(token), cursor, DEFAULT_LIMIT)


@operation(
    "POST /suspension/actions/{action_id}/answer",
    body=serializers.SuspendedAnswerBody,
    response=serializers.ActionAnswer,
    errors=[401, 409],
    request_example=_TOKEN_EXAMPLE | _APPEAL_EXAMPLE,
    response_example=_APPEALED_ACTION_EXAMPLE,
)
def answer_action_suspended(caller: NoToken, action_id: str, token: str, text: str) -> Json:
    """Answer a moderator's action, while I am suspended."""
    return _appeal(read_token(token), action_id, text)


def _list(user_id: int, cursor: str | None, limit: int) -> Json:
    page = selectors.list_actions(user_id, cursor=read_cursor(cursor), limit=limit)
    return {
        "actions": [serialize_shape(serializers.ACTION, action) for action in page.items],
        "next": format_cursor(page.next),
    }


def _appeal(user_id: int, action_id: str, text: str) -> Json:
    action = deciding.appeal(user_id=user_id, action_id=require_id(action_id, "action"), text=text)
    return {"action": serialize_shape(serializers.ACTION, action)}

"""Operations on whole threads, drafts and scheduled tweets. A scheduled tweet is a draft, too."""

from collections.abc import Sequence
from contextlib import suppress
from typing import TypedDict, Unpack

from common.errors import Unavailable
from common.http.pagination import DEFAULT_LIMIT, PageQuery, format_cursor, read_cursor
from common.idempotency import key_header
from common.ids import parse_id, require_id
from common.times import format_time, parse_time
from grpc_services.clients import media
from grpc_services.domain.confirmed_email import check_may_post
from hydration.shapes import Json
from hydration.shapes.tweets import TWEET_EXAMPLE
from operations import responses
from operations.declaring import SignedIn, operation
from tweets import examples, serializers
from tweets.models import Draft
from tweets.operations.shared import Cursor
from tweets.presentation import serialize_posted_thread
from tweets.selectors import drafts as selectors
from tweets.serializers import MessageAnswer
from tweets.services import threads
from tweets.services.drafts import saving

_POST_KEY_HEADER = key_header(
    "A request repeated with the same key within two days posts nothing and gets the "
    "tweets as they are then."
)
_SAVE_KEY_HEADER = key_header(
    "A request repeated with the same key within two days saves nothing and gets the "
    "draft, or 404 if it is gone."
)

_THREAD_EXAMPLE = {
    "parts": [{"content": tweet["content"]} for tweet in (TWEET_EXAMPLE, examples.REPLY)]
}
_TIME_EXAMPLE = {"scheduled_at": "2027-12-01T08:00:00.000Z"}
_POSTED_EXAMPLE = {
    "message": "tweets created",
    "tweets": [TWEET_EXAMPLE, TWEET_EXAMPLE | examples.REPLY],
}
_DRAFT_EXAMPLE: Json = {
    "id": "923489012345678901",
    **_THREAD_EXAMPLE,
    "reply_to": None,
    "visibility": None,
    "widest_visibility": "public",
    "recipient_ids": None,
    "group_id": None,
    "media": [],
    "scheduled_at": None,
    "failure": None,
    "updated_at": TWEET_EXAMPLE["created_at"],
}


class DraftArguments(TypedDict, total=False):
    parts: list[Json]
    reply_to: str | None
    visibility: str | None
    widest_visibility: str | None
    recipient_ids: list[str] | None
    group_id: str | None
    scheduled_at: str | None


@operation(
    "POST /threads",
    scope="write",
    headers=[_POST_KEY_HEADER],
    body=serializers.ThreadBody,
    response=serializers.PostedAnswer,
    returns=responses.PostedThreadResponse,
    errors=[403, 404],
    request_example=_THREAD_EXAMPLE,
    response_example=_POSTED_EXAMPLE,
)
def post_thread(
    caller: SignedIn,
    parts: list[Json],
    reply_to: str | None = None,
    visibility: str | None = None,
    idempotency_key: str | None = None,
    recipient_ids: list[str] | None = None,
    group_id: str | None = None,
) -> bytes:
    """Post a thread: all parts, or none.

    Each post replies to the previous post, and counts against the rate limit for tweets. With the
    visibility `mentioned`, a later post that does not mention anybody gets the recipients of the
    previous post.
    """
    check_may_post(caller.viewer_id)
    ids = threads.post_thread(
        user_id=caller.viewer_id,
        parts=parts,
        reply_to=parse_id(reply_to or ""),
        visibility=visibility or "",
        recipient_ids=list(map(int, recipient_ids or ())),
        group_id=parse_id(group_id or ""),
        idempotency_key=idempotency_key,
    )
    return serialize_posted_thread(ids, viewer_id=caller.viewer_id)


@operation(
    "POST /users/me/drafts",
    scope="write",
    headers=[_SAVE_KEY_HEADER],
    body=serializers.ThreadBody,
    response=serializers.DraftAnswer,
    errors=[404],
    request_example=_THREAD_EXAMPLE,
    response_example={"draft": _DRAFT_EXAMPLE},
)
def save_draft(
    caller: SignedIn, idempotency_key: str | None = None, **arguments: Unpack[DraftArguments]
) -> Json:
    """Save a tweet or a thread as a draft.

    Its uploads are kept as long as the draft.
    """
    return _save(caller, idempotency_key, arguments)


@operation(
    "POST /users/me/scheduled",
    scope="write",
    headers=[_SAVE_KEY_HEADER],
    body=serializers.ScheduleBody,
    response=serializers.DraftAnswer,
    errors=[403, 404],
    request_example=_THREAD_EXAMPLE | _TIME_EXAMPLE,
    response_example={"draft": _DRAFT_EXAMPLE | _TIME_EXAMPLE},
)
def schedule(
    caller: SignedIn, idempotency_key: str | None = None, **arguments: Unpack[DraftArguments]
) -> Json:
    """Schedule a tweet or a thread.

    The result is a draft with `scheduled_at`. Change or delete it at `/users/me/drafts/{draft_id}`.
    A poll starts when its tweet is posted. If posting is refused at the scheduled time, the draft
    is kept with a `failure`, and you get the notification `draft_failed`.
    """
    return _save(caller, idempotency_key, arguments)


@operation(
    "GET /users/me/drafts",
    scope="read",
    query=PageQuery,
    response=serializers.DraftsAnswer,
    response_example={"drafts": [_DRAFT_EXAMPLE], "next": None},
)
def list_drafts(caller: SignedIn, cursor: Cursor = None, limit: int = DEFAULT_LIMIT) -> Json:
    """One's drafts without a time, the last changed first."""
    page = selectors.list_unscheduled(caller.viewer_id, cursor=read_cursor(cursor), limit=limit)
    return {"drafts": _serialize_drafts(page.items), "next": format_cursor(page.next)}


@operation(
    "GET /users/me/scheduled",
    scope="read",
    query=serializers.ScheduledQuery,
    response=serializers.ScheduledAnswer,
    response_example={"scheduled": [_DRAFT_EXAMPLE | _TIME_EXAMPLE], "next": None},
)
def list_scheduled(
    caller: SignedIn, cursor: Cursor = None, limit: int = DEFAULT_LIMIT, simple: bool = False
) -> Json:
    """One's scheduled drafts, the soonest first."""
    page = selectors.list_scheduled(
        caller.viewer_id, cursor=read_cursor(cursor), limit=limit, only_simple=simple
    )
    return {"scheduled": _serialize_drafts(page.items), "next": format_cursor(page.next)}


@operation(
    "GET /users/me/drafts/{draft_id}",
    scope="read",
    response=serializers.DraftAnswer,
    response_example={"draft": _DRAFT_EXAMPLE},
)
def get_draft(caller: SignedIn, draft_id: str) -> Json:
    """One's draft, scheduled or not."""
    return _draft_response(
        selectors.get_own_draft(require_id(draft_id, "draft"), user_id=caller.viewer_id)
    )


@operation(
    "PATCH /users/me/drafts/{draft_id}",
    scope="write",
    body=serializers.DraftChangesBody,
    response=serializers.DraftAnswer,
    errors=[403, 409],
    request_example=_TIME_EXAMPLE,
    response_example={"draft": _DRAFT_EXAMPLE | _TIME_EXAMPLE},
)
def change_draft(caller: SignedIn, draft_id: str, **arguments: Unpack[DraftArguments]) -> Json:
    """Change one's draft, or set, move or cancel its time.

    A draft stays in its group until you name a `visibility` other than `usual`, `recipient_ids`, or
    another `group_id`, which may be empty.
    """
    id = require_id(draft_id, "draft")
    return _draft_response(
        saving.change_draft(
            draft_id=id, user_id=caller.viewer_id, **_parse_fields(caller, arguments)
        )
    )


@operation(
    "DELETE /users/me/drafts/{draft_id}",
    scope="write",
    response=MessageAnswer,
    errors=[409],
    response_example={"message": "draft deleted"},
)
def delete_draft(caller: SignedIn, draft_id: str) -> Json:
    """Delete one's draft, scheduled or not."""
    saving.delete_draft(draft_id=require_id(draft_id, "draft"), user_id=caller.viewer_id)
    return {"message": "draft deleted"}


@operation(
    "POST /users/me/drafts/{draft_id}/publish",
    scope="write",
    headers=[_POST_KEY_HEADER],
    response=serializers.PostedAnswer,
    returns=responses.PostedThreadResponse,
    errors=[403, 409, 422],
    response_example=_POSTED_EXAMPLE,
)
def post_draft(caller: SignedIn, draft_id: str, idempotency_key: str | None = None) -> bytes:
    """Post one's draft now, which deletes it."""
    id, viewer_id = require_id(draft_id, "draft"), caller.viewer_id
    check_may_post(viewer_id)
    ids = saving.post_draft(draft_id=id, user_id=viewer_id, idempotency_key=idempotency_key)
    return serialize_posted_thread(ids, viewer_id=viewer_id)


def _save(caller: SignedIn, key: str | None, arguments: DraftArguments) -> Json:
    draft = saving.save_draft(
        user_id=caller.viewer_id, idempotency_key=key, **_parse_fields(caller, arguments)
    )
    return _draft_response(draft)


def _parse_fields(caller: SignedIn, arguments: DraftArguments) -> saving.DraftFields:
    if arguments.get("scheduled_at"):
        check_may_post(caller.viewer_id)
    fields: saving.DraftFields = {}
    if "parts" in arguments:
        fields["parts"] = arguments["parts"]
    if (reply_to := arguments.get("reply_to")) is not None:
        fields["reply_to"] = parse_id(reply_to)
    if visibility := arguments.get("visibility"):
        fields["visibility"] = "" if visibility == "usual" else visibility
    if widest := arguments.get("widest_visibility"):
        fields["widest"] = widest
    if (recipient_ids := arguments.get("recipient_ids")) is not None:
        fields["recipient_ids"] = list(map(int, recipient_ids))
    if (group_id := arguments.get("group_id")) is not None:
        fields["group_id"] = parse_id(group_id)
    if (time := arguments.get("scheduled_at")) is not None:
        fields["scheduled_at"] = parse_time(time) if time else None
    return fields


def _draft_response(draft: Draft) -> Json:
    return {"draft": _serialize_drafts([draft])[0]}


def _serialize_drafts(rows: Sequence[Draft]) -> list[Json]:
    attachments = {}
    with suppress(Unavailable):
        attachments = media.get_attachments([id for draft in rows for id in draft.media_ids])
    return [
        {
            "id": str(draft.id),
            "parts": draft.parts,
            "reply_to": str(draft.reply_to) if draft.reply_to else None,
            "visibility": None
            if draft.widest_visibility and not draft.scheduled_at
            else draft.visibility or None,
            "widest_visibility": draft.widest_visibility,
            "recipient_ids": draft.recipient_ids and list(map(str, draft.recipient_ids)),
            "group_id": str(draft.group_id) if draft.group_id else None,
            "media": [
                attachment.serialize()
                for id in draft.media_ids
                if (attachment := attachments.get(id))
            ],
            "scheduled_at": format_time(draft.scheduled_at) if draft.scheduled_at else None,
            "failure": draft.failure or None,
            "updated_at": format_time(draft.updated_at),
        }
        for draft in rows
    ]

"""Scheduled statuses, which are the scheduled drafts that an app can represent.

Apps edit a scheduled status by deleting it and posting it anew. That would lose the later posts of
a thread, and the recipients that a direct message's text does not mention, so such drafts are left
out.
"""

from datetime import UTC, datetime
from typing import TypedDict

from accounts import operations as accounts
from common.errors import Invalid, no_such
from common.times import format_time
from grpc_services.domain.constants import GROUP, narrowest
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import VISIBILITIES, Visibility
from mastodon_api.entities.media import MediaAttachment, serialize_attachments
from mastodon_api.entities.statuses import is_sensitive
from mastodon_api.groups import add_word
from mastodon_api.ids import status_id
from mastodon_api.names import QUOTE_POLICIES
from mastodon_api.paging import STATUS_PAGE_SIZES, read_older_page
from mastodon_api.params import Params
from operations.json_types import warning_of
from tweets import operations as tweets

_DEFAULT_POLL_SECONDS = 24 * 3600


class PollParams(TypedDict):
    options: list[str]
    expires_in: int
    multiple: bool
    hide_totals: bool


class StatusParams(TypedDict):
    text: str
    visibility: Visibility
    sensitive: bool
    spoiler_text: str
    language: str | None
    media_ids: list[str]
    poll: PollParams | None
    in_reply_to_id: str | None
    quoted_status_id: str | None
    quote_approval_policy: str | None
    scheduled_at: None
    idempotency: None


class ScheduledStatus(TypedDict):
    id: str
    scheduled_at: str
    params: StatusParams
    media_attachments: list[MediaAttachment]


@endpoint("GET /api/v1/scheduled_statuses", scope="read:statuses")
def list_scheduled(call: Call) -> list[ScheduledStatus]:
    """Returns the scheduled statuses, soonest first."""
    drafts = read_older_page(call, tweets.list_scheduled, STATUS_PAGE_SIZES, simple=True)[
        "scheduled"
    ]
    return serialize_scheduled(drafts, call.site)


@endpoint("GET /api/v1/scheduled_statuses/<id:id>", scope="read:statuses")
def get(call: Call, id: str) -> ScheduledStatus:
    return serialize_scheduled([_get_draft(id)], call.site)[0]


@endpoint("PUT /api/v1/scheduled_statuses/<id:id>", scope="write:statuses")
def reschedule(call: Call, id: str) -> ScheduledStatus:
    _get_draft(id)
    draft = tweets.change_draft(id, scheduled_at=read_time(call.params))["draft"]
    return serialize_scheduled([draft], call.site)[0]


@endpoint("DELETE /api/v1/scheduled_statuses/<id:id>", scope="write:statuses")
def cancel(call: Call, id: str) -> None:
    tweets.delete_draft(_get_draft(id)["id"])


def read_time(params: Params) -> str:
    """Reads `scheduled_at`. A time without a zone is in UTC."""
    try:
        moment = datetime.fromisoformat(params.required("scheduled_at"))
        return format_time(moment if moment.tzinfo else moment.replace(tzinfo=UTC))
    except ValueError, OverflowError:
        raise Invalid("Record invalid") from None  # Mastodon's words, which clients compare


def serialize_scheduled(drafts: list[Json], site: str) -> list[ScheduledStatus]:
    groups = accounts.list_groups()["groups"] if any(draft["group_id"] for draft in drafts) else ()
    slugs = {group["id"]: group["slug"] for group in groups}
    return [_serialize(draft, slugs, site) for draft in drafts]


def _serialize(draft: Json, slugs: dict[str, str], site: str) -> ScheduledStatus:
    [post] = draft["parts"]
    text = post.get("content", "")
    visibility: str = narrowest(draft["visibility"], draft["widest_visibility"])
    if group_id := draft["group_id"]:  # the id stands in for the slug of a deleted group
        text, visibility = add_word(text, slugs.get(group_id) or group_id), GROUP
    warning_fields = {
        "sensitive": False,
        "content_warning": "",
        "media": post.get("media_ids"),
    } | post
    return {
        "id": draft["id"],
        "scheduled_at": draft["scheduled_at"],
        "params": {
            "text": text,
            "visibility": VISIBILITIES[visibility],
            "sensitive": is_sensitive(warning_fields),
            "spoiler_text": warning_of(warning_fields),
            "language": post.get("language") or None,
            "media_ids": post.get("media_ids", []),
            "poll": _serialize_poll(post["poll"]) if "poll" in post else None,
            "in_reply_to_id": draft["reply_to"] and status_id(draft["reply_to"]),
            "quoted_status_id": post.get("quote_of") and status_id(post["quote_of"]),
            "quote_approval_policy": QUOTE_POLICIES.get(post.get("quote_policy")),
            "scheduled_at": None,
            "idempotency": None,
        },
        "media_attachments": serialize_attachments(draft["media"], site),
    }


def _serialize_poll(poll: Json) -> PollParams:
    return {
        "options": poll["options"],
        "expires_in": poll.get("expires_in", _DEFAULT_POLL_SECONDS),
        "multiple": poll.get("multiple", False),
        "hide_totals": poll.get("hide_totals", False),
    }


def _get_draft(id: str) -> Json:
    draft: Json = tweets.get_draft(id)["draft"]
    if draft["scheduled_at"] is None or len(draft["parts"]) > 1 or draft["recipient_ids"]:
        raise no_such("scheduled status")
    return draft

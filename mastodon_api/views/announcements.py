"""The administrator's announcements."""

from typing import TypedDict

from accounts import operations as accounts
from common.text.html import adapt_site_html
from hydration.shapes import Json
from mastodon_api.endpoints import ANY_SCOPE, Call, endpoint
from mastodon_api.entities.accounts import EmptyList


class Announcement(TypedDict):
    id: str
    content: str
    starts_at: str
    ends_at: str | None
    all_day: bool
    published_at: str
    updated_at: str
    read: bool
    mentions: EmptyList
    statuses: EmptyList
    tags: EmptyList
    emojis: EmptyList
    reactions: EmptyList


@endpoint("GET /api/v1/announcements", scope=ANY_SCOPE)
def list_announcements(call: Call) -> list[Announcement]:
    return [_serialize(call, item) for item in accounts.list_announcements()["announcements"]]


@endpoint("POST /api/v1/announcements/<id:id>/dismiss", scope="write:accounts")
def dismiss(call: Call, id: str) -> None:
    accounts.mark_announcement_read(id)


def _serialize(call: Call, announcement: Json) -> Announcement:
    return {
        "id": announcement["id"],
        "content": adapt_site_html(announcement["html"], call.site),
        "starts_at": announcement["starts_at"],
        "ends_at": announcement["ends_at"],
        "all_day": False,
        "published_at": announcement["starts_at"],
        "updated_at": announcement["updated_at"],
        "read": announcement["read"],
        "mentions": [],
        "statuses": [],
        "tags": [],
        "emojis": [],
        "reactions": [],
    }

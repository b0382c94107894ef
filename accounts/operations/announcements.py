"""Operations on the administrator's announcements."""

from accounts import selectors, serializers, services
from accounts.models import Announcement
from common.ids import require_id
from common.text import markdown
from common.times import format_time
from hydration.shapes import Json
from operations.declaring import SignedIn, operation

_EXAMPLE = {
    "id": "1",
    "text": "We meet on **Friday**.",
    "html": '<p dir="auto">We meet on <strong>Friday</strong>.</p>',
    "starts_at": "2026-01-05T09:00:00.000Z",
    "ends_at": None,
    "updated_at": "2026-01-05T09:00:00.000Z",
    "read": False,
}


@operation(
    "GET /users/me/announcements",
    scope="read",
    response=serializers.AnnouncementsAnswer,
    response_example={"announcements": [_EXAMPLE]},
)
def list_announcements(caller: SignedIn) -> Json:
    """List the site's current announcements.

    The list has the newest 20, including those that you have read.
    """
    rows = selectors.list_announcements(caller.viewer_id)
    usernames = selectors.find_mentioned_names(row for row, _ in rows)
    return {"announcements": [_serialize(row, is_read, usernames) for row, is_read in rows]}


@operation("POST /users/me/announcements/{announcement_id}/read", scope="write")
def mark_announcement_read(caller: SignedIn, announcement_id: str) -> None:
    """Mark an announcement as read.

    Marking it twice is the same as marking it once.
    """
    services.mark_announcement_read(
        user_id=caller.viewer_id, announcement_id=require_id(announcement_id, "announcement")
    )


def _serialize(announcement: Announcement, is_read: bool, usernames: frozenset[str]) -> Json:
    return {
        "id": str(announcement.id),
        "text": announcement.text,
        "html": markdown.render_with_entities(announcement.text, usernames),
        "starts_at": format_time(announcement.starts_at),
        "ends_at": announcement.ends_at and format_time(announcement.ends_at),
        "updated_at": format_time(announcement.updated_at),
        "read": is_read,
    }

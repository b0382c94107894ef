"""Reads the administrator's announcements."""

from django.db.models import Exists, OuterRef

from accounts.models import Announcement, AnnouncementRead

MAX_ANNOUNCEMENTS = 20


def list_announcements(user_id: int) -> list[tuple[Announcement, bool]]:
    """Returns the current announcements, newest first, and whether the user has read each."""
    reads = AnnouncementRead.objects.filter(user_id=user_id, announcement=OuterRef("id"))
    announcements = Announcement.objects.current().annotate(is_read=Exists(reads))
    newest = announcements.order_by("-starts_at", "-id")[:MAX_ANNOUNCEMENTS]
    return [(announcement, vars(announcement)["is_read"]) for announcement in newest]

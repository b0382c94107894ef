"""Reads the administrator's announcements."""

from collections.abc import Iterable

from django.db.models import Exists, OuterRef

from accounts.models import Announcement, AnnouncementRead
from accounts.selectors.users import find_username_owners
from common.text import markdown

MAX_ANNOUNCEMENTS = 20


def list_announcements(user_id: int) -> list[tuple[Announcement, bool]]:
    """Returns the current announcements, newest first, and whether the user has read each."""
    reads = AnnouncementRead.objects.filter(user_id=user_id, announcement=OuterRef("id"))
    announcements = Announcement.objects.current().annotate(is_read=Exists(reads))
    newest = announcements.order_by("-starts_at", "-id")[:MAX_ANNOUNCEMENTS]
    return [(announcement, vars(announcement)["is_read"]) for announcement in newest]


def find_mentioned_names(announcements: Iterable[Announcement]) -> frozenset[str]:
    """Returns the mentioned usernames that lead to a profile, in lower case."""
    names = {name for row in announcements for name in markdown.find_usernames(row.text)}
    owners = find_username_owners(names) if names else {}
    return frozenset(name for name, owner in owners.items() if owner)

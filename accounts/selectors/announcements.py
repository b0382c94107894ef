"""Reads the administrator's announcements."""

from collections.abc import Iterable
from functools import cache

from django.db.models import Exists, OuterRef
from django.utils import timezone

from accounts.models import Announcement, AnnouncementRead
from accounts.selectors.users import find_username_owners
from common.database.queries import Param, fetch, to_sql
from common.text import markdown

MAX_ANNOUNCEMENTS = 20
_COLUMNS = ("id", "text", "starts_at", "ends_at", "updated_at")


def list_announcements(user_id: int) -> list[tuple[Announcement, bool]]:
    """Returns the current announcements, newest first, and whether the user has read each."""
    rows = fetch("accounts", _select_current(), user_id=user_id, now=timezone.now())
    return [
        (Announcement(**dict(zip(_COLUMNS, values, strict=True))), bool(is_read))
        for *values, is_read in rows
    ]


@cache
def _select_current() -> str:
    reads = AnnouncementRead.objects.filter(user_id=Param("user_id"), announcement=OuterRef("id"))
    newest = Announcement.objects.current(Param("now")).order_by("-starts_at", "-id")
    return to_sql(newest.values_list(*_COLUMNS, Exists(reads))[:MAX_ANNOUNCEMENTS])


def find_mentioned_names(announcements: Iterable[Announcement]) -> frozenset[str]:
    """Returns the mentioned usernames that lead to a profile, in lower case."""
    names = {name for row in announcements for name in markdown.find_usernames(row.text)}
    owners = find_username_owners(names) if names else {}
    return frozenset(name for name, owner in owners.items() if owner)

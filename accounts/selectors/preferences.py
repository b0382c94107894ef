"""Reads of preferences and featured hashtags."""

from collections.abc import Collection

from accounts.models import FeaturedTag, Preferences, User
from common.database.queries import find_row


def get_preferences(user_id: int) -> Preferences:
    return find_row(Preferences, user_id=user_id) or Preferences(user_id=user_id)


def find_page_languages(user_ids: Collection[int]) -> dict[int, str]:
    """Returns the language of each user who has chosen one."""
    rows = Preferences.objects.filter(user_id__in=user_ids).exclude(page_language="")
    return dict(rows.values_list("user_id", "page_language"))


def find_undiscoverable(user_ids: Collection[int]) -> set[int]:
    rows = Preferences.objects.filter(user_id__in=user_ids, discoverable=False)
    return set(rows.values_list("user_id", flat=True))


def find_trend_eligible(user_ids: Collection[int]) -> set[int]:
    """Returns the members whose tweets may trend: discoverable, active, unlocked, not limited."""
    users = User.objects.active().local().filter(id__in=user_ids, locked=False, limited=False)
    return set(users.values_list("id", flat=True)) - find_undiscoverable(user_ids)


def list_featured_tags(user_id: int) -> list[FeaturedTag]:
    return list(FeaturedTag.objects.filter(user_id=user_id).order_by("-id"))

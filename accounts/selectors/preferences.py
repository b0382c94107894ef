"""Reads of preferences and featured hashtags."""

from collections.abc import Collection

from accounts.models import FeaturedTag, Preferences


def get_preferences(user_id: int) -> Preferences:
    return Preferences.objects.filter(user_id=user_id).first() or Preferences(user_id=user_id)


def find_undiscoverable(user_ids: Collection[int]) -> set[int]:
    rows = Preferences.objects.filter(user_id__in=user_ids, discoverable=False)
    return set(rows.values_list("user_id", flat=True))


def list_featured_tags(user_id: int) -> list[FeaturedTag]:
    return list(FeaturedTag.objects.filter(user_id=user_id).order_by("-id"))

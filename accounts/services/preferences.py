"""Preferences, dismissed suggestions, the reading position, and featured hashtags."""

from django.utils import timezone

from accounts import permissions, selectors
from accounts.models import FeaturedTag
from accounts.services.owned import locked_owner
from common.database.transactions import with_new_id
from grpc_services.domain.constants import MAX_FEATURED_TAGS

MAX_DISMISSED = 500


def update_preferences(*, user_id: int, **changes: str | bool) -> None:
    with locked_owner(user_id):
        preferences = selectors.get_preferences(user_id)
        for name, value in changes.items():
            setattr(preferences, name, value)
        preferences.save()


def dismiss_suggestion(*, user_id: int, target_id: int) -> None:
    """Stops suggesting the target. Keeps only the newest `MAX_DISMISSED` targets. Idempotent."""
    with locked_owner(user_id):
        preferences = selectors.get_preferences(user_id)
        ids = list(dict.fromkeys([target_id, *preferences.dismissed]))[:MAX_DISMISSED]
        preferences.dismissed_ids = " ".join(map(str, ids))
        preferences.save()


def save_position(*, user_id: int, entry_id: int) -> None:
    """Saves the reading position. It may move back, because the user may scroll back."""
    with locked_owner(user_id):
        preferences = selectors.get_preferences(user_id)
        preferences.read_entry_id, preferences.read_at = entry_id, timezone.now()
        preferences.read_version += 1
        preferences.save()


def feature_tag(*, user_id: int, tag: str, name: str) -> None:
    """Adds a hashtag to the profile. `tag` is the case-folded name. Idempotent."""

    def write(id: int) -> None:
        with locked_owner(user_id):
            featured_tags = {row.tag for row in selectors.list_featured_tags(user_id)}
            if tag not in featured_tags:
                permissions.feature_one_more_tag.check(
                    num_featured=len(featured_tags), limit=MAX_FEATURED_TAGS
                )
                FeaturedTag.objects.create(id=id, user_id=user_id, tag=tag, name=name)

    with_new_id(write, model=FeaturedTag)


def unfeature_tag(*, user_id: int, tag: str) -> None:
    """Removes a hashtag from the profile. Idempotent."""
    with locked_owner(user_id):
        FeaturedTag.objects.filter(user_id=user_id, tag=tag).delete()

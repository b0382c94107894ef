"""Maintains a user's copies of avatar and header metadata: see `grpc_services.clients.media`."""

from collections.abc import Collection

from accounts.models import User
from common.database.transactions import atomic
from grpc_services.clients import media
from hydration.invalidate import Change, drop

# Each name is both a column of `User` and the `purpose` of the corresponding upload.
PROFILE_IMAGES: tuple[media.Purpose, ...] = ("avatar", "header")


def claim_profile_image(media_id: str, *, user_id: int, purpose: media.Purpose) -> str:
    """Claims the upload and returns the column's value, which is empty for an empty id.

    Raises `Invalid` if the media service refuses the claim.
    """
    if not media_id:
        return ""
    return media.dump(media.claim([int(media_id)], owner_id=user_id, purpose=purpose))


def refresh_profile_images(user_ids: Collection[int]) -> None:
    """Reloads the metadata from the media service, also for suspended users. Idempotent."""
    rows = User.objects.filter(id__in=user_ids).values_list(*PROFILE_IMAGES)
    current = media.get_attachments(
        [copy.id for row in rows for column in row for copy in media.load(column)]
    )
    with atomic("accounts"):
        users = User.objects.only(*PROFILE_IMAGES).lock(*user_ids).values()
        for user in users:
            user.avatar = media.dump(media.refresh_copies(media.load(user.avatar), current))
            user.header = media.dump(media.refresh_copies(media.load(user.header), current))
        User.objects.bulk_update(users, PROFILE_IMAGES)
    drop(Change(users=user_ids))

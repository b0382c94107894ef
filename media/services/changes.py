"""Changes to uploads that tweets and profiles must copy: alt texts, new URLs and removals."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from itertools import batched
from typing import Any

from django.db.models import F, QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from grpc_services.clients import accounts, tweets
from grpc_services.clients.contacts import has_block
from grpc_services.domain.group_writers import check_may_write
from media import permissions, selectors
from media.models import Media, State
from messaging.events import MediaChanged
from messaging.outbox import publish

# The number of uploads in one statement, one event or one call to their holders.
BATCH_SIZE = 200


def update_alt_and_focus(
    *, media_id: int, user_id: int, alt: str | None, focus: Mapping[str, float] | None
) -> Media:
    """Sets the alt text and the focus if they are given, even after the upload was posted."""
    upload = selectors.get_own_upload(media_id, user_id=user_id)
    if upload.purpose == "tweet" and (upload.holder_id or upload.claimed_at):
        for tweet in tweets.get_tweets_by_media([media_id]):
            if tweet.chat_id:
                is_under_block = has_block(user_id, tweet.recipient_ids)
                permissions.edit_alt_text_in_direct_message.check(is_under_block=is_under_block)
            elif tweet.group_id:
                check_may_write(tweet.group_id, user_id=user_id)
    values: dict[str, Any] = {} if alt is None else {"alt": alt}
    if focus is not None:
        values |= {"focus_x": focus["x"], "focus_y": focus["y"]}
    if values:
        change(Media.objects.filter(id=media_id), **values)
    return selectors.get_own_upload(media_id, user_id=user_id)


def rename(rows: QuerySet[Media], **values: Any) -> None:
    """Gives the files new names. The old URLs respond with 404 at once."""
    change(rows, generation=F("generation") + 1, **values)


def remove(rows: QuerySet[Media]) -> None:
    """Makes the uploads permanently inaccessible. The worker deletes their files."""
    change(rows, state=State.REMOVED, claimed_at=None, idempotency_key="")


def change(rows: QuerySet[Media], **values: Any) -> None:
    """Updates the rows and publishes `media.changed`, newest first, one batch per transaction."""
    rows = rows.exclude(state=State.REMOVED)
    for ids in batched(sorted(rows.values_list("id", flat=True), reverse=True), BATCH_SIZE):
        with atomic("media"):
            locked_rows = list(rows.filter(id__in=ids).order_by("-id").select_for_update())
            Media.objects.filter(id__in=[media.id for media in locked_rows]).update(
                version=F("version") + 1, **values
            )
            _publish([media for media in locked_rows if media.any_holder_id or media.claimed_at])


def _publish(rows: Collection[Media]) -> None:
    groups = defaultdict(list)
    for media in rows:
        groups[media.user_id, media.purpose].append(media.id)
    events = [
        MediaChanged(ids=tuple(ids), user_id=user_id, purpose=purpose, at=timezone.now())
        for (user_id, purpose), ids in groups.items()
    ]
    if events:
        publish(*events, service="media")


def apply_suspensions(user_ids: Collection[int]) -> None:
    """Hides the files of suspended users, and unhides the files of the other given users.

    It checks again after writing, because it may have overwritten another worker's newer state.
    """
    rows = Media.objects.filter(user_id__in=user_ids)
    if not rows.exists():
        return
    written_ids = None
    while (hidden_ids := accounts.find_hidden(user_ids).user_ids) != written_ids:
        rows.filter(is_hidden=False, user_id__in=hidden_ids).update(is_hidden=True)
        rows.filter(is_hidden=True).exclude(user_id__in=hidden_ids).update(is_hidden=False)
        written_ids = hidden_ids

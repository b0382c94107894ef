"""Hides the image of a link preview while all tweets that show it are by suspended users."""

from collections.abc import Collection

from django.db.models import Exists, OuterRef, QuerySet

from common.database.transactions import atomic
from grpc_services.clients import accounts
from grpc_services.clients.links import get_links
from media.models import NO_OWNER, LinkPreview, LinkUse, Media
from media.services.changes import BATCH_SIZE
from messaging import periodic


def lock_previews(ids: Collection[int]) -> list[int]:
    """Locks the previews that exist and returns their ids. All callers lock in the same order."""
    rows = LinkPreview.objects.filter(id__in=ids).order_by("id")
    return list(rows.select_for_update().values_list("id", flat=True))


def update_image_visibility(preview_ids: Collection[int]) -> None:
    """Hides or unhides the previews' images, according to the tweets that use them.

    Call it in the transaction that locked the previews and changed their `LinkUse` rows.
    """
    uses = LinkUse.objects.filter(preview=OuterRef("id"))
    rows = LinkPreview.objects.filter(id__in=preview_ids).exclude(picture_id=None)
    states = rows.annotate(is_used=Exists(uses), is_seen=Exists(uses.filter(is_hidden=False)))
    image_states = list(states.values_list("picture_id", "is_used", "is_seen"))
    hidden_ids = {id for id, is_used, is_seen in image_states if id and is_used and not is_seen}
    visible_ids = {id for id, _, _ in image_states if id} - hidden_ids
    Media.objects.filter(id__in=hidden_ids, is_hidden=False).update(is_hidden=True)
    Media.objects.filter(id__in=visible_ids, is_hidden=True).update(is_hidden=False)


def apply_suspensions(user_ids: Collection[int]) -> None:
    """Sets `is_hidden` on these users' `LinkUse` rows, according to whether each is suspended.

    It checks again after writing, because it may have overwritten another worker's newer state.
    """
    uses = LinkUse.objects.filter(user_id__in=user_ids)
    if not uses.exists():
        return
    written_ids = None
    while (hidden_ids := accounts.find_hidden(user_ids).user_ids) != written_ids:
        _mark(hidden_ids, is_hidden=True)
        _mark(set(user_ids) - hidden_ids, is_hidden=False)
        written_ids = hidden_ids


def _mark(user_ids: Collection[int], *, is_hidden: bool) -> None:
    outdated_uses = LinkUse.objects.filter(user_id__in=user_ids, is_hidden__in=[not is_hidden])
    while batch := dict(outdated_uses.values_list("id", "preview_id")[:BATCH_SIZE]):
        with atomic("media"):
            ids = lock_previews(set(batch.values()))
            LinkUse.objects.filter(id__in=batch, preview_id__in=ids).update(is_hidden=is_hidden)
            update_image_visibility(ids)


def _incomplete() -> QuerySet[LinkUse]:
    return LinkUse.objects.filter(user_id=None).order_by("user_id", "is_hidden")


@periodic.when(lambda now: _incomplete())
def complete_uses() -> None:
    """Backfills the author in a batch of `LinkUse` rows that an older release (format 4) wrote."""
    uses = list(_incomplete().only("id")[:BATCH_SIZE])
    if not uses:
        return
    links = get_links([use.id for use in uses])
    for use in uses:
        use.user_id = links[use.id].user_id if use.id in links else NO_OWNER
    LinkUse.objects.bulk_update(uses, ["user_id"])
    apply_suspensions({link.user_id for link in links.values()})

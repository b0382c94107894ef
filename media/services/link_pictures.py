"""Hides the picture of a link preview while only suspended users' tweets have it."""

from collections.abc import Collection

from django.db.models import Exists, OuterRef, QuerySet

from common.db import atomic
from grpc_services.clients import accounts
from grpc_services.clients.links import get_links
from media.models import NOBODY, LinkPreview, LinkUse, Media
from media.services.changes import BATCH
from messaging import periodic


def lock_previews(ids: Collection[int]) -> list[int]:
    """Returns the ids of those that exist. All callers lock in the same order."""
    rows = LinkPreview.objects.filter(id__in=ids).order_by("id")
    return list(rows.select_for_update().values_list("id", flat=True))


def update_pictures(preview_ids: Collection[int]) -> None:
    """In the transaction that has locked the previews and changed their uses."""
    uses = LinkUse.objects.filter(preview=OuterRef("id"))
    rows = LinkPreview.objects.filter(id__in=preview_ids).exclude(picture_id=None)
    states = rows.annotate(is_used=Exists(uses), is_seen=Exists(uses.filter(is_hidden=False)))
    found = list(states.values_list("picture_id", "is_used", "is_seen"))
    hidden = {id for id, is_used, is_seen in found if id and is_used and not is_seen}
    shown = {id for id, _, _ in found if id} - hidden
    Media.objects.filter(id__in=hidden, is_hidden=False).update(is_hidden=True)
    Media.objects.filter(id__in=shown, is_hidden=True).update(is_hidden=False)


def apply_suspensions(user_ids: Collection[int]) -> None:
    """Asks again after writing, because another worker may have written a newer answer before."""
    uses = LinkUse.objects.filter(user_id__in=user_ids)
    if not uses.exists():
        return
    written = None
    while (hidden := accounts.find_hidden(user_ids).user_ids) != written:
        _mark(hidden, is_hidden=True)
        _mark(set(user_ids) - hidden, is_hidden=False)
        written = hidden


def _mark(user_ids: Collection[int], *, is_hidden: bool) -> None:
    outdated = LinkUse.objects.filter(user_id__in=user_ids, is_hidden__in=[not is_hidden])
    while batch := dict(outdated.values_list("id", "preview_id")[:BATCH]):
        with atomic("media"):
            ids = lock_previews(set(batch.values()))
            LinkUse.objects.filter(id__in=batch, preview_id__in=ids).update(is_hidden=is_hidden)
            update_pictures(ids)


def _incomplete() -> QuerySet[LinkUse]:
    return LinkUse.objects.filter(user_id=None).order_by("user_id", "is_hidden")


@periodic.when(lambda now: _incomplete())
def complete_uses() -> None:
    """Gives a batch of the uses of format 4 their authors."""
    uses = list(_incomplete().only("id")[:BATCH])
    if not uses:
        return
    links = get_links([use.id for use in uses])
    for use in uses:
        use.user_id = links[use.id].user_id if use.id in links else NOBODY
    LinkUse.objects.bulk_update(uses, ["user_id"])
    apply_suspensions({link.user_id for link in links.values()})

"""Reads of drafts. Only its author can see a draft."""

from collections.abc import Collection
from itertools import accumulate

from django.db.models import QuerySet

from common.errors import no_such
from common.http.pagination import Page, cut_page
from common.ids import MAX_ID
from tweets import permissions
from tweets.models import Draft, DraftMedia

# A page ends early at this number, so that it fits into a gRPC response with all its alt texts.
MAX_UPLOADS_PER_PAGE = 1000


def get_own_draft(draft_id: int, *, user_id: int) -> Draft:
    draft = Draft.objects.filter(id=draft_id).first()
    if draft is None:
        raise no_such("draft")
    permissions.use_draft.check(user_id=user_id, author_id=draft.user_id)
    return draft


def list_unscheduled(user_id: int, *, cursor: int | None, limit: int) -> Page[Draft]:
    """Returns the user's unscheduled drafts, most recently changed first."""
    rows = Draft.objects.filter(user_id=user_id, scheduled_at=None)
    return _page(rows.filter(position__lt=cursor or MAX_ID).order_by("-position"), limit)


def list_scheduled(
    user_id: int, *, cursor: int | None, limit: int, only_simple: bool = False
) -> Page[Draft]:
    """Returns the user's scheduled drafts in the order in which they will be posted.

    `cursor` is a position, or the id of one of these drafts, by which Mastodon's apps page. The id
    of a draft that is gone is a position in the past, so the list begins again. That skips nothing,
    and repeats nothing if the draft was posted at its time.
    """
    rows = Draft.objects.filter(user_id=user_id).exclude(scheduled_at=None)
    if cursor is not None:
        cursor = rows.filter(id=cursor).values_list("position", flat=True).first() or cursor
    if only_simple:
        rows = rows.filter(parts__1__isnull=True, recipient_ids__isnull=True)
    return _page(rows.filter(position__gt=cursor or 0).order_by("position"), limit)


def find_failed(draft_ids: Collection[int]) -> set[int]:
    drafts = Draft.objects.filter(id__in=draft_ids).exclude(failure="")
    return set(drafts.values_list("id", flat=True))


def find_drafted_media(media_ids: Collection[int]) -> set[int]:
    return set(DraftMedia.objects.filter(pk__in=media_ids).values_list("pk", flat=True))


def _page(rows: QuerySet[Draft], limit: int) -> Page[Draft]:
    drafts = list(rows[: limit + 1])
    totals = accumulate(len(draft.media_ids) for draft in drafts[:limit])
    size = sum(total <= MAX_UPLOADS_PER_PAGE for total in totals)
    return cut_page(drafts, size, lambda draft: draft.position)

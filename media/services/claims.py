"""Records which tweet or profile uses an upload. `grpc_services.clients.media` has the protocol."""

from collections.abc import Collection, Sequence
from datetime import timedelta
from itertools import batched

from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from common.database.transactions import atomic
from common.errors import Invalid
from common.limits.media import MAX_PER_TWEET
from grpc_services.domain.attachments import fit_together
from media import permissions, selectors
from media.models import Media, State
from media.services.changes import BATCH_SIZE, change, rename
from messaging import periodic

# Within this time after a claim, the holder has stored its copy of the upload's metadata, or its
# request has failed.
CLAIM_DURATION = timedelta(minutes=2)

# The request field that holds the upload's id, by purpose. Errors are reported under it.
FIELD_BY_PURPOSE = {"tweet": "media_ids", "avatar": "avatar_id", "header": "header_id"}


def claim(ids: Sequence[int], *, owner_id: int, purpose: str) -> list[Media]:
    """Checks the uploads, and keeps them from being pruned until their holder is saved."""
    rows = Media.objects.filter(id__in=ids)
    with atomic("media"):
        own_uploads = {
            media.id: media
            for media in rows.order_by("-id").select_for_update()
            if permissions.use_upload.allows(
                user_id=owner_id, owner_id=media.user_id, state=media.state
            )
        }
        if problem := _find_problem(ids, own_uploads, purpose):
            raise Invalid.of_field(FIELD_BY_PURPOSE[purpose], problem)
        rows.update(claimed_at=timezone.now())
    return [own_uploads[id] for id in ids]


def _find_problem(ids: Sequence[int], own_uploads: dict[int, Media], purpose: str) -> str | None:
    if len(set(ids)) < len(ids):
        return _("must not name an upload twice")
    if len(own_uploads) < len(ids):
        return _("there is no such upload; upload the file again")
    for media in own_uploads.values():
        if media.purpose != purpose:
            return _("must be uploaded with the purpose %(purpose)s") % {"purpose": purpose}
        if media.state != State.READY:
            return _(media.error) or _(
                "the video or sound is still being processed; try again when it is ready"
            )
    if not fit_together([media.kind for media in own_uploads.values()]):
        problem = _(
            "must be at most %(limit)s files; a video, GIF or sound combines only with documents"
        )
        return problem % {"limit": MAX_PER_TWEET}
    return None


def keep_for_history(ids: Collection[int], *, tweet_id: int, visibility: str | None = None) -> None:
    """Records the uploads as belonging to the tweet's earlier versions, and claims them.

    When the claims are confirmed later, the uploads that the tweet still shows get their holder
    back. This function does not ask the tweets service, because an edit's request waits for it.
    """
    rows = Media.objects.filter(Q(holder_id=None) | Q(holder_id=tweet_id), id__in=ids)
    rows.filter(purpose="tweet", state=State.READY).update(
        holder_id=None,
        former_holder_id=tweet_id,
        unused_since=None,
        claimed_at=timezone.now(),
        **({"visibility": visibility} if visibility else {}),
    )


def _claimed() -> QuerySet[Media]:
    return Media.objects.filter(claimed_at__isnull=False, is_hidden=False)


@periodic.when(lambda now: _claimed().order_by("id"))
def confirm_claims() -> None:
    reconcile(_claimed())


def reconcile(rows: QuerySet[Media]) -> None:
    """Asks the holders which of the uploads they use, and records the result."""
    for ids in batched(sorted(rows.values_list("id", flat=True)), BATCH_SIZE):
        page = list(rows.filter(id__in=ids))
        uses = selectors.find_uses(page)
        for media in page:
            if media.id in uses:
                _record(media, uses[media.id])


def _record(media: Media, use: selectors.Use) -> None:
    """Records the use, unless the row has changed since it was read: the use may be outdated."""
    now = timezone.now()
    unchanged_row = Media.objects.filter(
        id=media.id, version=media.version, claimed_at=media.claimed_at
    )
    holder_id = use.holder_id or use.former_holder_id
    if holder_id is None:
        if media.any_holder_id is not None:
            release(unchanged_row)
        elif media.claimed_at and media.claimed_at < now - CLAIM_DURATION:
            unchanged_row.update(claimed_at=None)
        return

    with atomic("media"):
        if not unchanged_row.update(
            holder_id=use.holder_id,
            former_holder_id=use.former_holder_id,
            visibility=use.visibility,
            unused_since=None,
            claimed_at=None,
        ):
            return
        row = Media.objects.filter(id=media.id)
        if media.is_remote and use.copy:  # the post decides the alt text
            media.alt = use.copy.alt
            row.update(alt=media.alt)
        if media.any_holder_id not in (None, holder_id):
            rename(row)
        elif use.copy and use.copy != selectors.attachment_of(media):
            change(row)  # the holder's copy is outdated, so publish `media.changed`


def release(rows: QuerySet[Media]) -> None:
    """Marks the uploads as unused, and gives them new names.

    They are also marked as claimed, because the owner may be posting them again at this moment.
    """
    now = timezone.now()
    rename(
        rows, holder_id=None, former_holder_id=None, visibility="", unused_since=now, claimed_at=now
    )

"""Deletes unused uploads, the files of removed pictures, and what crashed requests left."""

import time
from collections.abc import Collection
from datetime import datetime, timedelta
from itertools import islice

from django.db.models import QuerySet
from django.utils import timezone

from common import media_limits, uploads
from common.batches import batched
from common.observability.metrics import ROWS_PRUNED
from grpc_services.clients import drafts, moderation
from media import files, names
from media.models import Media, State
from media.services.bans import add_file_digests
from media.services.changes import BATCH, remove
from media.services.claims import reconcile
from messaging import periodic
from messaging.pairing import storage
from messaging.pairing.rules import SAMPLE, Sample
from messaging.watches import Now

# Longer than the encoding of a video, and than the time between an upload and its row.
ABANDONED_AFTER = timedelta(minutes=30)
_MULTIPART_LASTS = timedelta(days=1)  # longer than storing the largest archive takes
_ASK_AGAIN_AFTER = timedelta(hours=1)

_next_sweep = 0.0


def _unused(now: datetime | Now) -> QuerySet[Media]:
    """Leaves out those of suspended users: accounts does not say which pictures they use."""
    return Media.objects.filter(
        state__in=(State.PROCESSING, State.READY, State.FAILED),
        unused_since__lt=now - timedelta(hours=media_limits.UNUSED_HOURS),
        claimed_at=None,
        is_hidden=False,
    ).order_by("state", "unused_since")


def _removed(now: datetime | Now) -> QuerySet[Media]:
    due = Media.objects.filter(state=State.REMOVED).exclude(kept_until__gt=now)
    return due.order_by("unused_since")


@periodic.when(_unused, _removed)
def prune_media() -> None:
    """One batch. The worker calls it, because the relay has no access to the storage.

    Its first sweep gives a storage without an id the site's. Beside another site's storage,
    nothing is deleted.
    """
    global _next_sweep
    _delete_removed()
    _remove_unused()
    if time.monotonic() >= _next_sweep:
        delete_abandoned()
        _next_sweep = time.monotonic() + ABANDONED_AFTER.total_seconds()


def _remove_unused() -> None:
    old = _unused(timezone.now())
    ids = list(old.values_list("id", flat=True)[:BATCH])
    if not ids or not storage.may_delete():
        return
    # A draft's uploads get another day. Drafts come first, because one may become a tweet now.
    old.filter(id__in=drafts.find_drafted_media(ids)).update(unused_since=timezone.now())
    batch = old.filter(id__in=ids)
    reconcile(batch)
    remove(batch)


def _delete_removed() -> None:
    """Keeps the files that a report shows: moderators alone can still load them."""
    now = timezone.now()
    ids = set(_removed(now).values_list("id", flat=True)[:BATCH])
    if not ids or not storage.may_delete():
        return
    add_file_digests(ids)
    reported = moderation.find_reported_media(ids)
    if reported:
        Media.objects.filter(id__in=reported).update(kept_until=now + _ASK_AGAIN_AFTER)
    for media in Media.objects.filter(id__in=ids - reported):
        files.delete(media.storage_keys)
        media.delete()
        ROWS_PRUNED.labels("media").inc()


def delete_abandoned() -> None:
    files.delete_work_folders(ABANDONED_AFTER)
    if not storage.may_delete():
        return
    for keys in batched(files.iter_keys(uploads.FOLDER), BATCH):
        files.delete(find_abandoned(keys))
    files.sweep_bucket(_MULTIPART_LASTS)


def find_abandoned(upload_keys: Collection[str]) -> list[str]:
    waiting = Media.objects.filter(state=State.PROCESSING, upload_key__in=upload_keys)
    others = set(upload_keys) - set(waiting.values_list("upload_key", flat=True))
    return [key for key in others if files.is_older(key, ABANDONED_AFTER)]


def find_named(file_keys: Collection[str]) -> set[str]:
    """Those of the keys that a row names."""
    ids = {names.find_id(key.rpartition("/")[2]) or 0 for key in file_keys}
    named = {key for one in Media.objects.filter(id__in=ids) for key in one.storage_keys}
    return named.intersection(file_keys)


def sample_files() -> Sample:
    keys = list(islice(files.iter_keys(files.FOLDER), SAMPLE))
    known = sum(len(find_named(batch)) for batch in batched(keys, BATCH))
    return Sample(known, len(keys) - known)

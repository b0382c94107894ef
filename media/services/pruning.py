"""Deletes unused uploads, the files of removed uploads, and the leftovers of crashed requests."""

import time
from collections.abc import Collection
from datetime import datetime, timedelta
from itertools import batched, islice

from django.db.models import QuerySet
from django.utils import timezone

from common.limits.media import UNUSED_HOURS
from common.observability.metrics import ROWS_PRUNED
from common.storage import uploads
from grpc_services.clients import drafts, moderation
from media import files, names
from media.models import Media, State
from media.services.bans import add_file_digests
from media.services.changes import BATCH_SIZE, remove
from media.services.claims import reconcile
from messaging import periodic
from messaging.pairing import storage
from messaging.pairing.rules import SAMPLE_SIZE, Sample
from messaging.watches import Now

# This is longer than encoding a video takes, and than the time from storing a file to creating its
# row.
ABANDONED_AFTER = timedelta(minutes=30)
_MAX_MULTIPART_AGE = timedelta(days=1)  # longer than storing the largest archive takes
_REPORT_RECHECK_INTERVAL = timedelta(hours=1)

_next_sweep = 0.0


def _unused(now: datetime | Now) -> QuerySet[Media]:
    """Selects old unused uploads.

    Suspended users are skipped, because the accounts service does not reveal which profile images
    they use.
    """
    return Media.objects.filter(
        state__in=(State.PROCESSING, State.READY, State.FAILED),
        unused_since__lt=now - timedelta(hours=UNUSED_HOURS),
        claimed_at=None,
        is_hidden=False,
    ).order_by("state", "unused_since")


def _removed(now: datetime | Now) -> QuerySet[Media]:
    due_rows = Media.objects.filter(state=State.REMOVED).exclude(kept_until__gt=now)
    return due_rows.order_by("unused_since")


@periodic.every(ABANDONED_AFTER.total_seconds())
@periodic.when(_unused, _removed)
def prune_media() -> None:
    """Prunes one batch. The worker calls it, because the relay has no access to the storage.

    Its first sweep writes the site id to a storage that has none. In another site's storage,
    nothing is deleted.
    """
    global _next_sweep
    _delete_removed()
    _remove_unused()
    if time.monotonic() >= _next_sweep:
        delete_abandoned()
        _next_sweep = time.monotonic() + ABANDONED_AFTER.total_seconds()


def _remove_unused() -> None:
    old_uploads = _unused(timezone.now())
    ids = list(old_uploads.values_list("id", flat=True)[:BATCH_SIZE])
    if not ids or not storage.may_delete():
        return
    # A draft's uploads are kept for another day. Drafts are checked before tweets, so that a draft
    # that is being posted right now is found as one or the other.
    old_uploads.filter(id__in=drafts.find_drafted_media(ids)).update(unused_since=timezone.now())
    batch = old_uploads.filter(id__in=ids)
    reconcile(batch)
    remove(batch)


def _delete_removed() -> None:
    """Deletes removed uploads, except files in a report, which only moderators can still load."""
    now = timezone.now()
    ids = set(_removed(now).values_list("id", flat=True)[:BATCH_SIZE])
    if not ids or not storage.may_delete():
        return
    add_file_digests(ids)
    reported_ids = moderation.find_reported_media(ids)
    if reported_ids:
        Media.objects.filter(id__in=reported_ids).update(kept_until=now + _REPORT_RECHECK_INTERVAL)
    for media in Media.objects.filter(id__in=ids - reported_ids):
        files.delete(media.storage_keys)
        media.delete()
        ROWS_PRUNED.labels("media").inc()


def delete_abandoned() -> None:
    files.delete_work_folders(ABANDONED_AFTER)
    if not storage.may_delete():
        return
    for keys in batched(files.iter_keys(uploads.FOLDER), BATCH_SIZE):
        files.delete(find_abandoned(keys))
    files.sweep_bucket(_MAX_MULTIPART_AGE)


def find_abandoned(upload_keys: Collection[str]) -> list[str]:
    waiting_videos = Media.objects.filter(state=State.PROCESSING, upload_key__in=upload_keys)
    unreferenced_keys = set(upload_keys) - set(waiting_videos.values_list("upload_key", flat=True))
    return [key for key in unreferenced_keys if files.is_older(key, ABANDONED_AFTER)]


def find_referenced(file_keys: Collection[str]) -> set[str]:
    """Returns the keys that a row refers to."""
    ids = {names.find_id(key.rpartition("/")[2]) or 0 for key in file_keys}
    referenced_keys = {
        key for media in Media.objects.filter(id__in=ids) for key in media.storage_keys
    }
    return referenced_keys.intersection(file_keys)


def sample_files() -> Sample:
    keys = list(islice(files.iter_keys(files.FOLDER), SAMPLE_SIZE))
    known_count = sum(len(find_referenced(batch)) for batch in batched(keys, BATCH_SIZE))
    return Sample(known_count, len(keys) - known_count)

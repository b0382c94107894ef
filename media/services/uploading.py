"""Takes an upload: converts an image at once, and leaves a video to the worker."""

import hashlib
import logging
from contextlib import suppress
from datetime import timedelta
from pathlib import Path

from django.db import IntegrityError
from django.db.models import Count, F, Q, Sum
from django.utils import timezone

from common import media_limits as limits
from common import uploads
from common.db import atomic, lock, with_new_id
from common.errors import OUTAGES, Invalid, TooMany, Unavailable
from common.idempotency import check_key, reused_key
from common.ids import first_id_at
from media import files, processing, selectors
from media.models import Media, State
from media.services.bans import check_file
from media.services.changes import remove
from media.services.storing import in_progress, store

log = logging.getLogger(__name__)

_ROUNDING = 0.001  # by which a client's fractions may exceed the image


def upload(
    upload_key: str,
    *,
    user_id: int,
    alt: str = "",
    purpose: str = "tweet",
    crop: str | None = None,
    key: str | None = None,
) -> Media:
    """`upload_key` is one of `common.uploads`. A repeated idempotency `key` returns its upload."""
    box = _read_crop(crop, purpose) if crop else None
    draft = Media(user_id=user_id, purpose=purpose, alt=alt, state=State.PROCESSING)
    with files.work_folder() as folder:
        source = _fetch(upload_key, folder)
        draft.upload_digest = files.digest_of(source)
        if key is not None:
            check_key(key)
            draft.request_hash = _hash(draft.upload_digest, f"{purpose} {box} {alt}")
        media = _find_repeated(draft, key)
        if media is None:
            check_file(draft.upload_digest, user_id=user_id)
            _check_quotas(draft)  # before the work, and again under a lock
            result = _process(source, folder, purpose, box)
            draft.kind = result.kind
            if isinstance(result, processing.Pending):
                uploads.keep(upload_key)
                draft.upload_key, draft.file_bytes = upload_key, source.stat().st_size
            else:
                draft.file_bytes = result.file.stat().st_size
            media = _create(draft, result, key)
    if media.upload_key != upload_key and uploads.find_at_hand(upload_key) is None:
        with suppress(Unavailable):  # then the worker deletes it
            files.delete([upload_key])
    return media


def _read_crop(text: str, purpose: str) -> processing.Crop:
    if purpose == "tweet":
        raise Invalid.of_field("crop", "needs the purpose avatar or header")
    with suppress(ValueError):
        left, top, width, height = map(float, text.split(","))
        sides = ((left, width), (top, height))
        if all(0 <= start < 1 and 0 < length <= 1 + _ROUNDING - start for start, length in sides):
            return left, top, min(width, 1 - left), min(height, 1 - top)
    raise Invalid.of_field("crop", "must be left,top,width,height as fractions inside the image")


def _fetch(upload_key: str, folder: Path) -> Path:
    try:
        return files.fetch(upload_key, folder)
    except FileNotFoundError:
        log.error("%s is missing: all processes must share one storage", upload_key)
        raise Unavailable("the file was lost on its way: try again later") from None


def _hash(digest: str, fields: str) -> str:
    return hashlib.sha256(bytes.fromhex(digest) + fields.encode()).hexdigest()


def _find_repeated(draft: Media, key: str | None) -> Media | None:
    if key is None:
        return None
    earlier = Media.objects.filter(user_id=draft.user_id, idempotency_key=key).first()
    if earlier and earlier.request_hash != draft.request_hash:
        raise reused_key()
    return earlier


def _process(
    source: Path, folder: Path, purpose: str, crop: processing.Crop | None
) -> processing.Processed | processing.Pending:
    try:
        return processing.process(source, folder, purpose=purpose, crop=crop)
    except processing.Refused as error:
        raise Invalid.of_field("file", str(error)) from None
    except processing.Busy as error:
        raise Unavailable(str(error)) from error


def _create(
    draft: Media, result: processing.Processed | processing.Pending, key: str | None
) -> Media:
    """The key is written last, so a repeated request never finds half an upload."""
    with_new_id(lambda id: _insert(draft, id), model=Media)
    try:
        if isinstance(result, processing.Processed):
            values = store(draft, result)
        else:
            values = {"due_at": timezone.now()}
        with atomic("media"):
            in_progress(draft).update(idempotency_key=key or "", **values)
    except Exception as error:
        with suppress(*OUTAGES):
            remove(in_progress(draft))
        if isinstance(error, IntegrityError) and (parallel := _find_repeated(draft, key)):
            return parallel
        raise
    return selectors.get_own(draft.id, user_id=draft.user_id)


def _insert(draft: Media, id: int) -> None:
    with atomic("media"):
        lock("media", f"uploads of {draft.user_id}")
        _check_quotas(draft)
        draft.id, draft.unused_since = id, timezone.now()
        draft.save(force_insert=True)


def _check_quotas(draft: Media) -> None:
    size = F("file_bytes") + F("preview_bytes")
    is_recent = Q(id__gte=first_id_at(timezone.now() - timedelta(days=1)))
    kept = Media.objects.filter(user_id=draft.user_id, state__in=(State.PROCESSING, State.READY))
    used = kept.aggregate(
        count=Count("id"),
        bytes=Sum(size, default=0),
        recent=Sum(size, filter=is_recent, default=0),
        videos=Count("id", filter=~Q(upload_key="")),
    )
    is_full = used["bytes"] + draft.file_bytes > limits.QUOTA_BYTES
    if is_full or used["count"] >= limits.QUOTA_UPLOADS:
        raise Invalid.of_field(
            "file",
            f"exceeds your quota of {limits.QUOTA_BYTES // limits.MEGABYTE:,} MB in "
            f"{limits.QUOTA_UPLOADS:,} files; deleting tweets frees their space a day later",
        )
    if used["recent"] + draft.file_bytes > limits.QUOTA_DAILY_BYTES:
        megabytes = limits.QUOTA_DAILY_BYTES // limits.MEGABYTE
        raise TooMany(f"you can upload {megabytes:,} MB a day: try again later", retry_after=3600)
    if draft.upload_key and used["videos"] >= limits.QUOTA_WAITING_VIDEOS:
        raise TooMany(
            f"{limits.QUOTA_WAITING_VIDEOS} of your videos are being processed: wait for one",
            retry_after=10,
        )

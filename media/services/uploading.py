"""Accepts an upload: stores an image or document at once, and leaves the others to the worker."""

import hashlib
import logging
from collections.abc import Collection
from contextlib import suppress
from datetime import timedelta
from pathlib import Path

from django.conf import settings
from django.db import IntegrityError
from django.db.models import Count, F, Q, Sum
from django.utils import timezone
from django.utils.translation import gettext as _

from common import documents
from common.database.transactions import atomic, lock, with_new_id
from common.errors import OUTAGES, Invalid, TooMany, Unavailable
from common.idempotency import check_key, reused_key
from common.ids import first_id_at
from common.languages import format_number
from common.limits import media as limits
from common.storage import uploads
from common.storage.checksums import hash_file
from grpc_services.clients import accounts
from media import files, permissions, processing, selectors
from media.models import Media, State
from media.services.bans import check_file
from media.services.changes import remove
from media.services.refusals import refusing_as
from media.services.storing import in_progress, store

log = logging.getLogger(__name__)

_CROP_TOLERANCE = 0.001  # a client's rounded fractions may exceed the image by this much


class UnwantedKind(Exception):
    def __init__(self, kind: str) -> None:
        super().__init__(kind)
        self.kind = kind


def upload(
    upload_key: str,
    *,
    user_id: int,
    file_name: str | None = None,
    alt: str = "",
    purpose: str = "tweet",
    crop: str | None = None,
    key: str | None = None,
    remote_kinds: Collection[str] = (),
    wait_seconds: float | None = None,
) -> Media:
    """Processes the file that is stored under `upload_key`, and returns its row.

    A file without a `file_name` cannot be a document.

    A repeated idempotency `key` returns the earlier upload. For the file of a remote post,
    `remote_kinds` has the permitted kinds, and any other raises `UnwantedKind`. `wait_seconds`
    replaces the usual limit on the wait for a free decoder.
    """
    box = _read_crop(crop, purpose) if crop else None
    new_media = Media(user_id=user_id, purpose=purpose, alt=alt, state=State.PROCESSING)
    new_media.is_remote = bool(remote_kinds)
    with files.work_folder() as folder:
        source = _fetch(upload_key, folder)
        new_media.upload_digest = hash_file(source)
        if key is not None:
            check_key(key)
            new_media.request_hash = _hash(new_media.upload_digest, f"{purpose} {box} {alt}")
        media = _find_repeated(new_media, key)
        if media is None:
            check_file(new_media.upload_digest, user_id=user_id)
            _check_quotas(new_media)  # fails early; `_insert` checks again under a lock
            with refusing_as("file"):
                result = processing.process(
                    source,
                    folder,
                    purpose=purpose,
                    crop=box,
                    extension=file_name and documents.extension_of(file_name),
                    wait_seconds=wait_seconds,
                )
            if remote_kinds and result.kind not in remote_kinds:
                raise UnwantedKind(result.kind)
            if result.kind == "file":
                permissions.upload_document.check(
                    registration=settings.REGISTRATION, is_moderator=accounts.is_moderator(user_id)
                )
            new_media.kind, new_media.name = result.kind, _name_of(result, file_name)
            if isinstance(result, processing.Pending):
                uploads.ensure_stored(upload_key)
                new_media.upload_key, new_media.file_bytes = upload_key, source.stat().st_size
            else:
                new_media.file_bytes = result.file.stat().st_size
            media = _create(new_media, result, key)
    if media.upload_key != upload_key and uploads.find_in_process(upload_key) is None:
        with suppress(Unavailable):  # if this fails, the worker's sweep deletes the file
            files.delete([upload_key])
    return media


def _name_of(result: processing.Processed | processing.Pending, file_name: str | None) -> str:
    if isinstance(result, processing.Processed) and result.kind == "file":
        return documents.make_name(file_name or "", result.file.suffix)
    return documents.make_name(file_name, ".m4a") if file_name and result.kind == "audio" else ""


def _read_crop(text: str, purpose: str) -> processing.Crop:
    if purpose == "tweet":
        # Only programs get this error.
        raise Invalid.of_field("crop", "needs the purpose avatar or header")
    with suppress(ValueError):
        left, top, width, height = map(float, text.split(","))
        sides = ((left, width), (top, height))
        if all(
            0 <= start < 1 and 0 < length <= 1 + _CROP_TOLERANCE - start for start, length in sides
        ):
            return left, top, min(width, 1 - left), min(height, 1 - top)
    raise Invalid.of_field("crop", _("must be left,top,width,height as fractions inside the image"))


def _fetch(upload_key: str, folder: Path) -> Path:
    try:
        return files.fetch(upload_key, folder)
    except FileNotFoundError:
        log.error("%s is missing: all processes must share one storage", upload_key)
        raise Unavailable.of_backend("the file was lost on its way: try again later") from None


def _hash(digest: str, fields: str) -> str:
    return hashlib.sha256(bytes.fromhex(digest) + fields.encode()).hexdigest()


def _find_repeated(new_media: Media, key: str | None) -> Media | None:
    if key is None:
        return None
    earlier_upload = Media.objects.filter(user_id=new_media.user_id, idempotency_key=key).first()
    if earlier_upload and earlier_upload.request_hash != new_media.request_hash:
        raise reused_key()
    return earlier_upload


def _create(
    new_media: Media, result: processing.Processed | processing.Pending, key: str | None
) -> Media:
    """Saves the row and the files.

    The idempotency key is written last, so that a retry never finds an incomplete upload.
    """
    with_new_id(lambda id: _insert(new_media, id), model=Media)
    try:
        if isinstance(result, processing.Processed):
            values = store(new_media, result)
        else:
            values = {"due_at": timezone.now()}
        with atomic("media"):
            in_progress(new_media).update(idempotency_key=key or "", **values)
    except Exception as error:
        with suppress(*OUTAGES):
            remove(in_progress(new_media))
        if isinstance(error, IntegrityError) and (
            concurrent_upload := _find_repeated(new_media, key)
        ):
            return concurrent_upload
        raise
    return selectors.get_own_upload(new_media.id, user_id=new_media.user_id)


def _insert(new_media: Media, id: int) -> None:
    with atomic("media"):
        lock("media", f"uploads of {new_media.user_id}")
        _check_quotas(new_media)
        new_media.id, new_media.unused_since = id, timezone.now()
        new_media.save(force_insert=True)


def _check_quotas(new_media: Media) -> None:
    size = F("file_bytes") + F("preview_bytes")
    is_recent = Q(id__gte=first_id_at(timezone.now() - timedelta(days=1)))
    user_uploads = Media.objects.filter(
        user_id=new_media.user_id, state__in=(State.PROCESSING, State.READY)
    )
    usage = user_uploads.aggregate(
        count=Count("id"),
        bytes=Sum(size, default=0),
        recent=Sum(size, filter=is_recent, default=0),
        videos=Count("id", filter=~Q(upload_key="")),
    )
    is_full = usage["bytes"] + new_media.file_bytes > limits.QUOTA_BYTES
    if is_full or usage["count"] >= limits.QUOTA_UPLOADS:
        raise Invalid.of_field(
            "file",
            _(
                "exceeds your quota of %(limit)s MB in %(files)s files; "
                "deleting tweets frees their space a day later"
            )
            % {
                "limit": format_number(limits.QUOTA_BYTES // limits.MEGABYTE),
                "files": format_number(limits.QUOTA_UPLOADS),
            },
        )
    if usage["recent"] + new_media.file_bytes > limits.QUOTA_DAILY_BYTES:
        megabytes = limits.QUOTA_DAILY_BYTES // limits.MEGABYTE
        raise TooMany(
            _("you can upload %(limit)s MB a day: try again later")
            % {"limit": format_number(megabytes)},
            retry_after=3600,
        )
    if new_media.upload_key and usage["videos"] >= limits.QUOTA_WAITING_VIDEOS:
        raise TooMany(
            _("%(limit)s of your videos or sounds are being processed: wait for one")
            % {"limit": limits.QUOTA_WAITING_VIDEOS},
            retry_after=10,
        )

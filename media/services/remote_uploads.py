"""Accepts the files that federation has fetched: see `grpc_services.clients.remote_images`."""

import hashlib
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from django.core.files.base import ContentFile

from common.errors import Invalid, TooMany, Unavailable
from common.limits import media as media_limits
from common.storage import uploads
from grpc_services.clients.remote_images import UploadResult
from media import processing
from media.models import Media, State
from media.services import bans, uploading

MAX_WAITING_VIDEOS = 50  # beyond them, a remote post keeps the link to its video or sound
_RECORDINGS = ("video", "audio")
# One decoder always stays free for the uploads of members.
_slots = threading.Semaphore(media_limits.DECODERS - 1)


def upload_avatar(image: bytes, *, user_id: int) -> Media:
    with _admitted(image) as upload_key:
        return uploading.upload(upload_key, user_id=user_id, purpose="avatar")


def upload_image(image: bytes, *, user_id: int, key: str, may_be_animated: bool) -> UploadResult:
    if media := Media.objects.filter(user_id=user_id, idempotency_key=key).first():
        return _result_of(media)
    if not image:
        # The file may be a video, which the quota would refuse only after its download.
        own_videos = Media.objects.filter(user_id=user_id, state=State.PROCESSING)
        is_busy = may_be_animated and own_videos.count() >= media_limits.QUOTA_WAITING_VIDEOS
        return UploadResult("busy" if is_busy else "unknown")
    if bans.is_banned(hashlib.sha256(image).hexdigest(), user_id=user_id):
        return UploadResult("banned")
    kinds = ["image"]
    if may_be_animated:
        has_room = _count_waiting_videos() < MAX_WAITING_VIDEOS
        kinds += ["gif", *_RECORDINGS] if has_room else ["gif"]
    try:
        with _admitted(image) as upload_key:
            media = uploading.upload(upload_key, user_id=user_id, key=key, remote_kinds=kinds)
    except uploading.UnwantedKind as error:
        return UploadResult("animated" if error.kind == "gif" else "failed")
    except Invalid:
        return UploadResult("failed")
    except TooMany:
        return UploadResult("busy")
    except Unavailable as error:
        if not isinstance(error.__cause__, processing.Busy):
            raise
        return UploadResult("busy")
    return _result_of(media)


def set_focus(media_id: int, x: float, y: float) -> None:
    """Publishes no event, because the post takes its copy of the upload afterwards."""
    Media.objects.filter(id=media_id).update(focus_x=x, focus_y=y)


def _count_waiting_videos() -> int:
    return Media.objects.filter(
        state=State.PROCESSING, is_remote=True, kind__in=_RECORDINGS
    ).count()


@contextmanager
def _admitted(image: bytes) -> Iterator[str]:
    """Waits for a slot, and yields the key under which the image is stored."""
    with decoder_slot(), uploads.stored(ContentFile(image)) as upload_key:
        yield upload_key


@contextmanager
def decoder_slot() -> Iterator[None]:
    if not _slots.acquire(timeout=media_limits.DECODER_WAIT_SECONDS):
        cause = processing.Busy("too many remote images are being processed")
        raise Unavailable(str(cause)) from cause
    try:
        yield
    finally:
        _slots.release()


def _result_of(media: Media) -> UploadResult:
    if media.state == State.READY:
        return UploadResult("stored", media.id)
    return UploadResult("processing" if media.state == State.PROCESSING else "failed")

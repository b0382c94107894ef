"""Encodes the videos that wait in the table, one at a time in each worker. A sound counts as one.

A worker holds a lease on its video (`due_at`) and renews it. A worker that stops or dies abandons
the video, and the next worker begins it again when the lease expires.
"""

import logging
import threading
from dataclasses import replace
from datetime import timedelta
from typing import Any

from django.db import connections
from django.db.models import F
from django.utils import timezone
from django.utils.translation import gettext_noop

from common.errors import OUTAGES, Unavailable
from grpc_services.clients.imports import UPLOAD_KEY_PREFIX
from media import files, processing
from media.models import Media, State
from media.services.storing import in_progress, store
from messaging import periodic
from messaging.pairing import storage

log = logging.getLogger(__name__)

LEASE_DURATION = timedelta(seconds=30)
# A video fails after this many attempts, in case it keeps crashing its worker.
MAX_ATTEMPTS = 5
# A member's video may have to wait for the file of a remote post, so that has these limits.
_REMOTE_SECONDS = {"gif": 30, "video": 120, "audio": 120}
_MAX_REMOTE_VIDEO_ATTEMPTS = 2
# Mastodon sends a GIF as a silent video, so one of up to this length plays in a loop.
_MAX_GIF_SECONDS = 60

_LOST_MESSAGE = gettext_noop("the file could not be processed; upload it again")


class _Encoder(threading.Thread):
    """Encodes until no video waits. It is a daemon, so a stopping process does not wait for it."""

    def __init__(self, first_video: Media) -> None:
        super().__init__(name="media encoder", daemon=True)
        self.current: Media | None = first_video

    def run(self) -> None:
        try:
            while self.current:
                encode(self.current)
                self.current = take_next()
        except (Unavailable, processing.Busy, *OUTAGES) as error:
            log.warning("encoding was interrupted, and is retried: %s", error)
        except Exception:
            log.exception("encoding %s failed", self.current)
        finally:
            self.current = None
            connections.close_all()


_encoder: _Encoder | None = None


@periodic.when(lambda now: Media.objects.filter(state=State.PROCESSING).order_by("unused_since"))
def encode_videos() -> None:
    """Renews the lease of the video in progress, or begins the next. Returns at once."""
    global _encoder
    if _encoder and (video := _encoder.current):
        in_progress(video).update(due_at=timezone.now() + LEASE_DURATION)
    elif first_video := take_next():
        _encoder = _Encoder(first_video)
        _encoder.start()


def take_next() -> Media | None:
    """Leases the video that has waited longest. Those of members go first."""
    now = timezone.now()
    due_videos = Media.objects.filter(state=State.PROCESSING, due_at__lte=now)
    while media := due_videos.order_by("is_remote", "due_at").first():
        if due_videos.filter(id=media.id).update(
            due_at=now + LEASE_DURATION, attempts=media.attempts + 1
        ):
            media.attempts += 1
            return media
    return None


def encode(media: Media) -> None:
    """Encodes a leased video, marks it as ready or failed, and deletes the original upload."""
    is_remote_video = media.is_remote and media.kind != "gif"
    try:
        values = (
            _failure_values(media, _LOST_MESSAGE)
            if media.attempts > (_MAX_REMOTE_VIDEO_ATTEMPTS if is_remote_video else MAX_ATTEMPTS)
            else _convert(media)
        )
    except processing.Interrupted:
        raise  # it counts as an attempt, so that no video occupies a slow worker for ever
    except Unavailable, processing.Busy:
        in_progress(media).update(attempts=F("attempts") - 1)  # an outage is not the video's fault
        raise
    if in_progress(media).update(upload_key="", due_at=None, **values):
        files.delete([media.upload_key])


def _convert(media: Media) -> dict[str, Any]:
    seconds = _REMOTE_SECONDS[media.kind] if media.is_remote else None
    with files.work_folder() as folder:
        try:
            source = files.fetch(media.upload_key, folder)
        except FileNotFoundError:
            if not storage.may_delete():  # the storage is misconfigured, so retry later
                raise Unavailable.of_backend("the storage belongs to another site") from None
            log.error("%s is missing: all processes must share one storage", media.upload_key)
            return _failure_values(media, _LOST_MESSAGE)
        try:
            result = processing.encode_video(source, folder, seconds, kind=media.kind)
        except processing.Refused as error:
            return _failure_values(media, f"the file {error}")
        if media.is_remote and not result.has_sound and (result.duration or 0) <= _MAX_GIF_SECONDS:
            result = replace(result, kind="gif")
        return store(media, result)


def _failure_values(media: Media, error: str) -> dict[str, Any]:
    """Returns a failed row's values. They free the idempotency key, so a retry is a new attempt.

    An imported or remote upload keeps its key. Its caller polls for the result by that key, so
    without the key it would start new attempts forever.
    """
    is_polled = media.is_remote or media.idempotency_key.startswith(UPLOAD_KEY_PREFIX)
    key = media.idempotency_key if is_polled else ""
    return {"state": State.FAILED, "error": error, "idempotency_key": key}

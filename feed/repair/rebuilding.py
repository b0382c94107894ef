"""Builds and repairs timelines from the database. Callers use `materialise` or `rebuild`."""

import logging
import secrets
from collections.abc import Sequence
from time import perf_counter

import redis
from django.conf import settings

from common.observability.metrics import FEED_REBUILDS
from feed.repair.expected import expected_list
from feed.storage import keys, reads, writes
from feed.storage.reads import Timeline
from feed.storage.redis_lists import IDLE_SECONDS, script

_MARKER_BITS = 48

log = logging.getLogger(__name__)


def materialise(viewer_id: int) -> Timeline:
    """Returns the timeline. Builds it if it is missing, unfinished or not a list."""
    return reads.read(viewer_id) or _build(viewer_id)


def rebuild(viewer_id: int) -> None:
    """Replaces the timeline, whatever it holds. Readers are served meanwhile."""
    writes.drop_timeline(viewer_id)
    _build(viewer_id)


def _build(viewer_id: int) -> Timeline:
    """Builds the list unless it exists, and returns it. If Redis is full, the list is not stored.

    The list is created before the database is read, so no entry posted in between is lost.
    """
    started_at = perf_counter()
    marker = start_building(viewer_id)
    timeline = expected_list(viewer_id)
    if marker is not None:
        finish_building(viewer_id, marker, timeline.ids, is_complete=timeline.is_complete)
    FEED_REBUILDS.observe(perf_counter() - started_at)
    return (reads.read(viewer_id) if marker is not None else None) or timeline


def start_building(viewer_id: int) -> bytes | None:
    """Creates the list unless it exists, so that entries that arrive from now on are kept.

    Returns the marker for `finish_building`; None if Redis refuses writes. Concurrent builders
    share a marker, so a builder that died does not block the others.
    """
    try:
        marker: bytes = script("begin")(
            keys=[keys.timeline(viewer_id)],
            args=[f"-{secrets.randbits(_MARKER_BITS)}", IDLE_SECONDS],
        )
    except redis.exceptions.ReadOnlyError as error:
        log.warning("Redis refuses to store a timeline: %s", error)
        return None
    return marker


def finish_building(
    viewer_id: int, marker: bytes, entries: Sequence[int], *, is_complete: bool
) -> None:
    """Adds the database's entries, read since `start_building`.

    Does nothing if the list is complete, or was dropped and started again.
    """
    script("finish")(
        keys=[keys.timeline(viewer_id)],
        args=[marker, settings.FEED_SHOWN, int(is_complete), *entries],
    )

"""Removes the images, videos and sounds of remote posts. The posts then show links instead."""

from collections.abc import Collection

from django.conf import settings
from django.db.models import F, QuerySet, Sum
from django.db.models.functions import Greatest

from common.limits.media import MEGABYTE
from common.observability.metrics import ROWS_PRUNED
from media.models import EMOJI_PURPOSE, LINK_PURPOSE, Media, State
from media.services import links
from media.services.changes import BATCH_SIZE, remove
from messaging import periodic

GIGABYTE = 1000 * MEGABYTE  # as in the quotas
# Each image counts as at least this size, so that the limit also bounds the number of rows.
MIN_BYTES = 32 * 1024
_SIZE = Greatest(F("file_bytes") + F("preview_bytes"), MIN_BYTES)
_MAX_BATCHES = 25  # in one call
_EMOJI_SHARE = 0.2


def _select_stored() -> QuerySet[Media]:
    return Media.objects.filter(is_remote=True).exclude(state=State.REMOVED)


def measure_bytes() -> int:
    return _measure(_select_stored())


def _measure(rows: QuerySet[Media]) -> int:
    return int(rows.aggregate(size=Sum(_SIZE, default=0))["size"])


@periodic.every(60)
def evict_oldest() -> None:
    """Enforces `FEDERATION_MEDIA_GB`."""
    max_bytes = settings.FEDERATION_MEDIA_GB * GIGABYTE
    if measure_bytes() > max_bytes / 2:
        # Videos and sounds may fill only half, so that a few of them do not displace all images.
        _evict_beyond(_select_stored().exclude(kind="image"), max_bytes / 2)
        # An old emoji may be in daily use, so emoji have their own share and order.
        emojis = _select_stored().filter(purpose=EMOJI_PURPOSE)
        _evict_beyond(emojis, max_bytes * _EMOJI_SHARE, order="unused_since")
        _evict_beyond(_select_stored().exclude(purpose=EMOJI_PURPOSE), max_bytes - _measure(emojis))


def _evict_beyond(rows: QuerySet[Media], max_bytes: float, order: str = "id") -> None:
    for _ in range(_MAX_BATCHES):
        # The batch is read first, so that two processes never each evict the same excess.
        oldest = rows.annotate(size=_SIZE).order_by(order)
        batch = list(oldest.values_list("id", "purpose", "size")[:BATCH_SIZE])
        excess = _measure(rows) - max_bytes
        purposes = {}
        for id, purpose, size in batch:
            if excess > 0:
                purposes[id] = purpose
                excess -= size
        if not purposes:
            return
        links.evict_images([id for id in purposes if purposes[id] == LINK_PURPOSE])
        remove(_select_stored().filter(id__in=purposes))
        ROWS_PRUNED.labels("remote_images").inc(len(purposes))


def evict_of_users(user_ids: Collection[int]) -> list[int]:
    """Removes one batch, and returns its ids."""
    rows = _select_stored().filter(user_id__in=user_ids, purpose="tweet")
    ids = list(rows.values_list("id", flat=True)[:BATCH_SIZE])
    remove(Media.objects.filter(id__in=ids))
    return ids

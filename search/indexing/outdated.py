"""Rewrites the documents that earlier releases indexed.

Such documents lack tokens or traits, so some searches miss them. Waiting events of earlier versions
lack some texts and traits, and nothing marks them as incomplete. Therefore new tweets are compared
with the index for a day after an upgrade.

Versions before 0.5.0 did not index restricted tweets. So the restricted index is filled from all
tweets once. It is compared with them again at the end of that day, because tweets may change while
it is filled.
"""

import logging
from datetime import datetime, timedelta
from itertools import batched

from django.conf import settings
from django.core.cache import cache
from django.utils import timezone

from common.errors import Unavailable
from common.ids import created_at, first_id_at
from common.observability.metrics import SITE_MISMATCHES
from grpc_services.clients import tweets
from grpc_services.clients.calls import MAX_IDS
from messaging import periodic
from messaging.pairing.rules import Mismatch
from search.index import CREATED_VERSION, TOMBSTONE_RETENTION, index
from search.indexing import pairing, routing
from search.indexing.audit import recheck, rewrite
from search.indexing.rebuild import documents_of
from search.text import analysis

log = logging.getLogger(__name__)

# The lock key and the upgrade key contain the version, because Redis keeps both over an upgrade,
# and the earlier version's values would delay or shorten the work.
_LOCK_KEY = f"search:outdated:{analysis.VERSION}"
# One process checks at this interval.
_CHECK_INTERVAL_SECONDS = 600

# During an upgrade, this key holds the end of the upgrade window, and the time up to which tweets
# have been compared.
_UPGRADE_KEY = f"search:upgrade:{analysis.VERSION}"
_UPGRADE_WINDOW = timedelta(days=1)
_UPGRADE_KEY_RETENTION = 7 * _UPGRADE_WINDOW  # so that the last comparison survives an outage
# The id of the last tweet that an unfinished backfill of the restricted index has read.
_BACKFILL_CURSOR_KEY = "search:filled"
# Tweets are committed and indexed out of order by less than this.
_OVERLAP = timedelta(minutes=5)


@periodic.every(60)
def rewrite_outdated() -> bool:
    """Brings outdated documents up to date. Returns whether it waits for the index to exist.

    If the process is killed, another process continues later.
    """
    if not cache.add(_LOCK_KEY, 1, _CHECK_INTERVAL_SECONDS):
        return False
    try:
        # The index must belong to this site, because documents without a tweet get tombstones.
        pairing.require()
        _backfill_restricted()
        # The index does not exist yet. Release the lock, so that the index gets its site id soon
        # after it is created.
        if index().read_site_id() is None:
            cache.delete(_LOCK_KEY)
            return True
        _rewrite_documents()
        _compare_new_tweets()
        if settings.FEDERATES:  # each pruned remote post leaves a tombstone
            index().delete_tombstones(timezone.now() - TOMBSTONE_RETENTION)
    except Mismatch as mismatch:
        log.error("%s", mismatch)
        SITE_MISMATCHES.labels(mismatch.backend).inc()
    except Unavailable:
        cache.delete(_LOCK_KEY)  # so that the next call continues
        raise
    return False


def _backfill_restricted() -> None:
    """Fills the restricted index, and gives it the site id when it is complete."""
    site_id, _ = tweets.get_site_id()
    if index().restricted.read_site_id() == site_id:
        return
    started_at, after_id = timezone.now(), cache.get(_BACKFILL_CURSOR_KEY)
    while page := tweets.list_tweets(after_id=after_id):
        if restricted := [
            tweet for tweet in page if tweet.visibility in routing.RESTRICTED_VISIBILITIES
        ]:
            routing.write(documents_of(restricted, version=CREATED_VERSION))
        after_id = page[-1].id
        cache.set(_BACKFILL_CURSOR_KEY, after_id, _UPGRADE_WINDOW.total_seconds())
        cache.touch(_LOCK_KEY, _CHECK_INTERVAL_SECONDS)
    if after_id:
        _begin_upgrade(compared_until=started_at)
    index().restricted.write_site_id(site_id)
    cache.delete(_BACKFILL_CURSOR_KEY)


def _rewrite_documents() -> None:
    newest_id = 0
    for target, _ in routing.list_indexes():
        for ids in batched(target.iter_outdated_ids(), MAX_IDS):
            rewrite(ids)
            newest_id = max(newest_id, *ids)
            cache.touch(_LOCK_KEY, _CHECK_INTERVAL_SECONDS)
    if newest_id:
        _begin_upgrade(compared_until=created_at(newest_id))


def _begin_upgrade(*, compared_until: datetime) -> None:
    """Records the start of an upgrade, unless an upgrade is already in progress."""
    cache.add(
        _UPGRADE_KEY,
        (timezone.now() + _UPGRADE_WINDOW, compared_until),
        _UPGRADE_KEY_RETENTION.total_seconds(),
    )


def _compare_new_tweets() -> None:
    if (upgrade := cache.get(_UPGRADE_KEY)) is None:
        return
    ends_at, compared_until = upgrade
    now = timezone.now()
    after_id = first_id_at(compared_until - _OVERLAP)
    while after_id < first_id_at(now) and (page := tweets.list_tweets(after_id=after_id)):
        rewrite(list(routing.find_differences(documents_of(page))))
        after_id = page[-1].id
        cache.touch(_LOCK_KEY, _CHECK_INTERVAL_SECONDS)
    if now < ends_at:
        cache.set(_UPGRADE_KEY, (ends_at, now), _UPGRADE_KEY_RETENTION.total_seconds())
        return
    for ids in batched(index().restricted.iter_ids(), MAX_IDS):
        rewrite(list(recheck(ids)))
        cache.touch(_LOCK_KEY, _CHECK_INTERVAL_SECONDS)
    cache.delete(_UPGRADE_KEY)

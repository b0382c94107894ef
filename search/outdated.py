"""Writes the documents of earlier versions again.

Those lack tokens or traits, so some searches miss them. The events of earlier versions lack some
texts and traits, and nothing in them tells so. Therefore new tweets are compared with the index for
a day after an upgrade.
"""

import logging
from datetime import timedelta

from django.core.cache import cache
from django.utils import timezone

from common.batches import batched
from common.errors import Unavailable
from common.ids import created_at, first_id_at
from common.observability.metrics import SITE_MISMATCHES
from grpc_services.clients import tweets
from grpc_services.clients.calls import MAX_IDS
from messaging.pairing.rules import Mismatch
from search import analysis, pairing
from search.audit import rewrite
from search.index import index
from search.rebuild import documents_of

log = logging.getLogger(__name__)

# Both keys name the version, so that workers of an earlier one neither hold nor follow them.
_KEY = f"search:outdated:{analysis.VERSION}"
# One process looks so often. Workers of an earlier version may still write beside it.
_SECONDS = 600

# During an upgrade: its end, and the time up to which tweets are compared.
_UPGRADE_KEY = f"search:upgrade:{analysis.VERSION}"
_UPGRADE = timedelta(days=1)
# Tweets are committed and indexed out of order by less than this.
_OVERLAP = timedelta(minutes=5)


def rewrite_outdated() -> None:
    """The search worker calls it. If the process is killed, another one continues after a while."""
    if not cache.add(_KEY, 1, _SECONDS):
        return
    try:
        pairing.require()  # documents without a tweet get tombstones
        if index().read_site_id() is None:  # no index yet: it gets the id right after its creation
            cache.delete(_KEY)
            return
        _rewrite_documents()
        _compare_new_tweets()
    except Mismatch as mismatch:
        log.error("%s", mismatch)
        SITE_MISMATCHES.labels(mismatch.part).inc()
    except Unavailable:
        cache.delete(_KEY)  # services restart during an upgrade: the next call continues
        raise


def _rewrite_documents() -> None:
    newest_id = 0
    for ids in batched(index().iter_outdated_ids(), MAX_IDS):
        rewrite(ids)
        newest_id = max(newest_id, *ids)
        cache.touch(_KEY, _SECONDS)
    if newest_id:
        upgrade = (timezone.now() + _UPGRADE, created_at(newest_id))
        cache.add(_UPGRADE_KEY, upgrade, _UPGRADE.total_seconds())


def _compare_new_tweets() -> None:
    if (upgrade := cache.get(_UPGRADE_KEY)) is None:
        return
    ends_at, compared_until = upgrade
    now = timezone.now()
    after_id = first_id_at(compared_until - _OVERLAP)
    while after_id < first_id_at(now) and (page := tweets.list_tweets(after_id=after_id)):
        rewrite(list(index().differences(documents_of(page))))
        after_id = page[-1].id
        cache.touch(_KEY, _SECONDS)
    cache.set(_UPGRADE_KEY, (ends_at, now), (ends_at - now).total_seconds())

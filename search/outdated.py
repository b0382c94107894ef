"""Writes the documents of earlier versions again.

Those have no traits, so most operators miss them. The oldest have no `words` either.
"""

from django.core.cache import caches

from common.batches import batched
from common.errors import Unavailable
from grpc_services.clients.calls import MAX_IDS
from search.audit import rewrite
from search.index import index

_KEY = "search:outdated:traits"
# One process looks so often. Workers of an earlier version may still write beside it.
_SECONDS = 600


def rewrite_outdated() -> None:
    """The search worker calls it. If the process is killed, another one continues after a while."""
    shared = caches["default"]
    if not shared.add(_KEY, 1, _SECONDS):
        return
    try:
        for ids in batched(index().iter_outdated_ids(), MAX_IDS):
            rewrite(ids)
            shared.touch(_KEY, _SECONDS)
    except Unavailable:
        shared.delete(_KEY)  # services restart during an upgrade: the next call continues
        raise

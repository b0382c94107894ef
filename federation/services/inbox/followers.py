"""Ends the follows whose removal the site has missed, before it stores a post for followers.

The post's request has a digest of its author's followers on this site (FEP-8fcf).
"""

import re
from collections.abc import Collection
from contextlib import suppress
from functools import reduce
from hashlib import sha256
from operator import xor

from federation.errors import Dropped, Postponed
from federation.models import Actor, Delivery, Incoming, Kind
from federation.protocol import collections, uris
from federation.services.delivery import following
from federation.services.fetching import Fetcher, Task

_MAX_PAGES = 5
_PARAMETER = re.compile(r'\b(collectionId|digest|url)="([^"]*+)"')


def synchronize(row: Incoming, fetcher: Fetcher) -> Task[None]:
    """Changes nothing if the list cannot be read. A retry of the row does not read it again."""
    with suppress(Dropped, Postponed):
        yield from _compare(row.signer, dict(_PARAMETER.findall(row.synchronization)), fetcher)
    Incoming.objects.filter(id=row.id).update(synchronization="")


def _compare(actor: Actor, header: dict[str, str], fetcher: Fetcher) -> Task[None]:
    if header.get("collectionId") != actor.followers_uri:
        return
    follows = actor.followers.filter(is_accepted=True)
    ids = {uris.of_actor(user_id): id for user_id, id in follows.values_list("user_id", "id")}
    digest = header.get("digest", "").lower()
    if not ids or _digest_of(ids) == digest:
        return
    listed_uris = yield from _fetch_list(header.get("url", ""), actor.host, fetcher)
    if _digest_of(listed_uris) != digest:
        return
    for follow in follows.filter(id__in=[ids[uri] for uri in ids.keys() - listed_uris]):
        # The list lacks a follow that the site is about to repeat.
        repeats = Delivery.objects.filter(sender_id=follow.user_id, subject_id=follow.id)
        if not repeats.filter(kind=Kind.FOLLOW).exists():
            following.end(actor, follow.user_id, confirms=True)


def _fetch_list(url: str, host: str, fetcher: Fetcher) -> Task[set[str]]:
    listed_uris: set[str] = set()
    page = {"id": url}
    for _ in range(_MAX_PAGES):
        if collections.is_link(page):
            page = yield from fetcher.get_page(collections.url_of(page), host=host)
        listed_uris.update(collections.list_ids(page))
        if not (page := collections.find_next(page)):
            break
    return listed_uris


def _digest_of(actor_uris: Collection[str]) -> str:
    hashes = (int.from_bytes(sha256(uri.encode()).digest()) for uri in actor_uris)
    return f"{reduce(xor, hashes, 0):064x}"

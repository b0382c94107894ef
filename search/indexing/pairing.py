"""Checks that the search index has the tweets database's site id: see `messaging.pairing`.

An index without a site id is given this site's id, unless its documents evidently belong to another
site. Documents that other programs wrote are ignored. A missing index is not created.
"""

from itertools import batched, islice

from django.conf import settings

from grpc_services.clients import tweets
from grpc_services.clients.calls import MAX_IDS
from messaging.pairing.rules import SAMPLE_SIZE, Mismatch, Sample, Site, belongs_to_site
from search.index import index


def check() -> bool:
    """Returns whether the index already has this site's id, without writing to it.

    Raises `Mismatch` if the index belongs to another site.
    """
    index_site_id, site = index().read_site_id(), Site(*tweets.get_site_id())
    if index_site_id == site.id:
        return True
    if index_site_id is not None:
        problem = f"{describe()} belongs to another site than the database of tweets"
    elif belongs_to_site(site, sample := take_sample()):
        return False
    else:
        problem = f"the database has no tweet for {sample} sampled documents in {describe()}"
    raise Mismatch(problem, backend="index", variables="DATA_DIR, ELASTICSEARCH_INDEX")


def require() -> None:
    """Ensures that the index belongs to this site, so that deleting documents is safe.

    It stores the site id if the index lacks one, and raises `Mismatch` for another site's index.
    """
    if not check():
        adopt()


def adopt() -> None:
    index().write_site_id(Site(*tweets.get_site_id()).id)


def take_sample() -> Sample:
    ids = list(islice(index().iter_ids(), SAMPLE_SIZE))
    known_count = sum(len(tweets.get_tweets(batch)) for batch in batched(ids, MAX_IDS))
    return Sample(known_count, len(ids) - known_count)


def describe() -> str:
    return f"the search index {settings.SEARCH_INDEX.get('path', settings.ELASTICSEARCH_INDEX)}"

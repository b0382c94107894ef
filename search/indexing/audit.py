"""Compares both indexes with the existing tweets and with the visibility of their authors."""

from collections.abc import Collection, Iterator, Sequence
from itertools import batched

from django.utils import timezone

from grpc_services.clients import tweets
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.tweets import PUBLIC
from search.index import SURPLUS, TOMBSTONED, Tombstone
from search.indexing import routing
from search.indexing.rebuild import documents_of, read_documents

__all__ = ["TOMBSTONED", "find", "recheck", "rewrite"]


def find() -> Iterator[tuple[int, dict[int, str]]]:
    """Compares all tweets with the index, then all documents with the tweets.

    Yields each page's length and its differences, which map ids to the problems in `search.index`.
    """
    after_id = None
    while page := tweets.list_tweets(after_id=after_id, limit=MAX_IDS):
        yield len(page), routing.find_differences(documents_of(page))
        after_id = page[-1].id
    for target, is_restricted in routing.list_indexes():
        for batch in batched(target.iter_ids(), MAX_IDS):
            yield len(batch), _find_surplus(batch, is_restricted=is_restricted)


def recheck(ids: Sequence[int]) -> dict[int, str]:
    """Returns the differences of these tweets or documents."""
    differences: dict[int, str] = {}
    for batch in batched(ids, MAX_IDS):
        differences |= routing.find_differences(documents_of(tweets.get_tweets(batch)))
        for target, is_restricted in routing.list_indexes():
            differences |= _find_surplus(target.find_indexed(batch), is_restricted=is_restricted)
    return differences


def rewrite(ids: Sequence[int]) -> None:
    """Writes the documents of these tweets, and tombstones for ids without a tweet.

    A document that is in the wrong index gets a tombstone there.
    """
    for batch in batched(ids, MAX_IDS):
        documents = read_documents(batch)
        deleted_ids = set(batch).difference(document.id for document in documents)
        routing.write(documents)
        for target, is_restricted in routing.list_indexes():
            misplaced_ids = [
                document.id for document in documents if document.is_restricted != is_restricted
            ]
            surplus = deleted_ids | target.find_indexed(misplaced_ids)
            target.write(Tombstone(id=id, deleted_at=timezone.now()) for id in surplus)


def _find_surplus(ids: Collection[int], *, is_restricted: bool) -> dict[int, str]:
    """Returns the ids without a tweet that belongs in this index."""
    existing = {
        tweet.id
        for tweet in tweets.get_tweets(ids)
        if routing.has_document(tweet) and (tweet.visibility != PUBLIC) == is_restricted
    }
    return {id: SURPLUS for id in ids if id not in existing}

"""Chooses the index of a tweet. Direct messages are never indexed.

Public tweets are in `index()`. Unlisted, followers-only and group tweets are in
`index().restricted`, so they change neither the totals nor the scores of other searches. Their
documents are never hidden, because each search checks who may read them.
"""

from collections.abc import Collection, Iterator

from grpc_services.clients.tweets import FOLLOWERS, GROUP, PUBLIC, UNLISTED, Tweet
from search.index import Document, Index, index

RESTRICTED_VISIBILITIES = (UNLISTED, FOLLOWERS, GROUP)


def has_document(tweet: Tweet) -> bool:
    """Returns false for reposts, direct messages, and remote posts that are not public."""
    is_restricted = tweet.visibility in RESTRICTED_VISIBILITIES and not tweet.url
    return tweet.reposted_by_id is None and (tweet.visibility == PUBLIC or is_restricted)


def list_indexes() -> list[tuple[Index, bool]]:
    """Returns each index, and whether it is the restricted one."""
    return [(index(), False), (index().restricted, True)]


def write(documents: Collection[Document]) -> None:
    for target, target_documents in _split(documents):
        target.write(target_documents)


def find_differences(expected: Collection[Document]) -> dict[int, str]:
    """Returns the combined `Index.differences` of both indexes."""
    differences: dict[int, str] = {}
    for target, target_documents in _split(expected):
        differences |= target.differences(target_documents)
    return differences


def _split(documents: Collection[Document]) -> Iterator[tuple[Index, list[Document]]]:
    """Yields each index with its documents, except the blank ones that have nothing to erase."""
    for target, is_restricted in list_indexes():
        own = [document for document in documents if document.is_restricted == is_restricted]
        blank_ids = {document.id for document in own if document.is_blank}
        needless_ids = blank_ids - target.find_indexed(blank_ids) if blank_ids else set()
        yield target, [document for document in own if document.id not in needless_ids]

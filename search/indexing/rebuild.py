"""Builds a new index from the tweets and accounts services, while the old one stays in use."""

import logging
import time
from collections.abc import Callable, Collection, Sequence

from common.errors import Unavailable
from common.resilience.backoff import waits
from grpc_services.clients import accounts, remote_people, tweets
from grpc_services.clients.accounts import HiddenUsers
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.tweets import PUBLIC, Tweet
from grpc_services.domain.other_texts import list_other_texts
from search import traits
from search.index import CREATED_VERSION, Document, Rebuild
from search.indexing import routing

# The number of tweets per page. It is small enough to look up all their authors in one call.
PAGE_SIZE = MAX_IDS
# A page is retried for this long, which outlasts the failover of any server.
RETRY_SECONDS = 120.0

log = logging.getLogger(__name__)

ProgressCallback = Callable[[Sequence[Tweet]], None]
# The rebuild of each index, by whether it is the restricted one.
_Rebuilds = dict[bool, Rebuild]


def rebuild(report: ProgressCallback = lambda page: None) -> int:
    """Rebuilds both indexes, and returns the number of tweets. `report` receives each page.

    The worker starts writing to the new indexes before the first page is read. A change after its
    page was read therefore reaches the new index as an event, whose version is higher than the
    version of the loaded documents. Raises `search.index.Superseded` if another rebuild has
    started.
    """
    rebuilds: _Rebuilds = {}
    try:
        for target, is_restricted in routing.list_indexes():
            rebuilds[is_restricted] = target.rebuild()
        loaded_count = 0
        page = _load_page(rebuilds, after_id=None)  # fails at once if a server is down already
        while page:
            loaded_count += len(page)
            report(page)
            # A page that is not full is the last one. The worker indexes tweets posted later.
            page = _retry_page(rebuilds, after_id=page[-1].id) if len(page) == PAGE_SIZE else []
        for index_rebuild in rebuilds.values():
            index_rebuild.finish()
    except BaseException:
        for index_rebuild in rebuilds.values():
            _abandon(index_rebuild)
        raise
    return loaded_count


def _load_page(rebuilds: _Rebuilds, *, after_id: int | None) -> Sequence[Tweet]:
    page = tweets.list_tweets(after_id=after_id, limit=PAGE_SIZE)
    if page:
        documents = documents_of(page, version=CREATED_VERSION)
        for is_restricted, index_rebuild in rebuilds.items():
            index_rebuild.load(
                document
                for document in documents
                if document.is_restricted == is_restricted and not document.is_blank
            )
    return page


def _retry_page(rebuilds: _Rebuilds, *, after_id: int) -> Sequence[Tweet]:
    deadline, pauses = time.monotonic() + RETRY_SECONDS, waits()
    while True:
        try:
            return _load_page(rebuilds, after_id=after_id)
        except Unavailable as error:
            if time.monotonic() > deadline:
                raise
            pause = next(pauses)
            log.warning("a page of the rebuild failed, retrying in %.1f s: %s", pause, error)
            time.sleep(pause)


def _abandon(index_rebuild: Rebuild) -> None:
    """Abandons the rebuild without raising an error that would hide the original failure."""
    try:
        index_rebuild.abandon()
    except Unavailable as error:
        log.warning("the unfinished index stays until the next rebuild: %s", error)


def documents_of(page: Sequence[Tweet], *, version: int | None = None) -> list[Document]:
    """Returns the tweets' documents. A public tweet is hidden if its author is hidden."""
    hidden = accounts.find_hidden({tweet.user_id for tweet in page}, with_limited=True)
    return _documents(page, hidden, hidden.as_of_us if version is None else version)


def read_documents(tweet_ids: Collection[int]) -> list[Document]:
    """Returns the tweets' current documents, with versions that replace older documents.

    The version is the time of the accounts service's response, and the tweets are read after it. So
    an edit that this misses is newer, and its own event gets a higher version.
    """
    authors = {tweet.user_id for tweet in tweets.get_tweets(tweet_ids)}
    hidden = accounts.find_hidden(authors, with_limited=True)
    return _documents(tweets.get_tweets(tweet_ids), hidden, hidden.as_of_us)


def _documents(page: Sequence[Tweet], hidden: HiddenUsers, version: int) -> list[Document]:
    """Asks who is indexable only now, so that the response is not older than the version."""
    page = [tweet for tweet in page if routing.has_document(tweet)]
    remote_ids = {tweet.user_id for tweet in page if tweet.url}
    unindexable_ids = remote_ids - remote_people.find_indexable(remote_ids)
    return [
        _blank_document(tweet, version)
        if tweet.user_id in unindexable_ids
        else Document(
            id=tweet.id,
            user_id=tweet.user_id,
            content=tweet.content,
            created_at=tweet.created_at,
            traits=traits.from_tweet(tweet),
            other_texts=list_other_texts(
                tweet.content_warning, tweet.media, tweet.poll, tweet.link_preview
            ),
            version=version,
            hidden=tweet.visibility == PUBLIC and tweet.user_id in hidden.user_ids,
            is_restricted=tweet.visibility != PUBLIC,
        )
        for tweet in page
    ]


def _blank_document(tweet: Tweet, version: int) -> Document:
    return Document(
        id=tweet.id,
        user_id=0,
        content="",
        created_at=tweet.created_at,
        traits=traits.BLANK,
        version=version,
        hidden=True,
    )

"""Writes events to the index.

Events may be handled twice, late and in any order: every entry has a version, and the index keeps
the highest.
"""

import logging
import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from django.utils import timezone

from common.errors import Unavailable
from common.ids import MAX_ID
from common.observability.metrics import INDEX_LAG
from grpc_services.clients import accounts, remote_people, remote_tweets
from grpc_services.clients.tweets import PUBLIC
from messaging.events import (
    AuthorCheckDeferred,
    AuthorSliced,
    IndexableChanged,
    IndexableSliced,
    PreviewChanged,
    QuoteAttached,
    QuoteDetached,
    TweetCreated,
    TweetDeleted,
    TweetEdited,
    TweetImported,
    TweetsAmended,
    UserDeleted,
    UserLimited,
    UserRestored,
    UserSuspended,
)
from messaging.outbox import publish_alone
from messaging.worker import Handler, Worker
from search import traits
from search.index import Document, Tombstone, index
from search.indexing import routing
from search.indexing.rebuild import read_documents

# The number of events, and therefore of documents, in one bulk request.
BATCH_SIZE = 500
# One queue message hides or shows this many tweets. An `AuthorSliced` event continues the work.
SLICE_SIZE = 5_000
# The first slice is smaller, because new tweets wait behind it.
FIRST_SLICE_SIZE = 500

log = logging.getLogger(__name__)


def add(events: Sequence[TweetCreated]) -> None:
    """Indexes new tweets, except direct messages and remote posts that are not public."""
    remote_events = [event for event in events if event.is_remote and event.visibility == PUBLIC]
    events = [event for event in events if not event.is_remote]
    documents = [
        Document(
            id=event.id,
            user_id=event.user_id,
            content=event.content,
            created_at=event.created_at,
            traits=traits.from_event(event),
            other_texts=event.other_texts,
            is_restricted=event.visibility != PUBLIC,
        )
        for event in events
        if event.visibility in (PUBLIC, *routing.RESTRICTED_VISIBILITIES)
    ]
    routing.write(documents)
    _hide_if_author_hidden(documents)
    now = time.time()
    for event in events:
        INDEX_LAG.observe(max(now - event.created_at.timestamp(), 0.0))
    _add_remote({event.id: event.user_id for event in remote_events})


def _add_remote(author_ids: Mapping[int, int]) -> None:
    """Indexes new remote posts, given by id, if their authors are indexable.

    It reads the posts, because their events lack their dates. If a service is down, they wait in
    the queue of `SLICES`, so that this queue goes on indexing.
    """
    user_ids = tuple(set(author_ids.values()))
    try:
        indexable_ids = remote_people.find_indexable(user_ids)
        if ids := [id for id, user_id in author_ids.items() if user_id in indexable_ids]:
            _write_current(ids)
    except Unavailable as error:
        log.warning("%d remote posts are indexed later: %s", len(author_ids), error)
        event = AuthorCheckDeferred(
            ids=tuple(author_ids), user_ids=user_ids, at=timezone.now(), is_remote=True
        )
        publish_alone(event, service="search")


def write_edited(events: Sequence[TweetEdited]) -> None:
    _write_current({event.id for event in events})


def write_quotes(events: Sequence[QuoteAttached | QuoteDetached]) -> None:
    _write_current([event.id for event in events])


def write_amended(events: Sequence[TweetsAmended]) -> None:
    for event in events:
        _write_current(event.ids)


def write_previewed(events: Sequence[PreviewChanged]) -> None:
    _write_current({event.tweet_id for event in events})


def _write_current(tweet_ids: Collection[int]) -> None:
    """Writes the tweets as they are now, so a late event changes nothing.

    It writes twice because of a race: `update_visibility` may concurrently read the old text from
    the index and write it back with a later version. Either it reads the result of our first write,
    or our second write overwrites its stale copy. Likewise, either `update_indexable` finds our
    first write, or our second write knows that the author is no longer indexable.
    """
    for _ in range(2):
        routing.write(read_documents(tweet_ids))


def add_imported(events: Sequence[TweetImported]) -> None:
    """Indexes imported tweets in one request per event, because an event has hundreds of them."""
    for event in events:
        if not event.is_remote:
            documents = read_documents(event.ids)
            routing.write(documents)
            _hide_if_author_hidden(documents)
    _add_remote({id: event.user_id for event in events if event.is_remote for id in event.ids})


def write_tombstones(events: Sequence[TweetDeleted]) -> None:
    events = [event for event in events if event.visibility == PUBLIC or not event.is_remote]
    index().write(Tombstone(id=event.id, deleted_at=event.deleted_at) for event in events)
    index().restricted.write(
        Tombstone(id=event.id, deleted_at=event.deleted_at)
        for event in events
        if event.visibility in routing.RESTRICTED_VISIBILITIES
    )


def update_visibility(
    events: Sequence[UserSuspended | UserRestored | UserLimited | UserDeleted],
) -> None:
    """Shows or hides the authors' tweets, according to the current state of their accounts.

    The version is the time of the accounts service's response, by the clock of its database. The
    newest response therefore wins, whatever the workers' clocks say.
    """
    _update_slices(dict.fromkeys(event.id for event in events))


def update_visibility_slice(events: Sequence[AuthorSliced]) -> None:
    """Continues `update_visibility` with the author's next slice of tweets."""
    for event in events:
        _update_slices({event.user_id: event.after_id})


def _update_slices(after_ids: Mapping[int, int | None]) -> None:
    """Writes a slice of each author's tweets: after the given id, or the first slice."""
    hidden = accounts.find_hidden(after_ids, with_limited=True)
    index().refresh()  # a tweet that is written later is checked by `_hide_if_author_hidden`
    for user_id, after_id in after_ids.items():
        limit = min(FIRST_SLICE_SIZE, SLICE_SIZE) if after_id is None else SLICE_SIZE
        page = index().find_by_author(user_id, after_id=after_id, limit=limit)
        index().write(
            replace(document, hidden=user_id in hidden.user_ids, version=hidden.as_of_us)
            for document in page.items
        )
        if page.next is not None:
            # Published after the write, so that a retry of the write doesn't publish it again.
            event = AuthorSliced(user_id=user_id, after_id=page.next, at=timezone.now())
            publish_alone(event, service="search")


def update_indexable(events: Sequence[IndexableChanged | IndexableSliced]) -> None:
    """Adds or erases a slice of each remote person's posts, by their current choice."""
    for event in events:
        before_id = event.before_id if isinstance(event, IndexableSliced) else MAX_ID
        ids = remote_tweets.list_entry_ids(event.id, before_id=before_id, limit=BATCH_SIZE)
        _write_current(ids)
        if len(ids) == BATCH_SIZE:
            rest = IndexableSliced(id=event.id, before_id=ids[-1], at=timezone.now())
            publish_alone(rest, service="search")


def _hide_if_author_hidden(documents: Sequence[Document]) -> None:
    """Hides new public tweets of authors who are suspended already.

    It calls the accounts service after the tweets are in the index. Either this response includes
    the suspension, or `update_visibility` finds the tweets. If that service is down, the check
    waits in the queue of `SLICES`, so that this queue goes on indexing.
    """
    documents = [document for document in documents if not document.is_restricted]
    user_ids = tuple({document.user_id for document in documents})
    try:
        hidden = accounts.find_hidden(user_ids, with_limited=True)
    except Unavailable as error:
        log.warning("the authors of %d new tweets are checked later: %s", len(documents), error)
        ids = tuple(document.id for document in documents)
        event = AuthorCheckDeferred(ids=ids, user_ids=user_ids, at=timezone.now())
        publish_alone(event, service="search")
        return
    index().write(
        replace(document, hidden=True, version=hidden.as_of_us)
        for document in documents
        if document.user_id in hidden.user_ids
    )


def check_deferred(events: Sequence[AuthorCheckDeferred]) -> None:
    """Finishes `_hide_if_author_hidden` or `_add_remote`. It is retried during an outage."""
    for event in events:
        if event.is_remote or accounts.find_hidden(event.user_ids, with_limited=True).user_ids:
            _write_current(event.ids)


HANDLERS: dict[str, Handler] = {
    "tweet.created": add,
    "tweet.edited": write_edited,
    "tweet.imported": add_imported,
    "tweet.amended": write_amended,
    "tweet.quote_attached": write_quotes,
    "tweet.quote_detached": write_quotes,
    "tweet.deleted": write_tombstones,
    "user.suspended": update_visibility,
    "user.restored": update_visibility,
    "user.limited": update_visibility,
    "user.deleted": update_visibility,  # each tweet also gets its own `tweet.deleted` later
}

WORKER = Worker(
    queue="search_tweets",
    handlers=HANDLERS,
    batch=BATCH_SIZE,
)
# Previews have their own queue, because their handler waits for the tweets and accounts services,
# which must not delay the indexing of new tweets.
PREVIEWS = Worker(
    queue="search_previews", handlers={"tweet.preview_changed": write_previewed}, batch=BATCH_SIZE
)
SLICES = Worker(
    queue="search_slices",
    handlers={
        "search.sliced": update_visibility_slice,
        "search.check_deferred": check_deferred,
        "user.indexable_changed": update_indexable,
        "search.indexable_sliced": update_indexable,
    },
    batch=1,
)

"""The interface of a search index. `settings.SEARCH_INDEX` selects the backend in use."""

import time
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache
from typing import Any, ClassVar, Protocol, cast

from django.conf import settings
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _

from common.errors import Malformed
from common.http.pagination import Page
from search.parsing.query import Query

# Only this many hits of a query are counted and can be paged through.
RESULT_WINDOW = 10_000

# Versions (docs/decisions/search-versions.md): the index keeps the entry with the highest version.
# Hiding or showing a tweet has a time in microseconds as its version, which lies between these two
# constants.
CREATED_VERSION = 1
DELETED_VERSION = 2**62
# A rebuild keeps the tombstones that are younger than this. No `tweet.created` event takes this
# long to arrive.
TOMBSTONE_RETENTION = timedelta(days=1)

# The differences between an index and the tweets.
MISSING = "is missing"
STALE = "is stale"
HIDDEN = "is hidden though its author is not"
UNHIDDEN = "is visible though its author is hidden"
TOMBSTONED = "has a tombstone though the tweet exists"
SURPLUS = "has no tweet"

# A score is BM25's relevance times a freshness between 1 (new) and 0.5 (old): 0.75 after a week,
# 0.53 after two. Ages are measured at the end of the hour, so that pages agree with each other.
MIN_FRESHNESS = 0.5
FRESHNESS_SCALE = timedelta(days=7)
_FRESHNESS_SCALE_MS = FRESHNESS_SCALE / timedelta(milliseconds=1)
FRESHNESS_DECAY = 0.5
# Relevance rises by this share if the words are adjacent and in the query's order, as in "new
# york".
ADJACENCY_BOOST = 0.5
# Every hit of the restricted index has this relevance, about that of a word in 1 of 150 tweets.
# BM25 would fall if hidden tweets have the word, which would let a reader probe them for words.
RESTRICTED_RELEVANCE = 5.0

_MS_PER_HOUR = 3_600_000


@dataclass(frozen=True, slots=True, kw_only=True)
class Document:
    """A tweet in the index."""

    id: int
    user_id: int
    content: str
    created_at: datetime
    traits: tuple[str, ...] = ()  # sorted; see `search.traits`
    # See `grpc_services.domain.other_texts`. None if an earlier version indexed the tweet.
    other_texts: tuple[str, ...] | None = ()
    version: int = CREATED_VERSION
    hidden: bool = False  # its author is suspended, limited or deleted
    is_restricted: bool = False  # it belongs in `Index.restricted`

    @property
    def is_blank(self) -> bool:
        """Whether it has no author or text, because it erases a remote post from the index.

        Unlike a tombstone, it can be overwritten when the author allows searches again.
        """
        return not self.user_id


@dataclass(frozen=True, slots=True, kw_only=True)
class Tombstone:
    """A deleted tweet. It keeps a late `tweet.created` from restoring the tweet."""

    id: int
    deleted_at: datetime
    version: ClassVar[int] = DELETED_VERSION


Entry = Document | Tombstone


@dataclass(frozen=True, slots=True, kw_only=True)
class Hit:
    key: str  # the document's id in the index
    source: dict[str, Any]  # the document as indexed, by us or by another program
    score: float
    is_restricted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Position:
    """The start of a page. A cursor is an encoded position.

    The first page is found by `offset`. The second page opens a snapshot, leaves out the hits in
    `seen` and skips `offset` hits, so that it repeats nothing although scores may have changed.
    All later pages continue in that snapshot.

    Sorting by time does not need a snapshot: `after` has the time and the id of the last hit.
    """

    hour: int  # hours since 1970; freshness is measured at the end of this hour
    offset: int = 0
    seen: tuple[str, ...] = ()  # keys of the hits on the first page
    snapshot: str = ""  # the backend's name for it
    after: tuple[Any, ...] = ()  # the backend's position in the snapshot


@dataclass(frozen=True, slots=True, kw_only=True)
class HitPage:
    hits: list[Hit] = field(default_factory=list)
    total: int = 0  # at most `RESULT_WINDOW`
    next: Position | None = None


class Index(Protocol):
    """The operations that each search backend implements.

    Every method raises `common.errors.Unavailable` while the index can't be reached.

    An index that doesn't exist is empty. The first write creates it.
    """

    @property
    def restricted(self) -> Index:
        """The index of the tweets that are not public: see `search.indexing.routing`."""

    def prepare(self) -> None:
        """Sets the mappings that apply when another program creates the index."""

    def write(self, entries: Iterable[Entry]) -> None:
        """Writes each entry unless the index has the same version or a higher one."""

    def search(self, query: Query, *, position: Position, limit: int) -> HitPage:
        """Returns the hits by score. Ties are ordered by time of creation and id, newest first.

        With `query.newest` all scores are 0. With `query.restricted` it also reads `restricted`.
        Raises `Malformed` if the position's snapshot has expired.
        """

    def find_by_author(
        self, user_id: int, *, after_id: int | None = None, limit: int
    ) -> Page[Document]:
        """Returns a page of the author's tweets, even if hidden. The backend chooses the order.

        Finds all that was written before `refresh`. During a rebuild a tweet may occur twice.
        """

    def refresh(self) -> None:
        """Makes earlier writes visible. One refresh serves many calls of `find_by_author`."""

    def differences(self, expected: Iterable[Document]) -> dict[int, str]:
        """Compares the documents with the index: `MISSING`, `STALE` and so on, by id.

        Documents that are equal are left out. It sees all writes, even before a refresh. Tokens of
        an earlier `analysis.VERSION` are no difference, because the worker replaces them.
        """

    def find_indexed(self, ids: Collection[int]) -> set[int]:
        """Returns the ids that have one of our documents, not counting tombstones."""

    def iter_ids(self) -> Iterator[int]:
        """Yields the ids of all our documents, except tombstones."""

    def iter_outdated_ids(self) -> Iterator[int]:
        """Yields the ids of documents that an earlier release wrote. Some searches miss them."""

    def delete_tombstones(self, before: datetime) -> None:
        """Deletes the tombstones of the tweets that were deleted before this time."""

    def rebuild(self) -> Rebuild:
        """Creates a new index beside this one. From now on `write` writes to both.

        Deletes the new index of an earlier rebuild that did not finish.
        """

    def read_site_id(self) -> str | None:
        """Returns the site id (see `search.indexing.pairing`). A rebuild keeps it."""

    def write_site_id(self, site_id: str) -> None:
        """Stores the site id, if the index exists.

        It does not create the public Elasticsearch index, because another program may create that.
        """

    def clear(self) -> None:
        """Deletes everything, the site id and `restricted` included."""


class Rebuild(Protocol):
    """A new index that is being built.

    `load` and `finish` raise `Superseded` after another rebuild has started.

    All methods raise `common.errors.Unavailable` while the index can't be reached.
    """

    def load(self, documents: Iterable[Document]) -> None:
        """Writes to the new index only."""

    def finish(self) -> None:
        """Replaces the old index by the new one, atomically.

        Copies the recent tombstones first, because their `tweet.created` may still be in progress.
        A tombstone is left out if its tweet was loaded, which means that the database was restored
        from a backup.
        """

    def abandon(self) -> None:
        """Deletes the new index, unless another rebuild has done so."""


class Superseded(Exception):
    """Another rebuild has started and deleted this rebuild's index."""


def cursor_expired_error() -> Malformed:
    """Returns the error for a position whose snapshot has expired."""
    return Malformed.of_field("cursor", _("has expired: search again"))


def current_hour() -> int:
    return time.time_ns() // 1_000_000 // _MS_PER_HOUR


def end_of_hour_ms(hour: int) -> int:
    """Returns the end of the hour, in ms. Ages are measured from it, so none is negative."""
    return (hour + 1) * _MS_PER_HOUR


def freshness(age_ms: float) -> float:
    """Returns the factor of a score, on the same curve as Elasticsearch's `gauss`."""
    decay: float = FRESHNESS_DECAY ** ((age_ms / _FRESHNESS_SCALE_MS) ** 2)
    return MIN_FRESHNESS + (1 - MIN_FRESHNESS) * decay


@cache
def index() -> Index:
    options = dict(settings.SEARCH_INDEX)
    return cast(Index, import_string(options.pop("BACKEND"))(**options))

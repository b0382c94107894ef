"""Reads the ids of the reply tree around a tweet. Each function runs at most two queries.

A gap is a deleted reply that still has replies. A continuation is a reply to one's own tweet.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import NamedTuple

from django.db import connections
from django.db.models import F

from common.database.index_order import by_index
from common.database.queries import IN_IDS, SELECT_IDS, Param, fetch
from common.database.transactions import alias
from common.ids import MAX_ID
from tweets.models import Gap, Tweet
from tweets.selectors.listings import select_page
from tweets.selectors.threads import MAX_ANCESTORS, Ancestors, ThreadPosition

# Each post of a thread adds two levels of nesting to the JSON, and some parsers allow only 128.
MAX_CONTINUED_POSTS = 50
# Gaps are capped because a page has to read the replies to each gap.
_MAX_GAPS = 200
# This exceeds `MAX_CONTINUED_POSTS`, because some continuations may be in other branches.
_MAX_CONTINUATIONS = 500

_ANCESTORS_SQL = """
WITH RECURSIVE chain (id, depth) AS (
    SELECT parent_id, 1 FROM tweets_tweet WHERE id = %(id)s
    UNION ALL
    SELECT COALESCE(
        (SELECT parent_id FROM tweets_tweet WHERE id = chain.id),
        (SELECT parent_id FROM tweets_gap WHERE id = chain.id)
    ), depth + 1
    FROM chain WHERE id IS NOT NULL AND depth <= %(depth)s
)
SELECT id FROM chain WHERE id IS NOT NULL ORDER BY depth DESC
"""
# The subquery hides the limit from the planner: see `common.database.index_order`.
_FIRST_REPLIES_SQL = """
SELECT id FROM tweets_tweet WHERE parent_id = parent.id AND {rest} LIMIT (SELECT %(limit)s)
"""
_OLDEST_SQL = _FIRST_REPLIES_SQL.format(rest="id > %(key)s ORDER BY id")
_NEWEST_SQL = _FIRST_REPLIES_SQL.format(rest="id < %(key)s ORDER BY id DESC")
_OF_PARENTS_SQL = f"WITH parent (id) AS ({SELECT_IDS}) SELECT reply.id, parent.id FROM parent"  # noqa: S608
# SQLite has no lateral joins.
_REPLIES_SQL = {
    "postgresql": _OF_PARENTS_SQL + ", LATERAL ({}) reply",
    "sqlite": _OF_PARENTS_SQL + " CROSS JOIN tweets_tweet reply ON reply.id IN ({})",
}
# PostgreSQL and SQLite recurse only as far as the limit needs, level by level.
_DESCENDANTS_SQL = f"""
WITH RECURSIVE below (id, parent_id) AS (
    SELECT id, parent_id FROM tweets_tweet WHERE parent_id {IN_IDS}
    UNION ALL
    SELECT reply.id, reply.parent_id
    FROM below JOIN tweets_tweet reply ON reply.parent_id = below.id
)
SELECT id, parent_id FROM below LIMIT %(limit)s
"""  # noqa: S608 no user input


class Reply(NamedTuple):
    id: int
    parent_id: int


@dataclass(frozen=True, slots=True)
class Gaps:
    """Deleted replies of a thread. Their replies are shown under the nearest existing ancestor."""

    parents: Mapping[int, int]

    def skip(self, tweet_id: int) -> int:
        """Returns the id unchanged or, for a gap, the nearest ancestor that is not a gap."""
        while tweet_id in self.parents:
            tweet_id = self.parents[tweet_id]
        return tweet_id

    def add_to(self, tweet_ids: Collection[int]) -> list[int]:
        """Returns the tweets, and the gaps directly below them."""
        return [*tweet_ids, *(id for id in self.parents if self.skip(id) in tweet_ids)]


def find_gaps(tweet: ThreadPosition) -> Gaps:
    """Returns the first gaps of the tweet's thread that are newer than the tweet."""
    if not tweet.has_gaps:
        return Gaps({})
    rows = Gap.objects.filter(root_id=tweet.root_id or tweet.id, id__gt=tweet.id).order_by("id")
    return Gaps(dict(rows.values_list("id", "parent_id")[:_MAX_GAPS]))


def find_ancestors_with_gaps(tweet: ThreadPosition, limit: int = MAX_ANCESTORS) -> Ancestors:
    """Returns the tweet's ancestors, including deleted tweets."""
    if tweet.parent_id is None:
        return Ancestors([], has_more=False)
    ids = [id for (id,) in fetch("tweets", _ANCESTORS_SQL, id=tweet.id, depth=limit)]
    if tweet.root_id and tweet.root_id not in ids:  # earlier versions did not store gaps
        ids.insert(0, tweet.root_id)
    return Ancestors(ids[-limit:], len(ids) > limit)


def find_thread_posts(tweet: ThreadPosition, gaps: Gaps) -> list[int]:
    """Returns the author's replies to the tweet, to those replies, and so on, oldest first."""
    post_ids: list[int] = []
    for id, parent_id in _iter_continuations(tweet):
        if parent_id and gaps.skip(parent_id) in (tweet.id, *post_ids):
            post_ids.append(id)
        if len(post_ids) == MAX_CONTINUED_POSTS:
            break
    return post_ids


def _iter_continuations(tweet: ThreadPosition) -> Iterator[tuple[int, ...]]:
    """Yields the id and parent id of each of the author's later self-replies in the thread.

    A second query runs only if the caller needs more than `MAX_CONTINUED_POSTS` rows.
    """
    thread = {"root_id": tweet.root_id or tweet.id, "user_id": tweet.user_id}
    read = partial(fetch, "tweets", _select_continuations(), **thread)
    yield from (first_rows := read(id=tweet.id, limit=MAX_CONTINUED_POSTS))
    if len(first_rows) == MAX_CONTINUED_POSTS:
        yield from read(id=first_rows[-1][0], limit=_MAX_CONTINUATIONS - MAX_CONTINUED_POSTS)


@cache
def _select_continuations() -> str:
    self_replies = Tweet.objects.filter(
        root_id=Param("root_id"), id__gt=Param("id"), parent_user_id=F("user_id")
    )
    continuations = by_index(self_replies, "user_id", Param("user_id"), ("user_id", "id"))
    return select_page(continuations, "id", "parent_id")


def list_replies(
    parent_ids: Collection[int],
    *,
    per_parent: int,
    key: int | None = None,
    newest_first: bool = False,
) -> list[Reply]:
    """Returns up to `per_parent` replies to each tweet, starting after the id `key`.

    The database reads only the rows that it returns.
    """
    if not parent_ids:
        return []
    select, start = (_NEWEST_SQL, MAX_ID) if newest_first else (_OLDEST_SQL, 0)
    statement = _REPLIES_SQL[connections[alias("tweets")].vendor].format(select)
    rows = fetch("tweets", statement, ids=list(parent_ids), key=key or start, limit=per_parent)
    return sorted(map(Reply._make, rows), reverse=newest_first)


def list_descendants(tweet_id: int, gaps: Gaps, *, limit: int) -> list[Reply]:
    """Returns up to `limit` descendants, chosen breadth first and sorted oldest first.

    The result may include replies from other branches, because `gaps` covers the whole thread.
    """
    rows = fetch("tweets", _DESCENDANTS_SQL, ids=[tweet_id, *gaps.parents], limit=limit)
    return sorted(map(Reply._make, rows))

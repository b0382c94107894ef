"""The ids of the conversation around a tweet. Each function takes one query at most."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from django.db import connections
from django.db.models import F

from common.db import alias, execute_with_values
from common.ids import MAX_ID
from common.index_order import by_index
from grpc_services.clients.tweets import Tweet as TweetRecord
from tweets.models import Gap, Tweet
from tweets.selectors.threads import MAX_ANCESTORS, Ancestors

# Each part nests a response by two levels, and some parsers of JSON stop at 128.
MAX_PARTS = 50
# Each gap is a term of a union, and SQLite allows 500.
_MAX_GAPS = 200
# An author may also continue other tweets of the same thread.
_MAX_CONTINUATIONS = 500

_ANCESTORS = """
WITH RECURSIVE chain (id, depth) AS (
    SELECT parent_id, 1 FROM tweets_tweet WHERE id = %s
    UNION ALL
    SELECT COALESCE(
        (SELECT parent_id FROM tweets_tweet WHERE id = chain.id),
        (SELECT parent_id FROM tweets_gap WHERE id = chain.id)
    ), depth + 1
    FROM chain WHERE id IS NOT NULL AND depth <= %s
)
SELECT id FROM chain WHERE id IS NOT NULL ORDER BY depth DESC
"""
# The subqueries hide their values from the planner: see `common.index_order`.
_REPLIES = """
SELECT id, parent_id FROM (
    SELECT id, parent_id FROM tweets_tweet
    WHERE parent_id = (SELECT %s) AND {rest} LIMIT (SELECT %s)
) replies
"""
# PostgreSQL and SQLite recurse only as far as the limit needs, level by level.
_DESCENDANTS = """
WITH RECURSIVE top (id) AS ({{rows}}), below (id, parent_id) AS (
    SELECT reply.id, reply.parent_id FROM top JOIN tweets_tweet reply ON reply.parent_id = top.id
    UNION ALL
    SELECT reply.id, reply.parent_id
    FROM below JOIN tweets_tweet reply ON reply.parent_id = below.id
)
SELECT id, parent_id FROM below LIMIT {limit:d}
"""
_OLDEST = _REPLIES.format(rest="id > %s ORDER BY id")
_NEWEST = _REPLIES.format(rest="id < %s ORDER BY id DESC")


class Reply(NamedTuple):
    id: int
    parent_id: int


@dataclass(frozen=True, slots=True)
class Gaps:
    """Deleted replies of a thread. Their replies belong to the nearest tweet above them."""

    parents: Mapping[int, int]

    def skip(self, tweet_id: int) -> int:
        """The tweet itself, or for a gap the nearest tweet above."""
        while tweet_id in self.parents:
            tweet_id = self.parents[tweet_id]
        return tweet_id

    def add_to(self, tweet_ids: Collection[int]) -> list[int]:
        """The tweets, and the gaps directly below them."""
        return [*tweet_ids, *(id for id in self.parents if self.skip(id) in tweet_ids)]


def find_gaps(tweet: TweetRecord) -> Gaps:
    """The first gaps of the tweet's thread that are newer than the tweet."""
    rows = Gap.objects.filter(root_id=tweet.root_id or tweet.id, id__gt=tweet.id).order_by("id")
    return Gaps(dict(rows.values_list("id", "parent_id")[:_MAX_GAPS]))


def find_ancestors_with_gaps(tweet: TweetRecord) -> Ancestors:
    """The tweets that this one answers, deleted ones included."""
    if tweet.parent_id is None:
        return Ancestors([], has_more=False)
    with connections[alias("tweets")].cursor() as cursor:
        cursor.execute(_ANCESTORS, [tweet.id, MAX_ANCESTORS])
        ids = [id for (id,) in cursor.fetchall()]
    if tweet.root_id and tweet.root_id not in ids:  # earlier versions stored no gaps
        ids.insert(0, tweet.root_id)
    return Ancestors(ids[-MAX_ANCESTORS:], len(ids) > MAX_ANCESTORS)


def find_parts(tweet: TweetRecord, gaps: Gaps) -> list[int]:
    """The author's replies to the tweet, to those replies, and so on, oldest first."""
    own = Tweet.objects.filter(
        root_id=tweet.root_id or tweet.id, id__gt=tweet.id, parent_user_id=F("user_id")
    )
    continuations = by_index(own, "user_id", tweet.user_id, ("user_id", "id"))
    parts: list[int] = []
    for id, parent_id in continuations.values_list("id", "parent_id")[:_MAX_CONTINUATIONS]:
        if len(parts) < MAX_PARTS and parent_id and gaps.skip(parent_id) in (tweet.id, *parts):
            parts.append(id)
    return parts


def list_replies(
    parent_ids: Collection[int], *, each: int, key: int | None = None, newest_first: bool = False
) -> list[Reply]:
    """Up to `each` replies to each tweet, after the id `key`. Reads no further rows."""
    if not parent_ids:
        return []
    select, start = (_NEWEST, MAX_ID) if newest_first else (_OLDEST, 0)
    with connections[alias("tweets")].cursor() as cursor:
        cursor.execute(
            "UNION ALL".join([select] * len(parent_ids)),
            [value for id in parent_ids for value in (id, key or start, each)],
        )
        return sorted((Reply(*row) for row in cursor.fetchall()), reverse=newest_first)


def list_descendants(tweet_id: int, gaps: Gaps, *, limit: int) -> list[Reply]:
    """The nearest replies on all levels, oldest first. A gap may be in another branch."""
    tops = [(id,) for id in (tweet_id, *gaps.parents)]
    return sorted(
        map(Reply._make, execute_with_values("tweets", _DESCENDANTS.format(limit=limit), tops))
    )

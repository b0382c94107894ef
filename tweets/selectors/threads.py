"""A tweet's place in its thread, and who takes part in it."""

from collections.abc import Collection
from typing import Literal, NamedTuple

from django.db.models import Q

from common.database.index_order import newest_of
from common.database.queries import fetch
from common.database.single_rows import execute_prepared
from common.errors import no_such
from common.http.pagination import Page, cut_page
from common.ids import MAX_ID
from grpc_services.clients.tweets import MENTIONED, ReactionKind, ThreadMute
from grpc_services.domain.constants import FOLLOWERS
from tweets import models
from tweets.models import Tweet
from tweets.rules.recipients import CHAT_COLUMNS, chat_of
from tweets.selectors.listings import select_replies

MAX_ANCESTORS = 40

# The columns by which an entry refers to a tweet.
_REFERRING_COLUMNS = ("repost_of", "quote_of", "parent_id")

Kind = Literal["likes", "reposts"]

# The first subquery looks each reaction up by the index. With a join instead, PostgreSQL may scan
# the whole table if there are many reactions.
_MISSING_SQL = """
WITH asked (tweet_id, user_id) AS ({{rows}})
SELECT tweet_id, user_id
FROM asked
WHERE (
    SELECT 1 FROM {table} done
    WHERE done.{tweet} = asked.tweet_id AND done.user_id = asked.user_id LIMIT 1
) IS NULL OR tweet_id NOT IN (
    SELECT id FROM tweets_tweet WHERE id IN (SELECT tweet_id FROM asked)
)
"""
_UNDONE_SQL: dict[ReactionKind, str] = {
    "like": _MISSING_SQL.format(table="tweets_like", tweet="tweet_id"),
    "repost": _MISSING_SQL.format(table="tweets_tweet", tweet="repost_of_id"),
}

# The ORDER BY makes PostgreSQL use the index of `Gap`, even if most gaps are in one thread.
_POSITION_SQL = """
SELECT id, user_id, parent_id, root_id, (
    SELECT root_id FROM tweets_gap
    WHERE root_id BETWEEN COALESCE(tweet.root_id, tweet.id) AND COALESCE(tweet.root_id, tweet.id)
    ORDER BY root_id LIMIT 1
) IS NOT NULL, visibility NOT IN ('public', 'unlisted') OR quote_policy <> 'everyone' OR (
    SELECT 1 FROM tweets_tweet root
    WHERE root.id = COALESCE(tweet.root_id, tweet.id) AND root.reply_policy = 'everyone'
) IS NULL
FROM tweets_tweet tweet
WHERE id = (SELECT COALESCE(repost_of_id, id) FROM tweets_tweet WHERE id = %(id)s)
"""
_THREAD_MUTES_SQL = """
WITH asked (tweet_id, user_id) AS ({rows})
SELECT asked.tweet_id, asked.user_id, visibility, (
    SELECT 1 FROM tweets_threadmute mute
    WHERE mute.tweet_id = COALESCE(root_id, tweet.id) AND mute.user_id = asked.user_id
)
FROM asked JOIN tweets_tweet tweet ON tweet.id = asked.tweet_id
"""

_ANCESTORS_SQL = """
WITH RECURSIVE chain (id, parent_id, depth) AS (
    SELECT id, parent_id, 0 FROM tweets_tweet WHERE id = %(id)s
    UNION ALL
    SELECT tweet.id, tweet.parent_id, depth + 1
    FROM tweets_tweet tweet JOIN chain ON tweet.id = chain.parent_id WHERE depth <= %(depth)s
)
SELECT id FROM chain WHERE depth > 0 ORDER BY depth DESC
"""


class ThreadPosition(NamedTuple):
    """The position of a tweet in its thread."""

    entry_id: int  # the requested id, which may be a repost's
    id: int
    user_id: int
    parent_id: int | None
    root_id: int | None
    has_gaps: bool | None  # whether the thread has a `Gap`
    has_limits: bool = True  # False if all its readers may reply to it and quote it


class Reactor(NamedTuple):
    key: int
    user_id: int
    is_private: bool = False  # the repost is for the user's followers


class Ancestors(NamedTuple):
    ids: list[int]  # the nearest ancestors, oldest first
    has_more: bool


def get_thread_position(entry_id: int) -> ThreadPosition:
    """Returns the tweet's position, or raises `NotFound`. The caller must check visibility."""
    for row in fetch("tweets", _POSITION_SQL, id=entry_id):
        return ThreadPosition(entry_id, *row)
    raise no_such("tweet")


def find_ancestors(tweet: ThreadPosition) -> Ancestors:
    """Returns the tweet's ancestors up to the first deleted tweet, in one query at most."""
    if tweet.parent_id is None:
        return Ancestors([], has_more=False)
    ids = [id for (id,) in fetch("tweets", _ANCESTORS_SQL, id=tweet.id, depth=MAX_ANCESTORS)]
    return Ancestors(ids[-MAX_ANCESTORS:], len(ids) > MAX_ANCESTORS)


def find_thread_mutes(pairs: Collection[ThreadMute]) -> set[ThreadMute]:
    """Returns the pairs whose user muted the tweet's thread or chat.

    Runs one query, and two more if there are direct messages.
    """
    rows = execute_prepared(
        "tweets", _THREAD_MUTES_SQL, [(pair.tweet_id, pair.user_id) for pair in pairs]
    )
    muted_pairs = {ThreadMute(*pair) for *pair, _, is_muted in rows if is_muted}
    if messages := [ThreadMute(*pair) for *pair, visibility, _ in rows if visibility == MENTIONED]:
        muted_pairs.update(_find_chat_mutes(messages))
    return muted_pairs


def _find_chat_mutes(pairs: Collection[ThreadMute]) -> list[ThreadMute]:
    tweets = Tweet.objects.filter(id__in={pair.tweet_id for pair in pairs}).only(*CHAT_COLUMNS)
    chats = {tweet.id: chat_id for tweet in tweets if (chat_id := chat_of(tweet))}
    mutes = models.ChatMute.objects.filter(
        user_id__in={pair.user_id for pair in pairs}, chat_id__in=set(chats.values())
    )
    muted_pairs = set(mutes.values_list("chat_id", "user_id"))
    return [pair for pair in pairs if (chats.get(pair.tweet_id), pair.user_id) in muted_pairs]


def find_undone(kind: ReactionKind, reactions: Collection[tuple[int, int]]) -> set[tuple[int, int]]:
    """Returns the (tweet, user) reactions that do not exist, or whose tweet is deleted."""
    if not reactions:
        return set()
    return {
        (tweet_id, user_id)
        for tweet_id, user_id in execute_prepared("tweets", _UNDONE_SQL[kind], reactions)
    }


def list_involved_ids(tweet_id: int, *, before_id: int | None, limit: int) -> Page[int]:
    """Returns the users who reposted, quoted or replied to the tweet, most recent first.

    Pagination is by entry, so a user may appear twice. Each kind is read in the order of its
    index, so a popular tweet's million entries are never sorted.
    """
    rows: set[tuple[int, int]] = set()
    for entries in (
        newest_of(Tweet.objects.all(), "repost_of_id", tweet_id),
        newest_of(Tweet.objects.all(), "quote_of", tweet_id),
        select_replies(tweet_id).reverse(),
    ):
        older_entries = entries.filter(id__lt=before_id or MAX_ID)
        rows.update(older_entries.values_list("id", "user_id")[: limit + 1])
    page = cut_page(sorted(rows, reverse=True), limit, key=lambda entry: entry[0])
    return Page([user_id for _, user_id in page.items], page.next)


def find_involved_ids(tweet_id: int, *, among: Collection[int], before_id: int | None) -> list[int]:
    """Returns the users in `among` who reposted, quoted or replied to the tweet."""
    refers_to_tweet = Q(*((column, tweet_id) for column in _REFERRING_COLUMNS), _connector=Q.OR)
    entries = Tweet.objects.filter(refers_to_tweet, user_id__in=among, id__lt=before_id or MAX_ID)
    return list(entries.values_list("user_id", flat=True).distinct())


def list_reactors(tweet_id: int, key: int | None, limit: int, *, kind: Kind) -> list[Reactor]:
    """Returns the users who like or reposted the tweet, most recent first."""
    if kind == "likes":
        likes = newest_of(models.Like.objects.filter(id__lt=key or MAX_ID), "tweet_id", tweet_id)
        return [Reactor(*row) for row in likes.values_list("id", "user_id")[:limit]]
    reposts = newest_of(Tweet.objects.filter(id__lt=key or MAX_ID), "repost_of_id", tweet_id)
    rows = reposts.values_list("id", "user_id", "visibility")[:limit]
    return [Reactor(id, user_id, visibility == FOLLOWERS) for id, user_id, visibility in rows]

"""The public tweets of the last two days that most people have liked or reposted.

Each user is counted once per tweet, and the tweet's author is not counted. Replies, imported
tweets, sensitive tweets and tweets with a content warning do not trend. Neither do remote posts,
tweets that moderators have excluded, or tweets by authors who are not discoverable
(`accounts.find_trend_eligible`).
"""

import logging
from collections.abc import Sequence
from datetime import timedelta
from typing import NamedTuple

import orjson
from django.conf import settings
from django.db import connections
from django.utils import timezone

from common.caching import invalidate_result, once_a_minute
from common.database.transactions import alias, execute
from common.errors import Unavailable
from common.http.pagination import MAX_LIMIT
from common.ids import first_id_at
from grpc_services.clients import accounts
from grpc_services.clients.calls import MAX_IDS
from grpc_services.domain.constants import PUBLIC
from tweets.selectors.listings import ListedEntry

log = logging.getLogger(__name__)

MAX_TRENDING = MAX_LIMIT  # so that all of them fit on one page
MAX_AGE = timedelta(days=2)
# The query reads this many of the newest likes, and looks for reposts among this many of the newest
# entries. This bounds its time to about half a second on large sites.
_MAX_ROWS = 50_000
_MAX_LOCAL_TWEETS = 50_000  # on a site that federates, only this many of the newest can trend
# Only this many of the most popular tweets are checked for whether they may trend.
_MAX_CANDIDATES = 5000
# For each leading tweet, this many of the users who reacted are checked with the accounts service.
# The reactions of limited or suspended users are ignored.
_MAX_CHECKED_USERS = 50
_CACHE_KEY = "trending-tweets"

_REACTIONS_SQL = """
likes AS (SELECT tweet_id, user_id FROM tweets_like ORDER BY id DESC LIMIT %s),
entries AS (SELECT repost_of_id, user_id FROM tweets_tweet WHERE id > %s ORDER BY id DESC LIMIT %s),
reactions AS (
    SELECT tweet_id, user_id FROM likes WHERE tweet_id > %s
    UNION SELECT repost_of_id, user_id FROM entries WHERE repost_of_id > %s
)
"""
# On a site that federates, most of the newest rows may concern remote posts. So this statement
# takes the reactions to the newest local tweets.
_LOCAL_REACTIONS_SQL = """
newest AS (
    SELECT id FROM tweets_tweet WHERE id > %s AND NOT imported AND url = '' AND repost_of_id IS NULL
    ORDER BY id DESC LIMIT %s
),
likes AS (SELECT tweet_id, user_id FROM newest JOIN tweets_like ON tweet_id = newest.id LIMIT %s),
reposts AS (
    SELECT repost_of_id, user_id FROM newest JOIN tweets_tweet ON repost_of_id = newest.id LIMIT %s
),
reactions AS (SELECT * FROM likes UNION SELECT * FROM reposts)
"""
# The subquery looks up each candidate by its id. With a join, PostgreSQL may read all tweets.
_CANDIDATES_SQL = """
WITH {reactions},
candidates AS (
    SELECT tweet_id, {join}(CAST(user_id AS text), ',') AS people FROM reactions
    GROUP BY tweet_id ORDER BY count(*) DESC, tweet_id DESC LIMIT %s
)
SELECT tweet_id, people, (
    SELECT user_id FROM tweets_tweet
    WHERE id = candidates.tweet_id AND visibility = %s AND parent_id IS NULL
        AND NOT imported AND NOT sensitive AND content_warning = ''
        AND NOT EXISTS (SELECT 1 FROM tweets_hiddentrendingtweet WHERE id = candidates.tweet_id)
)
FROM candidates
"""


class _Candidate(NamedTuple):
    tweet_id: int
    author_id: int
    user_ids: set[int]


def find(key: int | None, limit: int) -> list[ListedEntry]:
    """Lists the most popular tweets first. The key is a position, as in `top_replies_to`."""
    offset = key or 0
    ids = once_a_minute(_CACHE_KEY, calculate)[offset : offset + limit]
    return [ListedEntry(position, id) for position, id in enumerate(ids, start=offset + 1)]


def invalidate() -> None:
    invalidate_result(_CACHE_KEY)


def calculate() -> list[int]:
    """Returns the ids of the trending tweets.

    The result is empty while the accounts service is down, because any author may have opted out.
    """
    candidates = _rank(_find_candidates())
    author_ids = list(dict.fromkeys(tweet.author_id for tweet in candidates))[:MAX_IDS]
    try:
        discoverable_ids = accounts.find_trend_eligible(author_ids)
        leaders = [tweet for tweet in candidates if tweet.author_id in discoverable_ids][
            : 2 * MAX_TRENDING
        ]
        # The newest accounts have the highest ids, and are the likeliest to be a spammer's.
        user_ids = {id for tweet in leaders for id in sorted(tweet.user_ids)[-_MAX_CHECKED_USERS:]}
        hidden_ids = accounts.find_hidden(user_ids, with_limited=True).user_ids
    except Unavailable as error:
        log.warning("no tweets trend for a minute: %s", error)
        return []
    finalists = [
        _Candidate(tweet.tweet_id, tweet.author_id, tweet.user_ids - hidden_ids)
        for tweet in leaders
    ]
    return [tweet.tweet_id for tweet in _rank(finalists)[:MAX_TRENDING]]


def _find_candidates() -> list[_Candidate]:
    since = first_id_at(timezone.now() - MAX_AGE)
    join = "string_agg" if connections[alias("tweets")].vendor == "postgresql" else "group_concat"
    if settings.FEDERATES:
        reactions, values = _LOCAL_REACTIONS_SQL, [since, _MAX_LOCAL_TWEETS, _MAX_ROWS, _MAX_ROWS]
    else:
        reactions, values = _REACTIONS_SQL, [_MAX_ROWS, since, _MAX_ROWS, since, since]
    statement = _CANDIDATES_SQL.format(reactions=reactions, join=join)
    return [
        _Candidate(tweet_id, author_id, set(orjson.loads(f"[{people}]")) - {author_id})
        for tweet_id, people, author_id in execute(
            "tweets", statement, [*values, _MAX_CANDIDATES, PUBLIC]
        )
        if author_id is not None
    ]


def _rank(candidates: Sequence[_Candidate]) -> list[_Candidate]:
    """Sorts by the number of users who reacted. The newer tweet wins a tie."""
    with_reactions = [tweet for tweet in candidates if tweet.user_ids]
    return sorted(
        with_reactions, key=lambda tweet: (len(tweet.user_ids), tweet.tweet_id), reverse=True
    )

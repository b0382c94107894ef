"""How many tweets and authors a hashtag had on each of the last days.

The numbers are the same for all viewers. They count only the tweets that a visitor's hashtag page
shows, or on a members-only site any member's.
"""

from collections import Counter, defaultdict
from collections.abc import Collection
from datetime import datetime, timedelta
from hashlib import sha256
from typing import NamedTuple

from django.conf import settings
from django.core.cache import caches
from django.utils import timezone

from common.database.transactions import execute
from common.ids import first_id_at
from grpc_services.clients import accounts

NUM_DAYS = 7
# Only this many of a hashtag's newest tweets count.
MAX_USES = 1000
_CACHE_SECONDS = 60
_DAY = timedelta(days=1)

# The subqueries hide their values from the planner: see `common.database.index_order`.
_USES_OF_TAG_SQL = """
SELECT * FROM (
    SELECT tag, tweet_id FROM tweets_tweettag
    WHERE tag = (SELECT %s) AND tweet_id >= (SELECT %s) {condition}
    ORDER BY tweet_id DESC LIMIT (SELECT %s)
) newest
"""
# A subquery finds each author, because a join might scan all tweets.
_COUNT_SQL = """
SELECT tag, (tweet_id - %s) / %s, (SELECT user_id FROM tweets_tweet WHERE id = tweet_id), count(*)
FROM ({uses}) uses GROUP BY 1, 2, 3
"""


class Day(NamedTuple):
    start: datetime  # midnight in UTC
    num_tweets: int
    num_authors: int


def read(tags: Collection[str]) -> dict[str, list[Day]]:
    """Returns the days of up to 100 folded hashtags, today first. They may be a minute old.

    Raises `Unavailable` while the accounts service is down, because hidden authors would count.
    """
    cache = caches["process"]
    # Folding can make a hashtag too long for a key.
    keys = {tag: f"tag-history:{sha256(tag.encode()).hexdigest()}" for tag in tags}
    cached = cache.get_many(keys.values())
    histories = {tag: cached[key] for tag, key in keys.items() if key in cached}
    if missing_tags := keys.keys() - histories.keys():
        histories |= _calculate(missing_tags)
        cache.set_many({keys[tag]: histories[tag] for tag in missing_tags}, _CACHE_SECONDS)
    return histories


def _calculate(tags: Collection[str]) -> dict[str, list[Day]]:
    today = timezone.now().replace(hour=0, minute=0, second=0, microsecond=0)
    starts = [today - age * _DAY for age in range(NUM_DAYS)]
    rows = _count(tags, since=starts[-1])
    author_ids = {author_id for _, _, author_id, _ in rows}
    hidden_ids = accounts.find_hidden(author_ids, with_limited=True).user_ids

    by_author: defaultdict[tuple[str, datetime], Counter[int]] = defaultdict(Counter)
    for tag, start, author_id, num_tweets in rows:
        if author_id not in hidden_ids:
            by_author[tag, start][author_id] = num_tweets
    return {
        tag: [
            Day(start, by_author[tag, start].total(), len(by_author[tag, start]))
            for start in starts
        ]
        for tag in tags
    }


def _count(tags: Collection[str], *, since: datetime) -> list[tuple[str, datetime, int, int]]:
    """Returns rows of a hashtag, a day, an author and their number of tweets, by one query."""
    first_id = first_id_at(since)
    ids_per_day = first_id_at(since + _DAY) - first_id
    uses = _USES_OF_TAG_SQL.format(condition="" if settings.MEMBERS_ONLY else "AND NOT is_remote")
    rows = execute(
        "tweets",
        _COUNT_SQL.format(uses="UNION ALL".join([uses] * len(tags))),
        [first_id, ids_per_day, *(value for tag in tags for value in (tag, first_id, MAX_USES))],
    )
    return [
        (tag, since + days * _DAY, author_id, num_tweets)
        for tag, days, author_id, num_tweets in rows
        if author_id is not None
    ]

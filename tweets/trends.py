"""The hashtags that most people use now.

A hashtag's score is the number of its authors, each weighted by the age of their newest use. The
weight halves every six hours. One or two authors cannot make a trend, however often they post.
Imported tweets and remote posts don't count, and neither do the hashtags that moderators hide.
"""

import logging
import math
from collections.abc import Collection
from datetime import timedelta
from typing import NamedTuple

from django.db import connections
from django.utils import timezone

from common.caching import invalidate_result, once_a_minute
from common.database.transactions import alias
from common.errors import Unavailable
from common.ids import first_id_at
from grpc_services.clients import accounts
from grpc_services.clients.calls import MAX_IDS
from tweets.selectors.spellings import find_spellings

log = logging.getLogger(__name__)

MAX_TRENDS = 20
MIN_AUTHORS = 3
HALF_LIFE = timedelta(hours=6)
MAX_AGE = timedelta(days=7)
# Reading only this many uses bounds the query time to about a second on large sites.
_MAX_USES = 200_000
# The query runs at most this many times, each time without the limited, suspended or deleted
# authors of its earlier results.
_MAX_ROUNDS = 5
# The key differs from "named-trends", where Redis may still hold a result of data format 4 that
# includes hidden hashtags.
_CACHE_KEY = "shown-trends"

# Selects each trend with its newest authors, the highest score first.
_TRENDS_SQL = """
WITH
newest AS (
    SELECT tag, tweet_id FROM tweets_tweettag
    WHERE tweet_id > %s AND NOT imported AND NOT is_remote
    ORDER BY tweet_id DESC LIMIT %s
),
uses AS (
    SELECT tag, user_id, max(tweet_id) AS tweet_id
    FROM newest JOIN tweets_tweet ON tweets_tweet.id = tweet_id
    WHERE NOT sensitive AND user_id NOT IN ({hidden})
        AND tag NOT IN (SELECT tag FROM tweets_hiddentrend)
    GROUP BY tag, user_id
),
scored AS (
    SELECT tag, user_id,
        count(*) OVER of_tag AS num_authors,
        sum(exp(CAST(tweet_id - %s AS double precision) / %s)) OVER of_tag AS score,
        row_number() OVER (PARTITION BY tag ORDER BY tweet_id DESC) AS position
    FROM uses
    WINDOW of_tag AS (PARTITION BY tag)
)
SELECT tag, num_authors, user_id FROM scored
WHERE num_authors >= %s AND position <= %s
ORDER BY score DESC, tag, position LIMIT %s
"""


class Trend(NamedTuple):
    tag: str
    num_authors: int


def read() -> dict[str, Trend]:
    """Returns the trends by their most common spelling, highest score first."""
    return once_a_minute(_CACHE_KEY, _calculate_by_spelling)


def invalidate() -> None:
    invalidate_result(_CACHE_KEY)


def _calculate_by_spelling() -> dict[str, Trend]:
    """Returns nothing while the accounts service is down, because any author may be hidden."""
    try:
        trends = calculate()
        names = find_spellings([trend.tag for trend in trends], viewer_id=None)
    except Unavailable as error:
        log.warning("no hashtags trend for a minute: %s", error)
        return {}
    return {names.get(trend.tag, trend.tag): trend for trend in trends}


def calculate() -> list[Trend]:
    hidden_ids: set[int] = {0}  # SQL's IN needs at least one value
    trends: dict[str, Trend] = {}
    for _ in range(_MAX_ROUNDS):
        rows = _find(hidden_ids)
        trends = {tag: Trend(tag, num_authors) for tag, num_authors, _ in rows}
        new_hidden_ids = _find_hidden({user_id for _, _, user_id in rows})
        if not new_hidden_ids:
            break
        hidden_ids |= new_hidden_ids
    return list(trends.values())[:MAX_TRENDS]


def _find(hidden_ids: Collection[int]) -> list[tuple[str, int, int]]:
    """Returns rows of a hashtag, the number of its authors, and one of its newest authors."""
    now = timezone.now()
    since, until = first_id_at(now - MAX_AGE), first_id_at(now)
    decay = (until - first_id_at(now - HALF_LIFE)) / math.log(2)
    sql = _TRENDS_SQL.format(hidden=", ".join(["%s"] * len(hidden_ids)))
    with connections[alias("tweets")].cursor() as cursor:
        cursor.execute(
            sql,
            [
                *(since, _MAX_USES, *hidden_ids, until, decay),
                *(MIN_AUTHORS, MAX_IDS // MAX_TRENDS, MAX_IDS),
            ],
        )
        rows: list[tuple[str, int, int]] = cursor.fetchall()
        return rows


def _find_hidden(user_ids: Collection[int]) -> set[int]:
    """Returns the limited, suspended or deleted users."""
    return set(accounts.find_hidden(user_ids, with_limited=True).user_ids)

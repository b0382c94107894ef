"""Finds drift: stored counters, hashtags and thread roots that disagree with their source rows."""

from collections.abc import Collection, Sequence
from typing import Any, Literal

from django.db import connections
from django.db.models import Count, QuerySet

from common.database.transactions import alias
from common.drift import Drift, find_drift
from common.http.pagination import Page, cut_page
from grpc_services.domain.audiences import COUNTED
from tweets.models import Like, Tweet, TweetTag
from tweets.selectors.origins import find_untagged
from tweets.text.entities import find_tags

Counter = Literal["num_likes", "num_replies", "num_reposts", "num_quotes"]

# An earlier version did not store `root_id`, and replies to its replies got their parent as the
# root. So this query follows the chain upwards until it reaches the real root.
_REPLIES_ABOVE_SQL = """
WITH RECURSIVE above (id, parent_id, root_id) AS (
    SELECT id, parent_id, root_id FROM tweets_tweet WHERE id IN ({ids}) AND parent_id IS NOT NULL
    UNION
    SELECT tweet.id, tweet.parent_id, tweet.root_id
    FROM above JOIN tweets_tweet tweet ON tweet.id = COALESCE(above.root_id, above.parent_id)
    WHERE tweet.parent_id IS NOT NULL
)
SELECT id, parent_id, root_id FROM above
"""


def count_tweets(user_ids: Collection[int]) -> dict[int, int]:
    """Counts the tweets that each user's profile counts. Users without any are left out."""
    tweets = Tweet.objects.tweets().filter(user_id__in=user_ids)
    return _count_by("user_id", tweets.filter(visibility__in=COUNTED))


def find_counter_drift(*, after_id: int = 0, limit: int = 1000) -> Page[Drift]:
    """Compares the counters of a page of tweets with the rows, in five queries.

    `limit` is the number of tweets to check. Pass the page's `next` as `after_id` to continue. A
    like that commits between the queries looks like drift; `services.repair_counters` rechecks
    under a lock.
    """
    tweets = Tweet.objects.tweets().filter(id__gt=after_id).order_by("id")
    page = cut_page(list(tweets[: limit + 1]), limit, key=lambda tweet: tweet.id)
    return Page(counter_drift(page.items), page.next)


def counter_drift(tweets: Sequence[Tweet]) -> list[Drift]:
    ids = [tweet.id for tweet in tweets]
    actual_counts = {
        "num_likes": _count_by("tweet_id", Like.objects.filter(tweet_id__in=ids)),
        "num_replies": _count_by("parent_id", Tweet.objects.filter(parent_id__in=ids)),
        "num_reposts": _count_by("repost_of_id", Tweet.objects.filter(repost_of__in=ids)),
        "num_quotes": _count_by("quote_of", Tweet.objects.filter(quote_of__in=ids)),
    }
    return find_drift("tweet", tweets, actual_counts)


def hashtag_drift(tweets: Sequence[Tweet]) -> list[int]:
    """Returns the tweets whose rows of `TweetTag` differ from their content."""
    stored: dict[int, set[str]] = {tweet.id: set() for tweet in tweets}
    for tweet_id, tag in TweetTag.objects.filter(tweet_id__in=stored).values_list(
        "tweet_id", "tag"
    ):
        stored[tweet_id].add(tag)
    untagged = find_untagged([tweet.id for tweet in tweets if tweet.imported])
    return [
        tweet.id
        for tweet in tweets
        if tweet.id not in untagged
        and stored[tweet.id] != set(find_tags(tweet.content, tweet.visibility))
    ]


def thread_drift(tweets: Collection[Tweet]) -> dict[int, int]:
    """Returns the correct `root_id` by reply, where it differs from the stored one, in one query.

    The result also covers ancestors of the given tweets, because the query reads them anyway on its
    way to the root. A deleted tweet ends the chain.
    """
    if not tweets:
        return {}
    ids = ", ".join(str(tweet.id) for tweet in tweets)
    with connections[alias("tweets")].cursor() as cursor:
        cursor.execute(_REPLIES_ABOVE_SQL.format(ids=ids))
        stored = {id: (parent_id, root_id) for id, parent_id, root_id in cursor.fetchall()}
    roots: dict[int, int] = {}
    for id in stored:
        path = []
        while id in stored and id not in roots:
            path.append(id)
            roots[id] = id  # stops a cycle
            parent_id, root_id = stored[id]
            id = root_id or parent_id
        roots |= dict.fromkeys(path, roots.get(id, id))
    return {id: root_id for id, root_id in roots.items() if root_id != stored[id][1]}


def find_parent_authors(tweets: Sequence[Tweet]) -> dict[int, int]:
    """Maps each reply that lacks `parent_user_id` to its parent's author, if the parent exists."""
    parents = {
        tweet.id: tweet.parent_id
        for tweet in tweets
        if tweet.parent_id and not tweet.parent_user_id
    }
    rows = Tweet.objects.filter(id__in=set(parents.values())).values_list("id", "user_id")
    authors = dict(rows)
    return {id: authors[parent_id] for id, parent_id in parents.items() if parent_id in authors}


def _count_by(field: str, rows: QuerySet[Any]) -> dict[int, int]:
    return dict(rows.order_by().values_list(field).annotate(Count("id")))

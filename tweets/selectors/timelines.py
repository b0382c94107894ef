"""Reads the newest entries of many authors and hashtags, for the feed service's timelines."""

from collections.abc import Collection
from typing import Any

from django.db import connections
from django.db.models import Q, QuerySet
from django.db.models.expressions import RawSQL

from common.database.transactions import alias, execute
from common.ids import MAX_ID
from grpc_services.clients.tweets import MENTIONED, Entry, FollowedTag
from grpc_services.domain.audiences import REACHING_FOLLOWERS
from tweets.models import Tweet
from tweets.rules.recipients import involves_user
from tweets.selectors.listings import select_tagged
from tweets.selectors.unions import select_newest

_COLUMNS = ("id", "user_id", "repost_of_id")
_MAX_TAG_READS = 5
_MIN_FURTHER_TAG_READ = 500  # tweets

# With a plain `user_id IN (…)`, PostgreSQL reads either everybody's newest tweets until it has
# enough, or all that the authors have ever written. This statement first reads a few entries of
# each author. The `limit`-th newest of these is a lower bound for the result's ids. A second pass
# reads only the authors who may have more entries above that bound. The subqueries hide the limits
# from the planner, which would otherwise sort all of an author's entries.
_OF_AUTHORS_SQL = """
WITH
first AS (
    SELECT entry.* FROM unnest(%s::bigint[]) author (id), LATERAL ({first} LIMIT (SELECT %s)) entry
),
lowest AS (SELECT coalesce((SELECT id FROM first ORDER BY id DESC OFFSET %s LIMIT 1), 0) AS id),
author AS (
    SELECT user_id AS id, min(id) AS read_to FROM first GROUP BY user_id
    HAVING count(*) = %s AND min(id) > (SELECT id FROM lowest)
)
SELECT * FROM first
UNION ALL SELECT entry.* FROM author, LATERAL ({rest} LIMIT (SELECT %s)) entry
ORDER BY id DESC LIMIT %s
"""


def list_entries(
    author_ids: Collection[int],
    *,
    viewer_id: int | None = None,
    tags: Collection[FollowedTag] = (),
    before_id: int | None = None,
    limit: int,
) -> list[Entry]:
    """Lists the authors' tweets and reposts and the hashtags' public tweets, except imports.

    Direct messages are left out, unless the viewer wrote or received them. Any other remote
    reply is left out if its parent is missing. Group posts are never listed by their author.
    """
    entries = Tweet.objects.filter(imported=False).order_by("-id")
    visible_entries = entries.filter(
        Q(visibility__in=REACHING_FOLLOWERS, parent_url=None)
        | Q(involves_user(viewer_id), visibility=MENTIONED)
    )
    rows = (
        _of_authors(visible_entries, set(author_ids), before_id or MAX_ID, limit)
        if author_ids
        else []
    )
    if tags:
        rows += _tagged(tags, before_id, limit)
        rows = sorted(set(rows), reverse=True)[:limit]
    return [Entry(id, user_id, original_id or id) for id, user_id, original_id in rows]


def _of_authors(
    visible_entries: QuerySet[Tweet], author_ids: Collection[int], before_id: int, limit: int
) -> list[tuple[Any, ...]]:
    using = alias("tweets")
    if connections[using].vendor != "postgresql":  # SQLite stops early for each author by itself
        rows = visible_entries.filter(user_id__in=author_ids, id__lt=before_id)
        return list(rows.values_list(*_COLUMNS)[:limit])
    author_entries = visible_entries.filter(user_id=RawSQL("author.id", [])).values_list(*_COLUMNS)
    first, first_values = author_entries.filter(id__lt=before_id).query.get_compiler(using).as_sql()
    below = Q(id__lt=RawSQL("author.read_to", []), id__gt=RawSQL("SELECT id FROM lowest", []))
    rest, rest_values = author_entries.filter(below).query.get_compiler(using).as_sql()
    per_author = min(2 * limit // len(author_ids) + 1, limit)
    ids = f"{{{','.join(map(str, author_ids))}}}"
    values = [
        ids,
        *first_values,
        per_author,
        limit - 1,
        per_author,
        *rest_values,
        limit - per_author,
        limit,
    ]
    return execute("tweets", _OF_AUTHORS_SQL.format(first=first, rest=rest), values)


def _tagged(
    tags: Collection[FollowedTag], before_id: int | None, limit: int
) -> list[tuple[Any, ...]]:
    """Returns the newest tweets with these hashtags: at least `limit`, if there are as many.

    Each query reads a bounded number of tweets per hashtag. Remote replies without their parents
    are left out afterwards, because the query would look up the candidates of every hashtag. The
    number of queries is capped, so tweets behind more than 2,000 such replies may be missing.
    """
    rows: list[tuple[Any, ...]] = []
    size = limit
    for _ in range(_MAX_TAG_READS):
        querysets = (select_tagged(tag, before_id).filter(imported=False) for tag in tags)
        ids = [id for (id,) in execute("tweets", *select_newest(querysets, "tweet_id", size))]
        tweets = Tweet.objects.filter(Q(url="") | Q(parent_url=None), id__in=ids)
        rows += tweets.values_list(*_COLUMNS)
        if len(ids) < size or len(rows) >= limit:
            break
        before_id, size = ids[-1], max(limit, _MIN_FURTHER_TAG_READ)
    return rows

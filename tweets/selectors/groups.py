"""Reads the ids of a group's posts. Callers must check who may read the group."""

from collections.abc import Collection

from django.db.models import Q

from common.database.index_order import newest_of
from common.database.queries import SELECT_IDS, fetch
from common.database.single_rows import execute_prepared
from common.database.transactions import execute, execute_with_values
from common.ids import MAX_ID
from grpc_services.clients.tweets import PUBLIC, Reaction
from tweets.models import Tweet
from tweets.models.tweets import IN_GROUP
from tweets.selectors.unions import select_newest

_DIGEST_CANDIDATES = 200
_PINNED_SQL = """
SELECT id FROM tweets_tweet WHERE group_id = %(group_id)s AND pinned_in_group_at IS NOT NULL
ORDER BY pinned_in_group_at DESC
"""
# `common.database.index_order` explains the subqueries for values, and the BETWEEN.
_POSTS_SQL = """
SELECT id FROM tweets_tweet WHERE group_id = (SELECT %(group_id)s) AND id < %(before_id)s
ORDER BY id DESC LIMIT (SELECT %(limit)s)
"""
_NEWEST_SQL = f"""
WITH asked (group_id) AS ({SELECT_IDS})
SELECT asked.group_id, id, user_id FROM asked JOIN tweets_tweet ON id = (
    SELECT id FROM tweets_tweet WHERE group_id = asked.group_id ORDER BY id DESC LIMIT 1
)
"""  # noqa: S608 no user input
_UNREAD_SQL = """
WITH asked (group_id, read_up_to, user_id) AS ({rows})
SELECT group_id FROM asked WHERE (
    SELECT id FROM tweets_tweet
    WHERE group_id BETWEEN asked.group_id AND asked.group_id
        AND id > asked.read_up_to AND user_id <> asked.user_id
    ORDER BY group_id, id DESC LIMIT 1
) IS NOT NULL
"""
_LIKES_SQL = """
WITH asked (tweet_id, user_id) AS ({rows})
SELECT tweet_id, user_id, (SELECT group_id FROM tweets_tweet WHERE id = asked.tweet_id)
FROM asked WHERE (
    SELECT true FROM tweets_like WHERE tweet_id = asked.tweet_id AND user_id = asked.user_id
)
"""


def list_post_ids(group_ids: Collection[int], *, before_id: int | None, limit: int) -> list[int]:
    if not group_ids:
        return []
    if len(group_ids) == 1:  # a group's page
        values = {"group_id": min(group_ids), "before_id": before_id or MAX_ID, "limit": limit}
        return [id for (id,) in fetch("tweets", _POSTS_SQL, **values)]
    posts = Tweet.objects.filter(IN_GROUP, id__lt=before_id or MAX_ID)
    querysets = (newest_of(posts, "group_id", id) for id in group_ids)
    return [id for (id,) in execute("tweets", *select_newest(querysets, "id", limit))]


def list_for_digest(group_ids: Collection[int], *, with_public: bool, after_id: int) -> list[int]:
    posts = Tweet.objects.filter(
        Q(group_id__in=group_ids) | (Q(visibility=PUBLIC) if with_public else Q()),
        id__gt=after_id,
        imported=False,
        url="",
        repost_of=None,
        parent_id=None,
    )
    return list(posts.order_by("-id").values_list("id", flat=True)[:_DIGEST_CANDIDATES])


def list_pinned_ids(group_id: int) -> list[int]:
    return [id for (id,) in fetch("tweets", _PINNED_SQL, group_id=group_id)]


def find_unread(positions: dict[int, int], *, user_id: int) -> set[int]:
    """Needs one prepared statement, unless the user has written an unread group's newest post."""
    authors = {
        group_id: author_id
        for group_id, id, author_id in fetch("tweets", _NEWEST_SQL, ids=list(positions))
        if id > positions[group_id]
    }
    rows = [(id, positions[id], user_id) for id in authors if authors[id] == user_id]
    below_own = execute_with_values("tweets", _UNREAD_SQL, rows) if rows else ()
    return {id for id in authors if authors[id] != user_id}.union(id for (id,) in below_own)


def find_likes(likes: Collection[Reaction]) -> dict[Reaction, int | None]:
    rows = execute_prepared("tweets", _LIKES_SQL, likes)
    return {(tweet_id, user_id): group_id for tweet_id, user_id, group_id in rows}

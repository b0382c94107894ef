"""Reads the ids of a group's posts. Callers must check who may read the group."""

from collections.abc import Collection

from common.database.index_order import newest_of
from common.database.queries import IN_IDS, fetch
from common.database.transactions import execute, execute_with_values
from common.ids import MAX_ID
from tweets.models import Tweet
from tweets.models.tweets import IN_GROUP
from tweets.selectors.unions import select_newest

_PINNED_SQL = """
SELECT id FROM tweets_tweet WHERE group_id = %(group_id)s AND pinned_in_group_at IS NOT NULL
ORDER BY pinned_in_group_at DESC
"""
# `common.database.index_order` explains the BETWEEN.
_UNREAD_SQL = """
WITH asked (group_id, read_up_to, user_id) AS ({rows})
SELECT group_id FROM asked WHERE (
    SELECT id FROM tweets_tweet
    WHERE group_id BETWEEN asked.group_id AND asked.group_id
        AND id > asked.read_up_to AND user_id <> asked.user_id
    ORDER BY group_id, id DESC LIMIT 1
) IS NOT NULL
"""
_GROUP_IDS_SQL = f"SELECT id, group_id FROM tweets_tweet WHERE id {IN_IDS}"  # noqa: S608 no user input


def list_post_ids(group_ids: Collection[int], *, before_id: int | None, limit: int) -> list[int]:
    if not group_ids:
        return []
    posts = Tweet.objects.filter(IN_GROUP, id__lt=before_id or MAX_ID)
    querysets = (newest_of(posts, "group_id", id) for id in group_ids)
    return [id for (id,) in execute("tweets", *select_newest(querysets, "id", limit))]


def list_pinned_ids(group_id: int) -> list[int]:
    return [id for (id,) in fetch("tweets", _PINNED_SQL, group_id=group_id)]


def find_unread(positions: dict[int, int], *, user_id: int) -> set[int]:
    rows = [(group_id, position, user_id) for group_id, position in positions.items()]
    return {id for (id,) in execute_with_values("tweets", _UNREAD_SQL, rows)}


def find_group_ids(tweet_ids: Collection[int]) -> dict[int, int]:
    rows = fetch("tweets", _GROUP_IDS_SQL, ids=list(tweet_ids))
    return {id: group_id for id, group_id in rows if group_id}

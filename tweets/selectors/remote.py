"""Finds the posts that came from other servers, including deleted ones."""

from collections.abc import Collection

from common.database.index_order import newest_of
from common.database.transactions import execute_with_values
from grpc_services.clients.remote_tweets import KnownPost
from tweets.models import RemoteTweet, Tweet

_WITH_CONTENT_SQL = """
WITH person (id) AS ({rows}) SELECT id FROM person WHERE COALESCE(
    (SELECT 1 FROM tweets_tweet WHERE user_id = person.id LIMIT 1),
    (SELECT 1 FROM tweets_like WHERE user_id = person.id LIMIT 1),
    (SELECT 1 FROM tweets_vote WHERE user_id = person.id LIMIT 1),
    (SELECT 1 FROM tweets_draftreference WHERE target_id = person.id LIMIT 1),
    (SELECT 1 FROM tweets_chatmember WHERE user_id = person.id LIMIT 1)
) IS NOT NULL
"""


def find_by_uris(uris: Collection[str]) -> list[KnownPost]:
    rows = RemoteTweet.objects.filter(uri__in=uris).values_list(*KnownPost._fields)
    return list(map(KnownPost._make, rows))


def find_by_ids(ids: Collection[int]) -> list[KnownPost]:
    rows = RemoteTweet.objects.filter(id__in=ids).values_list(*KnownPost._fields) if ids else ()
    return list(map(KnownPost._make, rows))


def list_entry_ids(user_id: int, *, before_id: int, limit: int) -> list[int]:
    entries = newest_of(Tweet.objects.filter(id__lt=before_id), "user_id", user_id)
    return list(entries.values_list("id", flat=True)[:limit])


def find_users_with_content(user_ids: Collection[int]) -> set[int]:
    rows = execute_with_values("tweets", _WITH_CONTENT_SQL, [(id,) for id in user_ids])
    return {id for (id,) in rows}

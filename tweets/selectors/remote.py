"""Finds the posts that came from other servers, including deleted ones."""

from collections.abc import Collection

from common.database.transactions import execute_with_values
from grpc_services.clients.remote_tweets import KnownPost
from tweets.models import RemoteTweet

# Each arriving post runs this query. The ORM would take several times as long.
_BY_URIS_SQL = "SELECT id, uri, user_id, version FROM tweets_remotetweet WHERE uri IN ({rows})"


def find_by_uris(uris: Collection[str]) -> list[KnownPost]:
    rows = execute_with_values("tweets", _BY_URIS_SQL, [(uri,) for uri in uris])
    return list(map(KnownPost._make, rows))


def find_by_ids(ids: Collection[int]) -> list[KnownPost]:
    rows = RemoteTweet.objects.filter(id__in=ids).values_list(*KnownPost._fields) if ids else ()
    return list(map(KnownPost._make, rows))

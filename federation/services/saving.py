"""Sends the posts that different lanes have resolved to the tweets service in one call.

The relay and the workers then also get their events in batches, which costs them much less.
"""

from collections.abc import Sequence
from contextlib import suppress

from common.database.single_rows import execute_prepared
from common.errors import ServiceError
from federation.errors import REFUSALS, Dropped
from federation.services import batching
from federation.services.fetching import Task
from grpc_services.clients import remote_tweets
from grpc_services.clients.remote_tweets import RemotePost

DELETED_VERSION = 2**63 - 1  # of the `Withdrawal` of a deleted post
# Each arriving post runs this query. The ORM would take several times as long.
_WITHDRAWALS_SQL = """
WITH post (actor_id, uri) AS ({rows})
SELECT actor_id, uri, (
    SELECT version FROM federation_withdrawal WHERE actor_id = post.actor_id AND uri = post.uri
) FROM post
"""


def save(post: RemotePost) -> Task[int]:
    """Returns the post's id. A post that its batch has not stored is sent alone, for its error."""
    if id := (yield from batching.call(_save_batch, post)):
        return id
    if not _drop_withdrawn([post]):
        raise Dropped("undone")
    try:
        id = remote_tweets.save_tweet(post)
    except REFUSALS:
        raise Dropped("not_permitted") from None
    _drop_withdrawn([post])
    return id


def _save_batch(posts: Sequence[RemotePost]) -> list[int]:
    """Returns each post's id, or 0."""
    ids: dict[RemotePost, int] = {}
    if len(posts) > 1:
        with suppress(ServiceError, RuntimeError):
            wanted_posts = _drop_withdrawn(posts)
            saved_ids = remote_tweets.save_tweets(wanted_posts)
            _drop_withdrawn(wanted_posts)
            ids = dict(zip(wanted_posts, saved_ids, strict=True))
    return [ids.get(post, 0) for post in posts]


def _drop_withdrawn(posts: Sequence[RemotePost]) -> list[RemotePost]:
    """Returns the posts that are not withdrawn, and deletes any copy of the deleted ones.

    It also runs after saving, because another worker's `Delete` may have just missed the copy.
    """
    keys = [(post.user_id, post.uri) for post in posts]
    rows = execute_prepared("federation", _WITHDRAWALS_SQL, keys)
    versions = {(user_id, uri): version or 0 for user_id, uri, version in rows}
    for (user_id, uri), version in versions.items():
        if version == DELETED_VERSION:
            with suppress(*REFUSALS):  # the stored post is somebody else's
                remote_tweets.delete_tweet(uri, user_id=user_id)
    return [post for post in posts if post.version >= versions[post.user_id, post.uri]]

"""Sends the posts that different lanes have resolved to the tweets service in one call.

The relay and the workers then also get their events in batches, which costs them much less.
"""

from collections.abc import Sequence
from contextlib import suppress

from django.db.models import Q

from common.errors import ServiceError
from federation.errors import REFUSALS, Dropped
from federation.models import Withdrawal
from federation.services import batching
from federation.services.fetching import Task
from grpc_services.clients import remote_tweets
from grpc_services.clients.remote_tweets import RemotePost

DELETED_VERSION = 2**63 - 1  # of the `Withdrawal` of a deleted post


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
    if not posts:
        return []
    is_of_post = Q(*(Q(actor=post.user_id, uri=post.uri) for post in posts), _connector=Q.OR)
    versions = {
        (row.actor_id, row.uri): row.version for row in Withdrawal.objects.filter(is_of_post)
    }
    for (user_id, uri), version in versions.items():
        if version == DELETED_VERSION:
            with suppress(*REFUSALS):  # the stored post is somebody else's
                remote_tweets.delete_tweet(uri, user_id=user_id)
    return [post for post in posts if post.version >= versions.get((post.user_id, post.uri), 0)]

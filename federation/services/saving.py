"""Sends the posts that different lanes have resolved to the tweets service in one call.

The relay and the workers then also get their events in batches, which costs them much less.
"""

from collections.abc import Iterable, Sequence
from concurrent.futures import Future
from contextlib import suppress

from common.batches import batched
from common.errors import ServiceError
from federation.errors import REFUSALS, Dropped
from federation.models import Withdrawal
from federation.selectors.rows import find_first
from federation.services.fetching import Task
from grpc_services.clients import remote_tweets
from grpc_services.clients.remote_tweets import RemotePost

BATCH_SIZE = 50
_IS_WITHDRAWN = "actor_id = %(id)s AND uri = %(uri)s AND version > %(version)s"


class PendingPost(Future[int]):
    def __init__(self, post: RemotePost) -> None:
        super().__init__()
        self.post = post


def save(post: RemotePost) -> Task[int]:
    """Returns the post's id. A post that its batch has not stored is sent alone, for its error."""
    pending_post = PendingPost(post)
    yield pending_post
    if id := pending_post.result():
        return id
    if _is_withdrawn(post):
        raise Dropped("undone")
    try:
        return remote_tweets.save_tweet(post)
    except REFUSALS:
        raise Dropped("not_permitted") from None


def flush(futures: Iterable[object]) -> None:
    """Completes the pending posts among the futures, each with its id or with 0."""
    pending_posts = [each for each in futures if isinstance(each, PendingPost) and not each.done()]
    for batch in batched(pending_posts, BATCH_SIZE):
        ids = _save_batch([pending_post.post for pending_post in batch]) if len(batch) > 1 else {}
        for pending_post in batch:
            pending_post.set_result(ids.get(pending_post.post, 0))


def _save_batch(posts: Sequence[RemotePost]) -> dict[RemotePost, int]:
    # Another lane may have deleted a post while it was pending.
    posts = [post for post in posts if not _is_withdrawn(post)]
    with suppress(ServiceError, RuntimeError):
        return dict(zip(posts, remote_tweets.save_tweets(posts), strict=True))
    return {}


def _is_withdrawn(post: RemotePost) -> bool:
    return bool(
        find_first(Withdrawal, _IS_WITHDRAWN, id=post.user_id, uri=post.uri, version=post.version)
    )

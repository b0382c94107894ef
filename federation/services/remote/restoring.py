"""Lets a deleted post be stored again, as a new tweet, if its origin serves it to everybody."""

from federation.errors import Dropped
from federation.models import Actor
from federation.protocol.posts import Post, read_post
from federation.services import saving
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors, posts
from grpc_services.clients import imports, remote_tweets
from grpc_services.clients.remote_tweets import KnownPost


def may_return(known_post: KnownPost) -> bool:
    """Returns whether the post is deleted, and moderators have not removed it.

    An import may not add a tweet that exists or that moderators have removed, which is this rule.
    """
    return not imports.find_known([str(known_post.id)], user_id=known_post.user_id).keys


def forget_deletion(fetched_post: Post, author: Actor) -> bool:
    """Takes a post that its origin has just served. Returns False if it cannot return."""
    uri = fetched_post.uri
    known_post = remote_tweets.find_post(uri)
    if fetched_post.is_restricted or (
        known_post and not (known_post.user_id == author.id and may_return(known_post))
    ):
        return False
    if known_post:
        remote_tweets.delete_tweet(uri, user_id=author.id, frees_uri=True)
    deletions = author.withdrawals.filter(uri=uri, version=saving.DELETED_VERSION)
    deletions.update(version=fetched_post.version)  # earlier copies are still dropped
    return True


def restore(uri: str, fetcher: Fetcher, version: int = 0, *, is_wanted: bool = True) -> Task[bool]:
    """Stores a deleted post, if its origin serves this version or a later one."""
    known_post = remote_tweets.find_post(uri)
    if known_post and not may_return(known_post):
        return False
    try:
        post = read_post((yield from fetcher.get_document(uri)))
    except Dropped:
        return False
    author = yield from actors.resolve(post.author_uri, fetcher)
    if post.version < version or not forget_deletion(post, author):
        return False
    yield from posts.store(post, author, fetcher, is_wanted=is_wanted)
    return True

"""Applies the activities that create, edit and delete posts.

Their order does not matter, so one that waits for another post lets later activities pass.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import timedelta

from django.db.models import OuterRef, Subquery
from django.utils import timezone

from federation.errors import Dropped, Postponed
from federation.models import Actor, Incoming, SentFollow
from federation.protocol import uris
from federation.protocol.incoming import DELETE_POST, WRAPPED_DELETE, Activity
from federation.protocol.posts import Post, read_post
from federation.services import batching, refresh_queue
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors, posts, quotes, restoring
from grpc_services.clients import remote_tweets

# A reply waits once, and this long, for a parent that may still come.
PARENT_WAIT = timedelta(minutes=1)
_FETCH_WAIT = timedelta(seconds=15)  # for the result of a fetch that is due
_MAX_FETCH_RETRIES = 5  # the last one comes after a quarter of an hour


def apply(row: Incoming, activity: Activity, fetcher: Fetcher) -> Task[bool]:
    """Returns False if the activity waits. One that its actor has not signed is only a hint."""
    is_signed = activity.actor_uri == row.signer.uri
    if activity.type == DELETE_POST and is_signed:
        posts.delete(activity.post_uri, row.signer)
        # The `Delete` may name only an id, which can also be that of a `QuoteAuthorization`.
        quotes.revoke(activity.post_uri, row.signer)
    elif activity.post and is_signed:
        return (yield from _save_signed(row, Post(**activity.post), fetcher))
    else:
        with stepping_aside(row, activity):
            check = _check_deletion if activity.type == DELETE_POST else _save_hinted
            yield from check(row, activity, fetcher)
    return True


@contextmanager
def stepping_aside(row: Incoming, activity: Activity) -> Iterator[None]:
    """Keeps a post whose host does not respond from holding up the signer's other activities."""
    try:
        yield
    except Postponed:
        # A hint is often the only deletion or edit that comes, so those get all of a row's retries.
        is_edit = bool(activity.post and activity.post.get("version"))
        is_change = is_edit or activity.type in (DELETE_POST, WRAPPED_DELETE)
        if row.num_failures >= _MAX_FETCH_RETRIES and not is_change:
            raise Dropped("unreachable") from None
        Incoming.objects.filter(id=row.id).update(awaited_uri=activity.post_uri)
        raise


def _save_signed(row: Incoming, post: Post, fetcher: Fetcher) -> Task[bool]:
    author, may_wait = row.signer, not row.awaited_uri
    if author.is_suspended and (due_at := refresh_queue.find_second_fetch(author)):
        due_at = max(due_at, timezone.now()) + _FETCH_WAIT  # the suspension may have ended
        Incoming.objects.filter(id=row.id).update(awaited_uri=post.uri, due_at=due_at)
        return False
    try:
        is_wanted = yield from _require_wanted(post, author)
        yield from actors.prepare(author, fetcher)
        yield from posts.store(post, author, fetcher, is_wanted=is_wanted, may_wait=may_wait)
    except posts.ParentMissing:
        due_at = timezone.now() + PARENT_WAIT
        Incoming.objects.filter(id=row.id).update(awaited_uri=post.parent_uri, due_at=due_at)
        return False
    except Dropped as error:
        if error.reason == "not_permitted" and (yield from _free_uri(post.uri, author, fetcher)):
            return False  # the row is handled again
        if error.reason == "undone" and _may_be_restored(post, author):
            with stepping_aside(row, Activity(**row.activity)):
                restore = restoring.restore(post.uri, fetcher, post.version, is_wanted=is_wanted)
                if (yield from restore):
                    return True
        if post.version:  # an earlier version may name a reader whom this one has removed
            posts.withdraw(post.uri, author, post.version)
        raise
    if post.is_restricted:
        author.incoming.filter(awaited_uri=post.uri).update(due_at=timezone.now())
    return True


def _may_be_restored(post: Post, author: Actor) -> bool:
    """Keeps a late copy of a version that the site has had from causing a request."""
    known_post = remote_tweets.find_post(post.uri)
    is_later = post.version > (known_post.version if known_post else 0)
    return is_later and not post.is_restricted and posts.is_deleted_by(author, post.uri)


def _free_uri(uri: str, author: Actor, fetcher: Fetcher) -> Task[bool]:
    """Deletes another person's post with this id, if their host says that it is the author's."""
    known_post = remote_tweets.find_post(uri)
    if known_post is None or known_post.user_id == author.id:
        return False
    if read_post((yield from fetcher.get_document(uri))).author_uri != author.uri:
        return False
    remote_tweets.delete_tweet(uri, user_id=known_post.user_id, frees_uri=True)
    return True


def _save_hinted(row: Incoming, activity: Activity, fetcher: Fetcher) -> Task[None]:
    """Waits if the hint has overtaken the activity that brings its post's parent, or its post."""
    needed_uris = {activity.post_uri, activity.post["parent_uri"] if activity.post else ""} - {""}
    # This is read first, because that activity may be done by the time that this one is dropped.
    is_early = row.signer.incoming.filter(
        id__lt=row.id, activity__post_uri__in=needed_uris
    ).exists()
    try:
        yield from _save_from_origin(activity, fetcher)
    except Dropped as error:
        if is_early and error.reason == "unwanted":
            raise Postponed from None
        raise


def _save_from_origin(activity: Activity, fetcher: Fetcher) -> Task[None]:
    known_author = Actor.objects.filter(uri=activity.actor_uri).first()
    if activity.post:
        yield from _require_wanted(Post(**activity.post), known_author)
    elif activity.post is not None and not posts.find_unrestricted(activity.post_uri):
        raise Dropped("unsupported")
    post = read_post((yield from fetcher.get_document(activity.post_uri)))
    if post.author_uri != activity.actor_uri:
        raise Dropped("wrong_origin")
    is_wanted = yield from _require_wanted(post, known_author)
    author = yield from actors.resolve(post.author_uri, fetcher)
    may_be_cached = (
        activity.post["version"] > post.version
        if activity.post
        else bool(remote_tweets.find_post(post.uri))
    )
    yield from posts.store(post, author, fetcher, is_wanted=is_wanted)
    if may_be_cached:
        refresh_queue.queue_second_fetch(author, post.uri)


def _require_wanted(post: Post, author: Actor | None) -> Task[bool]:
    """Drops a post before it causes requests and accounts.

    Returns whether it is wanted because of a follow. Otherwise it must reach a member, or be known.
    """
    is_followed = author is not None and (yield from batching.call(_are_followed, author.id))
    if is_followed or _replies_to_followed(post):
        return True
    if not posts.concerns_member(post) and not remote_tweets.find_post(post.uri):
        raise Dropped("unwanted")
    return False


def _are_followed(actor_ids: Sequence[int]) -> list[bool]:
    """Counts a request to follow, too, because the first post may overtake the `Accept`."""
    any_follow = Subquery(SentFollow.objects.filter(actor=OuterRef("id")).values("id")[:1])
    senders = Actor.objects.filter(id__in=actor_ids).alias(follow_id=any_follow)
    followed_ids = set(senders.filter(follow_id__isnull=False).values_list("id", flat=True))
    return [id in followed_ids for id in actor_ids]


def _replies_to_followed(post: Post) -> bool:
    """Needs a stored parent that the reply can join, so a stranger causes no fetch of a thread."""
    if post.is_restricted or not uris.is_foreign(uris.host_of(post.parent_uri)):
        return False
    parent = posts.find_unrestricted(post.parent_uri)
    return parent is not None and all(_are_followed([parent.user_id]))


def _check_deletion(row: Incoming, activity: Activity, fetcher: Fetcher) -> Task[None]:
    if (yield from quotes.revoke_if_gone(activity.post_uri, fetcher)):
        return
    if not (yield from posts.delete_if_gone(activity.post_uri, fetcher)):
        raise Dropped("wrong_signer")

"""Applies the new and the deleted posts that a community wraps in an `Announce`.

Wrapping shows that the actor is a community, so nothing here depends on `Actor.is_group`.
"""

from common.fediverse.ids import tweet_uri
from federation.errors import Dropped
from federation.models import Actor, Incoming, ReceivedActivity
from federation.protocol.incoming import Activity
from federation.services import saving
from federation.services.fetching import Fetcher, Task
from federation.services.inbox import signed_times, undoable
from federation.services.remote import posts
from grpc_services.clients import tweets

_MAX_PARENT_RETRIES = 3  # a comment waits for its parent's host for a few minutes


def add_post(row: Incoming, activity: Activity, fetcher: Fetcher) -> Task[None]:
    """Reposts the first post of a thread. A comment only joins its thread."""
    group, announce = row.signer, activity._replace(type="Announce")
    may_wait = row.num_failures < _MAX_PARENT_RETRIES
    id = yield from undoable.find_reposted(group, announce, fetcher, may_wait=may_wait)
    rows = tweets.get_tweets([id])
    if not rows:
        raise Dropped("unknown_object")
    [tweet] = rows
    if not (tweet.root_id or tweet.parent_url):
        yield from undoable.apply(group, announce, fetcher, signed_at=row.signed_at)
    if activity.post_uri:  # only a followed group gets here
        _record_thread(group, tweet.root_id or tweet.id)


def _record_thread(group: Actor, root_id: int) -> None:
    """Makes the replies of members go to the group. The row is deleted with the first post."""
    if tweets.get_tweets([root_id]):
        # The `uri` is no URL, so that no activity can name this row.
        row = ReceivedActivity(
            actor=group, uri=f"thread:{root_id}", type=ReceivedActivity.THREAD, target_id=root_id
        )
        ReceivedActivity.objects.bulk_create([row], ignore_conflicts=True)


def remove_post(group: Actor, activity: Activity, fetcher: Fetcher) -> Task[None]:
    """Ends the group's repost. The post itself goes only if its origin no longer has it."""
    uri = activity.post_uri or tweet_uri(activity.target_id)
    posts.withdraw(uri, group, saving.DELETED_VERSION)  # its `Announce` may still arrive
    undo = activity._replace(type="Announce", uri="", is_undone=True)
    undoable.undo(group, undo, signed_at=signed_times.END_OF_TIME)
    if activity.post_uri and group.followers.exists():
        yield from posts.delete_if_gone(activity.post_uri, fetcher)

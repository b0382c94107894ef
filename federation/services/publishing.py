"""Decides which activities a change of a local tweet or profile causes, and who gets them."""

from collections.abc import Collection, Mapping
from datetime import datetime

from common.database.single_rows import execute_prepared
from common.database.transactions import atomic
from common.ids import new_id
from common.times import to_ms
from federation.models import Holder, Key, Kind, ReceivedActivity, SentBlock, SharedTweet
from federation.selectors import entries
from federation.services import keys, queueing
from federation.services.queueing import Broadcast
from grpc_services.clients import accounts, sharing

# Every batch of new tweets runs this query. The ORM would take longer to build it than to run it.
_FOLLOWED_SQL = """
WITH author (id) AS ({rows}) SELECT id FROM author
WHERE (SELECT 1 FROM federation_follower WHERE user_id = author.id LIMIT 1) IS NOT NULL
"""


def publish_entries(sender_ids: Mapping[int, int]) -> None:
    """Queues new tweets and reposts. `sender_ids` maps each to its author or reposter."""
    rows = execute_prepared("federation", _FOLLOWED_SQL, {(id,) for id in sender_ids.values()})
    if not (followed_ids := {id for (id,) in rows}):
        return
    shared_entries = entries.get_entries(
        [id for id in sender_ids if sender_ids[id] in followed_ids]
    )
    queueing.mark_shared(shared_entries.values())
    for id, entry in shared_entries.items():
        if entry.tweet.reposted_by_id:
            broadcast = Broadcast(Kind.ANNOUNCE, entry.sender_id, id, author_id=entry.tweet.user_id)
        else:
            broadcast = Broadcast(Kind.CREATE, entry.sender_id, id)
        queueing.queue_broadcast(broadcast)


def publish_edits(times: Mapping[int, datetime], *, is_amendment: bool = False) -> None:
    """Queues updates. An amendment also gets a new `updated`, or other servers would ignore it."""
    for row in SharedTweet.objects.filter(id__in=times):
        at = times[row.id]
        if is_amendment:
            SharedTweet.objects.filter(id=row.id).exclude(amended_at__gt=at).update(amended_at=at)
        queueing.queue_broadcast(
            Broadcast(
                Kind.UPDATE, row.user_id, row.id, to_ms(at), is_for_holders=not row.is_restricted
            )
        )


def publish_deletions(tweet_ids: Mapping[int, int]) -> None:
    """Takes entries back. `tweet_ids` maps a tweet to itself, and a repost to its tweet."""
    rows = list(SharedTweet.objects.filter(id__in=tweet_ids))
    # One `Delete` of the account stands for all its tweets.
    deleted_user_ids = accounts.find_deleted({row.user_id for row in rows})
    for row in rows:
        broadcast = Broadcast(Kind.DELETE, row.user_id, row.id, is_for_holders=True)
        if tweet_ids[row.id] != row.id:
            broadcast = broadcast._replace(
                kind=Kind.UNDO_ANNOUNCE,
                object_id=tweet_ids[row.id],
                is_for_holders=not row.is_restricted,
            )
        with atomic("federation"):
            if row.delete()[0] and row.user_id not in deleted_user_ids:
                queueing.queue_broadcast(broadcast)
    ReceivedActivity.objects.filter(target_id__in=tweet_ids).delete()


def find_held(user_ids: Collection[int]) -> set[int]:
    """Returns the users of whom another server has something."""
    holders = Holder.objects.filter(user_id__in=user_ids)
    return set(holders.values_list("user_id", flat=True).distinct())


def publish_profile(user_id: int) -> None:
    """Queues an `Update`. After the user has stopped sharing, it does so only once."""
    profile = sharing.find_profile(user_id)
    is_withdrawn = not (profile and profile.federates_from)
    with atomic("federation"):
        key = Key.objects.filter(user_id=user_id, is_profile_withdrawn=not is_withdrawn)
        has_changed = key.update(is_profile_withdrawn=is_withdrawn)
        if has_changed or not is_withdrawn:
            queueing.queue_broadcast(
                Broadcast(Kind.UPDATE_ACTOR, user_id, user_id, new_id(), is_for_holders=True)
            )


def publish_account_deletion(user_id: int) -> None:
    """Queues the `Delete`. Once it is delivered, `pruning` erases the user's rows."""
    SentBlock.objects.filter(user_id=user_id, is_withheld=True).delete()
    if find_held([user_id]) or SharedTweet.objects.filter(user_id=user_id).exists():
        keys.get_key(user_id)  # the key's row records the deletion
    queueing.queue_broadcast(Broadcast(Kind.DELETE_ACTOR, user_id, user_id, is_for_holders=True))

"""Decides which activities a change of a local tweet or profile causes, and who gets them."""

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from itertools import batched, groupby
from typing import NamedTuple

from django.db.models import Window
from django.db.models.functions import RowNumber

from common.database.transactions import atomic, execute_with_values
from common.ids import new_id
from common.times import to_ms
from federation.models import (
    Actor,
    Addressee,
    Delivery,
    Holder,
    Key,
    Kind,
    ReceivedActivity,
    SentBlock,
    SentFollow,
    SentLike,
    SharedTweet,
)
from federation.protocol import uris
from federation.protocol.notes import SharedEntry
from federation.selectors import entries
from federation.services import keys
from federation.services.delivery import holders, keeping, queueing, quotes
from federation.services.delivery.queueing import Broadcast
from grpc_services.clients import accounts, sharing

# Each inbox gets a `Delete` for this many of a deleted account's tweets.
MAX_SINGLE_DELETIONS = 500

# This reads one follower of each author. The ORM's `distinct()` would read all of them.
_FOLLOWED_SQL = """
WITH author (id) AS ({rows}) SELECT id FROM author
WHERE (SELECT 1 FROM federation_follower WHERE user_id = author.id LIMIT 1) IS NOT NULL
"""


class NewEntry(NamedTuple):
    sender_id: int  # its author or reposter
    concerned_ids: Collection[int]  # its recipients, and the quoted or reposted author
    parent_id: int = 0


def publish_entries(new_entries: Mapping[int, NewEntry]) -> None:
    """Queues the new tweets and reposts that have a remote follower or concern a remote person."""
    if not new_entries:
        return
    sender_ids = {(entry.sender_id,) for entry in new_entries.values()}
    followed_ids = {id for (id,) in execute_with_values("federation", _FOLLOWED_SQL, sender_ids)}
    remote_ids = _find_remote(id for entry in new_entries.values() for id in entry.concerned_ids)
    ids = {
        id
        for id, entry in new_entries.items()
        if entry.sender_id in followed_ids or not remote_ids.isdisjoint(entry.concerned_ids)
    }
    # The reply to a member's comment in a community's thread names nobody remote.
    parent_ids = _find_addressed(entry.parent_id for entry in new_entries.values())
    candidate_ids = [
        id for id, entry in new_entries.items() if id in ids or entry.parent_id in parent_ids
    ]
    if not candidate_ids:
        return
    shared_entries = [
        entry
        for id, entry in entries.get_entries(candidate_ids).items()
        if entry.actors or (id in ids and not entry.is_direct)
    ]
    queueing.mark_shared(shared_entries)
    for entry in shared_entries:
        _add_addressees(entry)
    for is_direct, group in groupby(shared_entries, key=lambda entry: entry.is_direct):
        _queue({_broadcast_of(entry): entry.inboxes for entry in group}, is_direct=is_direct)
    quotes.request_consent(shared_entries)


def _broadcast_of(entry: SharedEntry) -> Broadcast:
    tweet = entry.tweet
    if not tweet.reposted_by_id:
        return Broadcast(Kind.CREATE, entry.sender_id, tweet.entry_id)
    author_id = 0 if tweet.url else tweet.user_id
    return Broadcast(Kind.ANNOUNCE, entry.sender_id, tweet.entry_id, author_id=author_id)


def _find_remote(user_ids: Iterable[int]) -> set[int]:
    return set(Actor.objects.filter(id__in=set(user_ids) - {0}).values_list("id", flat=True))


def _find_addressed(entry_ids: Iterable[int]) -> set[int]:
    addressees = Addressee.objects.filter(entry_id__in=set(entry_ids) - {0})
    return set(addressees.values_list("entry_id", flat=True))


def _add_addressees(entry: SharedEntry) -> None:
    if not entry.actors:
        return
    for actor in {actor.host: actor for actor in entry.actors.values()}.values():
        holders.add_host(entry.sender_id, actor)
    if not entry.tweet.reposted_by_id:
        Actor.objects.filter(id__in=entry.actors, is_addressed=False).update(is_addressed=True)
    columns = {"entry_id": entry.tweet.entry_id, "user_id": entry.sender_id}
    rows = [Addressee(inbox=inbox, **columns) for inbox in sorted(entry.inboxes)]
    Addressee.objects.bulk_create(rows, ignore_conflicts=True)


def _list_addressees(entry_id: int) -> set[str]:
    return set(Addressee.objects.filter(entry_id=entry_id).values_list("inbox", flat=True))


def _queue(addressees: Mapping[Broadcast, Collection[str]], *, is_direct: bool) -> None:
    if not is_direct:
        queueing.queue_broadcasts(addressees)
        return
    for broadcast, inboxes in addressees.items():
        with atomic("federation"):
            for_recipients = broadcast._replace(is_for_holders=False)
            queueing.queue_for_inboxes(for_recipients, sorted(inboxes), even_if_dead=True)


def change_recipients(tweet_id: int, changed_ids: Collection[int]) -> None:
    """Sends an edited tweet to its new recipients, and deletes it where it has lost all readers."""
    if not _find_remote(changed_ids):
        return
    entry = entries.find_entry(tweet_id)
    if entry is None:
        return
    queueing.mark_shared([entry])
    former_inboxes = _list_addressees(tweet_id)
    lost_inboxes = former_inboxes - entry.inboxes if entry.is_restricted else set()
    lost_inboxes -= _find_inboxes_of_reading_hosts(entry, lost_inboxes)
    with atomic("federation"):
        _add_addressees(entry)
        Addressee.objects.filter(entry_id=tweet_id, inbox__in=lost_inboxes).delete()
        for kind, inboxes in (
            (Kind.CREATE, entry.inboxes - former_inboxes),
            (Kind.DELETE, lost_inboxes),
        ):
            queueing.queue_for_inboxes(Broadcast(kind, entry.sender_id, tweet_id), sorted(inboxes))


def _find_inboxes_of_reading_hosts(entry: SharedEntry, inboxes: Collection[str]) -> set[str]:
    """Returns the inboxes whose host has a reader. A `Delete` would take the tweet from them."""
    hosts = {*map(uris.host_of_stored, inboxes)}
    holding = Holder.objects.filter(user_id=entry.sender_id, host__in=hosts)
    candidates = {*inboxes, *entry.inboxes, *holding.values_list("inbox", flat=True)}
    reading_hosts = {
        *map(uris.host_of_stored, entries.find_inboxes_with_readers(entry, candidates))
    }
    return {inbox for inbox in inboxes if uris.host_of_stored(inbox) in reading_hosts}


def publish_edits(times: Mapping[int, datetime], *, is_amendment: bool = False) -> None:
    """Queues updates. An amendment also gets a new `updated`, or other servers would ignore it."""
    for row in SharedTweet.objects.filter(id__in=times):
        at = times[row.id]
        if is_amendment:
            SharedTweet.objects.filter(id=row.id).exclude(amended_at__gt=at).update(amended_at=at)
        broadcast = Broadcast(
            Kind.UPDATE, row.user_id, row.id, to_ms(at), is_for_holders=not row.is_restricted
        )
        _queue({broadcast: _list_addressees(row.id)}, is_direct=row.is_direct)


def publish_deletions(tweet_ids: Mapping[int, int]) -> None:
    """Takes entries back. `tweet_ids` maps a tweet to itself, and a repost to its tweet."""
    rows = list(SharedTweet.objects.filter(id__in=tweet_ids))
    # `publish_account_deletion` takes a deleted account's tweets back, and needs their addressees.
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
            is_user_deleted = row.user_id in deleted_user_ids
            if row.delete()[0] and not is_user_deleted:
                _queue({broadcast: _list_addressees(broadcast.subject_id)}, is_direct=row.is_direct)
            if not is_user_deleted or broadcast.kind == Kind.UNDO_ANNOUNCE:
                Addressee.objects.filter(entry_id=broadcast.subject_id).delete()
    SentLike.objects.filter(tweet_id__in=tweet_ids).delete()
    ReceivedActivity.objects.filter(target_id__in=tweet_ids).delete()


def find_held(user_ids: Collection[int]) -> set[int]:
    """Returns the users of whom another server has something."""
    rows = Holder.objects.filter(user_id__in=user_ids)
    return set(rows.values_list("user_id", flat=True).distinct())


def publish_profile(user_id: int) -> None:
    """Queues an `Update`. After the user has stopped sharing, it does so only once."""
    profile = sharing.find_profile(user_id)
    is_withdrawn = not (profile and profile.is_sharing)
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
    SentFollow.objects.filter(user_id=user_id).delete()
    keeping.forget_blocks(user_id)
    if find_held([user_id]) or SharedTweet.objects.filter(user_id=user_id).exists():
        keys.get_key(user_id)  # the key's row records the deletion
    _delete_addressed_tweets(user_id)
    queueing.queue_broadcast(Broadcast(Kind.DELETE_ACTOR, user_id, user_id, is_for_holders=True))


def _delete_addressed_tweets(user_id: int) -> None:
    """Deletes the newest replies and mentions singly, because some servers keep them otherwise."""
    position = Window(RowNumber(), partition_by="inbox", order_by="-entry_id")
    addressees = Addressee.objects.filter(user_id=user_id).alias(position=position)
    pairs = addressees.filter(position__lte=MAX_SINGLE_DELETIONS).values_list("entry_id", "inbox")
    for batch in batched(list(pairs), queueing.SLICE_SIZE):
        deletions = [
            Delivery(kind=Kind.DELETE, sender_id=user_id, subject_id=entry_id, inbox=inbox)
            for entry_id, inbox in batch
        ]
        with atomic("federation"):
            queueing.queue(deletions)

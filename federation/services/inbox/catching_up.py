"""Makes a reader's host a holder, and sends it the changes that it has missed until then.

A change is made before the worker lists the holders. Here the holder is added before the present
state is read. So at least one of the two sends the change.
"""

from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import NamedTuple

from common.database.transactions import atomic
from common.ids import new_id
from common.times import to_ms
from federation import permissions
from federation.models import Actor, Key, Kind, Unverified
from federation.protocol import activities, local_actors
from federation.protocol.notes import SharedEntry
from federation.selectors import entries
from federation.services.delivery import holders, publishing, queueing
from federation.services.delivery.queueing import Broadcast
from grpc_services.clients import sharing, tweets
from grpc_services.clients.sharing import LocalProfile


class Copy(NamedTuple):
    """A tweet or a repost as a reader got it."""

    entry_id: int
    reposted_id: int  # 0 for a tweet
    version: int  # the time of its last change in milliseconds, or 0
    is_restricted: bool


class Fetched(NamedTuple):
    """The things of one user that a GET has got. They wait in `Unverified.fetched` as JSON."""

    user_id: int
    copies: Sequence[Copy] = ()
    profile_digest: str = ""  # empty unless it got the profile


def describe_entries(own_entries: Sequence[SharedEntry]) -> Fetched:
    return Fetched(own_entries[0].sender_id, [*map(_describe_entry, own_entries)])


def _describe_entry(entry: SharedEntry) -> Copy:
    tweet = entry.tweet
    if tweet.reposted_by_id:  # a repost never changes
        return Copy(tweet.entry_id, tweet.id, 0, entry.is_restricted)
    version = to_ms(entry.updated_at) if entry.updated_at else 0
    return Copy(tweet.id, 0, version, entry.is_restricted)


def describe_profile(profile: LocalProfile) -> Fetched:
    """A profile has no version, so a digest of its document stands for one."""
    document = activities.dump(local_actors.serialize_user(profile, pem=""))
    return Fetched(profile.user.id, profile_digest=sha256(document).hexdigest())


def read_row(row: Unverified) -> Fetched | None:
    """Returns None unless the request is a GET. A row of version 0.5.0 has only the user."""
    if not row.fetched_user_id:
        return None
    fetched = Fetched(**row.fetched) if row.fetched else Fetched(row.fetched_user_id)
    return fetched._replace(copies=[Copy(*values) for values in fetched.copies])


def add_reader(reader: Actor, fetched: Fetched) -> None:
    """Asks other services, so it must not run in a transaction."""
    holders.add_host(fetched.user_id, reader)
    for change in list_changes(fetched):
        if change.kind == Kind.DELETE_ACTOR and not _is_deletion_queued(fetched.user_id):
            # The worker has not seen the event yet, or found nothing that had left the site. This
            # makes the key, and lets pruning erase it once all holders have their `Delete`.
            publishing.publish_account_deletion(fetched.user_id)
            continue
        with atomic("federation"):
            queueing.queue_for_inboxes(change, [reader.inbox])


def _is_deletion_queued(user_id: int) -> bool:
    return Key.objects.filter(user_id=user_id, deleted_at__isnull=False).exists()


def list_changes(fetched: Fetched) -> list[Broadcast]:
    """Returns the activities that bring the reader up to date."""
    user_id = fetched.user_id
    profile = sharing.find_profile(user_id)
    if profile is None:  # one `Delete` of the account stands for all its tweets
        return [Broadcast(Kind.DELETE_ACTOR, user_id, user_id, is_for_holders=True)]
    changes = [*_list_entry_changes(user_id, fetched.copies)]
    if _has_profile_changed(profile, fetched):
        changes.append(
            Broadcast(Kind.UPDATE_ACTOR, user_id, user_id, new_id(), is_for_holders=True)
        )
    return changes


def _has_profile_changed(profile: LocalProfile, fetched: Fetched) -> bool:
    """A reader of tweets must learn that their author is suspended, or has stopped sharing."""
    if fetched.profile_digest:
        return describe_profile(profile).profile_digest != fetched.profile_digest
    return not permissions.share_profile.allows(profile)


def _list_entry_changes(user_id: int, copies: Sequence[Copy]) -> Iterator[Broadcast]:
    if not copies:
        return
    ids = {copy.entry_id for copy in copies}
    shared_entries = entries.get_entries(ids)
    # An entry that may no longer leave the site is not deleted. Its user may be restored.
    hidden_ids = {row.entry_id for row in tweets.get_tweets(ids - shared_entries.keys())}
    for copy in copies:
        # Only the reader's own inbox may get an activity about a restricted entry.
        change = Broadcast(
            Kind.DELETE, user_id, copy.entry_id, is_for_holders=not copy.is_restricted
        )
        if entry := shared_entries.get(copy.entry_id):
            if (version := _describe_entry(entry).version) > copy.version:
                yield change._replace(kind=Kind.UPDATE, version=version)
        elif copy.entry_id not in hidden_ids:
            kind = Kind.UNDO_ANNOUNCE if copy.reposted_id else Kind.DELETE
            yield change._replace(kind=kind, object_id=copy.reposted_id)

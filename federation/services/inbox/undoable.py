"""Applies and undoes a remote person's follows, blocks, likes and reposts.

A like, repost or block stands while one of its activities is not undone, whatever their order. A
follow ends with its newest activity, because servers repeat a `Follow` under a new id.
"""

from contextlib import suppress
from datetime import datetime

from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from common.fediverse.ids import tweet_uri
from common.ids import new_id
from federation import permissions
from federation.errors import REFUSALS, Dropped
from federation.models import Actor, Delivery, Key, Kind, ReceivedActivity
from federation.protocol.incoming import RESTRICTED_ANNOUNCE, Activity
from federation.selectors import entries
from federation.selectors.entries import has_ever_shared
from federation.services.delivery import following, holders, queueing, relations
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors, locked_reposts, posts
from grpc_services.clients import remote_people, remote_tweets, sharing, tweets
from grpc_services.clients.remote_people import RelationKind
from grpc_services.clients.sharing import LocalProfile

# Beyond this many remembered activities of a host, an `Undo` of an unknown one is forgotten.
MAX_UNDONE_PER_HOST = 10_000
_MAX_CURRENT = 10  # activities of one actor with the same type and target
_RELATIONS: dict[str, RelationKind] = {"Follow": "follow", "Block": "block"}
_REACTIONS: dict[str, tweets.ReactionKind] = {"Like": "like", "Announce": "repost"}


def apply(actor: Actor, activity: Activity, fetcher: Fetcher) -> Task[None]:
    if is_restricted := activity.type == RESTRICTED_ANNOUNCE:
        locked_reposts.require_locked(actor, activity)
        activity = activity._replace(type="Announce")
    stored = actor.activities.filter(uri=activity.uri).first()
    if stored and stored.undone_at:
        if not stored.type:
            _end_follow_after_missed_block(actor, activity)
            actor.activities.filter(id=stored.id).update(
                type=activity.type, target_id=activity.target_id
            )
        raise Dropped("undone")
    if activity.type == "Announce":
        activity = activity._replace(target_id=(yield from find_reposted(actor, activity, fetcher)))
    if stored and (stored.type, stored.target_id) != (activity.type, activity.target_id):
        raise Dropped("reused_id")
    profile = None if activity.post_uri else _get_concerned_user(actor, activity)
    yield from actors.prepare(actor, fetcher)
    try:
        _call_service(actor, activity)
    except REFUSALS:
        if activity.type == "Follow":
            _reject(actor, activity)
        raise Dropped("not_permitted") from None

    with atomic("federation"):
        others = _select_current(actor, activity).exclude(uri=activity.uri)
        if activity.type == "Follow" or others.count() >= _MAX_CURRENT:
            others.update(undone_at=timezone.now())
        _store(actor, activity, is_restricted=is_restricted)
        if profile:
            holders.add_host(profile.user.id, actor)
    if profile and activity.type == "Follow":
        _add_follower(actor, activity, profile)
    elif activity.type == "Block":  # its sender has ended the follow, and needs no `Reject`
        actor.follows.filter(user_id=activity.target_id).delete()
    elif is_restricted:  # another worker may have unlocked the account before the row existed
        locked_reposts.end_if_unlocked(actor)


def find_reposted(actor: Actor, announce: Activity, fetcher: Fetcher) -> Task[int]:
    """Returns the id of the announced tweet. An unknown remote post is fetched."""
    if posts.is_deleted_by(actor, announce.post_uri or tweet_uri(announce.target_id)):
        raise Dropped("undone")
    if not announce.post_uri:
        return announce.target_id
    if not actor.followers.exists():
        raise Dropped("unwanted")
    if actors.is_suspended(actor):
        raise Dropped("not_permitted")
    return (yield from posts.find_or_fetch(announce.post_uri, fetcher))


def _end_follow_after_missed_block(actor: Actor, activity: Activity) -> None:
    """People remove a follower by a `Block` and its `Undo`, which may arrive in the wrong order."""
    if activity.type == "Block":
        following.end(actor, activity.target_id)


def _get_concerned_user(actor: Actor, activity: Activity) -> LocalProfile:
    """Returns the target, or its author. A user or tweet that is not shared counts as unknown."""
    if activity.type in _REACTIONS:
        if author := entries.find_author(activity.target_id):
            return author
        raise Dropped("unknown_object")
    user_id = activity.target_id
    profile = sharing.find_profile(user_id)
    if profile and activity.type == "Block" and has_ever_shared(profile):
        return profile
    if profile is None or not permissions.share_profile.allows(profile):
        # Only a user with a key has ever shared, so a `Reject` reveals nobody else.
        if profile and activity.type == "Follow" and Key.objects.filter(user_id=user_id).exists():
            _reject(actor, activity)
        raise Dropped("unknown_object")
    return profile


def _add_follower(actor: Actor, follow: Activity, profile: LocalProfile) -> None:
    """Replaces an earlier row, so that a repeated `Follow` gets an `Accept`, too."""
    user_id, id = profile.user.id, new_id(after=profile.sharing_start_id)
    with atomic("federation"):
        actor.follows.filter(user_id=user_id).delete()
        actor.follows.create(id=id, user_id=user_id, inbox=actor.inbox, follow_uri=follow.uri)
        holders.add_follower(user_id, actor)
        _discard_waiting(Kind.ACCEPT, actor, user_id)
    relations.sync_follows({(actor.id, user_id)})
    # The user may have stopped sharing before the row existed.
    if not permissions.share_profile.allows(sharing.find_profile(user_id)):
        relations.apply_consent(user_id)


def _reject(actor: Actor, follow: Activity) -> None:
    user_id = follow.target_id
    _discard_waiting(Kind.REJECT, actor, user_id)
    queueing.queue_for_actor(
        actor, Kind.REJECT, sender_id=user_id, subject_id=new_id(), follow_uri=follow.uri
    )
    undo(actor, follow._replace(is_undone=True))  # a suspended person may still have a follow


def _discard_waiting(kind: Kind, actor: Actor, user_id: int) -> None:
    """Keeps a stranger who repeats a `Follow` from filling the table with our responses."""
    Delivery.objects.filter(sender_id=user_id, kind=kind, actor_uri=actor.uri).delete()


def undo(actor: Actor, activity: Activity) -> None:
    """Finds the activity by its id. A `Follow` may have a made-up id, and others may have none."""
    now = timezone.now()
    if activity.post_uri and (known_post := remote_tweets.find_post(activity.post_uri)):
        activity = activity._replace(target_id=known_post.id)
    is_by_target = activity.type == "Follow" or not activity.uri
    if stored := actor.activities.filter(uri=activity.uri).first():
        actor.activities.filter(id=stored.id, undone_at=None).update(undone_at=now)
        activity = activity._replace(type=stored.type, target_id=stored.target_id)
    elif (
        not (is_by_target and _select_current(actor, activity).update(undone_at=now))
        and activity.uri
    ):
        _end_follow_after_missed_block(actor, activity)
        remembered = ReceivedActivity.objects.filter(
            actor__host=actor.host, undone_at__isnull=False
        )
        if remembered[:MAX_UNDONE_PER_HOST].count() < MAX_UNDONE_PER_HOST:
            _store(actor, activity, undone_at=now)
    if not activity.target_id or not actor.handle or _select_current(actor, activity).exists():
        return
    # The row goes first, or the event of the unfollow would look like the follower's removal.
    if activity.type == "Follow":
        actor.follows.filter(user_id=activity.target_id).delete()
    with suppress(*REFUSALS):
        _call_service(actor, activity)


def _call_service(actor: Actor, activity: Activity) -> None:
    type, target_id, is_undone = activity.type, activity.target_id, activity.is_undone
    if type in _RELATIONS:
        remote_people.set_relation(
            _RELATIONS[type], user_id=actor.id, target_id=target_id, is_undone=is_undone
        )
    else:
        remote_people.set_reaction(
            _REACTIONS[type], user_id=actor.id, tweet_id=target_id, is_undone=is_undone
        )


def _select_current(actor: Actor, activity: Activity) -> QuerySet[ReceivedActivity]:
    return actor.activities.filter(type=activity.type, target_id=activity.target_id, undone_at=None)


def _store(actor: Actor, activity: Activity, **columns: datetime | bool) -> None:
    values = {"type": activity.type, "target_id": activity.target_id, **columns}
    row = ReceivedActivity(actor=actor, uri=activity.uri, **values)
    ReceivedActivity.objects.bulk_create([row], ignore_conflicts=True)

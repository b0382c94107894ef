"""Applies and undoes a remote person's follows, blocks, likes and reposts.

A like, repost or block stands while one of its activities is not undone, whatever their order. A
follow ends with its newest activity, because servers repeat a `Follow` under a new id.
`signed_times` decides between the requests that have the same id.
"""

from contextlib import suppress
from datetime import datetime

from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from common.fediverse.ids import tweet_uri
from common.ids import new_id
from federation import permissions
from federation.errors import REFUSALS, Dropped, Postponed
from federation.models import Actor, Arrival, Delivery, Key, Kind, ReceivedActivity
from federation.protocol.incoming import RESTRICTED_ANNOUNCE, Activity
from federation.selectors import entries
from federation.selectors.entries import has_ever_shared
from federation.services.delivery import following, holders, keeping, queueing, relations
from federation.services.fetching import Fetcher, Task
from federation.services.inbox import signed_times
from federation.services.remote import actors, locked_reposts, posts, restoring
from grpc_services.clients import remote_people, remote_tweets, sharing, tweets
from grpc_services.clients.remote_people import RelationKind
from grpc_services.clients.sharing import LocalProfile

# Beyond this many remembered activities of a host, an `Undo` of an unknown one is forgotten.
MAX_UNDONE_PER_HOST = 10_000
_MAX_CURRENT = 10  # activities of one actor with the same type and target
_RELATIONS: dict[str, RelationKind] = {"Follow": "follow", "Block": "block"}
_REACTIONS: dict[str, tweets.ReactionKind] = {"Like": "like", "Announce": "repost"}


def apply(
    actor: Actor, activity: Activity, fetcher: Fetcher, *, signed_at: datetime | None
) -> Task[None]:
    if is_restricted := activity.type == RESTRICTED_ANNOUNCE:
        activity = activity._replace(type="Announce")
        _require_locked(actor, activity)
    row = _add_request(actor, activity, signed_at)
    if activity.type == "Announce":
        activity = activity._replace(target_id=(yield from find_reposted(actor, activity, fetcher)))
    # The row has no target yet if it is the repost of a remote post that was unknown.
    if row.type != activity.type or row.target_id not in (0, activity.target_id):
        raise Dropped("reused_id")
    if row.undone_at and _select_current(actor, activity).exists():
        raise Dropped("undone")  # its server uses new ids, so this is the retry of an old one
    row.target_id, row.is_restricted = activity.target_id, is_restricted
    profile = None if activity.post_uri else _get_concerned_user(actor, activity, row)
    yield from actors.prepare(actor, fetcher)
    try:
        _call_service(actor, activity)
    except REFUSALS:
        if activity.type == "Follow":
            _reject(actor, activity, row)
        elif activity.post_uri and (yield from restoring.restore(activity.post_uri, fetcher)):
            raise Postponed("the post has returned as a new tweet") from None
        raise Dropped("not_permitted") from None

    with atomic("federation"):
        others = _select_current(actor, activity).exclude(uri=activity.uri)
        if activity.type == "Follow" or others.count() >= _MAX_CURRENT:
            others.update(undone_at=timezone.now(), undo_signed_at=signed_times.END_OF_TIME)
        row.undone_at = row.undo_signed_at = None
        _store(row)
        if profile:
            holders.add_host(profile.user.id, actor)
    if profile and activity.type == "Follow":
        _add_follower(actor, activity, profile)
    elif activity.type == "Block":  # its sender has ended the follow, and needs no `Reject`
        actor.follows.filter(user_id=activity.target_id).delete()
    elif is_restricted:  # another worker may have unlocked the account before the row existed
        locked_reposts.end_if_unlocked(actor)


def _require_locked(actor: Actor, announce: Activity) -> None:
    """Calls `locked_reposts.require_locked`, and ends the repost if that drops the activity.

    An interrupted attempt may have made that repost before the account was unlocked.
    """
    try:
        locked_reposts.require_locked(actor, announce)
    except Dropped:
        _end_effect(actor, _with_known_target(announce)._replace(is_undone=True))
        raise


def _with_known_target(activity: Activity) -> Activity:
    known_post = remote_tweets.find_post(activity.post_uri) if activity.post_uri else None
    return activity._replace(target_id=known_post.id) if known_post else activity


def _add_request(actor: Actor, activity: Activity, signed_at: datetime | None) -> ReceivedActivity:
    """Returns the activity's row, which is not saved yet. Drops an activity that stays undone."""
    row = actor.activities.filter(uri=activity.uri).first()
    if row is None:
        return _build_row(actor, activity, signed_at=signed_at)
    signed_times.add_request(row, signed_at)
    if not row.type:
        _end_follow_after_missed_block(actor, activity)
        row.type, row.target_id = activity.type, activity.target_id
    if row.undone_at and not signed_times.counts_again(row):
        _store(row)
        raise Dropped("undone")
    return row


def find_reposted(
    actor: Actor, announce: Activity, fetcher: Fetcher, *, may_wait: bool = False
) -> Task[int]:
    """Returns the id of the announced tweet. An unknown remote post is fetched."""
    if posts.is_deleted_by(actor, announce.post_uri or tweet_uri(announce.target_id)):
        raise Dropped("undone")
    if not announce.post_uri:
        return announce.target_id
    if not actor.followers.exists():
        raise Dropped("unwanted")
    if actors.is_suspended(actor):
        raise Dropped("not_permitted")
    return (yield from posts.find_or_fetch(announce.post_uri, fetcher, may_wait=may_wait))


def _end_follow_after_missed_block(actor: Actor, activity: Activity) -> None:
    """People remove a follower by a `Block` and its `Undo`, which may arrive in the wrong order."""
    if activity.type == "Block":
        following.end(actor, activity.target_id)


def _get_concerned_user(actor: Actor, activity: Activity, row: ReceivedActivity) -> LocalProfile:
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
            _reject(actor, activity, row)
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


def _reject(actor: Actor, follow: Activity, row: ReceivedActivity) -> None:
    user_id = follow.target_id
    _discard_waiting(Kind.REJECT, actor, user_id)
    queueing.queue_for_actor(
        actor, Kind.REJECT, sender_id=user_id, subject_id=new_id(), follow_uri=follow.uri
    )
    # A suspended person may still have a follow. Only a later request is considered again.
    row.undone_at, row.undo_signed_at = timezone.now(), row.signed_at
    _select_current(actor, follow).update(undone_at=row.undone_at, undo_signed_at=row.signed_at)
    _remember(row)
    _end_effect(actor, follow._replace(is_undone=True))


def _discard_waiting(kind: Kind, actor: Actor, user_id: int) -> None:
    """Keeps a stranger who repeats a `Follow` from filling the table with our responses."""
    Delivery.objects.filter(sender_id=user_id, kind=kind, actor_uri=actor.uri).delete()


def undo(actor: Actor, activity: Activity, *, signed_at: datetime) -> None:
    """Finds the activity by its id. A `Follow` may have a made-up id, and others may have none."""
    activity = _with_known_target(activity)
    is_by_target = bool(activity.target_id) and (activity.type == "Follow" or not activity.uri)
    stored = actor.activities.filter(uri=activity.uri).first()
    if stored and (signed_times.has_arrived(stored) or not is_by_target):
        signed_times.undo(actor.activities.filter(id=stored.id), signed_at)
        activity = activity._replace(type=stored.type, target_id=stored.target_id)
    elif stored:  # a server may make up the same id each time
        if signed_times.is_after_undo(stored, signed_at):
            signed_times.undo(_select_all(actor, activity), signed_at)
    elif (
        not (is_by_target and signed_times.undo(_select_all(actor, activity), signed_at))
        and activity.uri
    ):
        _end_follow_after_missed_block(actor, activity)
        times = {"undone_at": timezone.now(), "undo_signed_at": signed_at}
        _remember(_build_row(actor, activity, arrival=Arrival.NEVER, **times))
    _end_effect(actor, activity)


def _remember(undone_row: ReceivedActivity) -> None:
    rows = ReceivedActivity.objects.filter(
        actor__host=undone_row.actor.host, undone_at__isnull=False
    )
    if undone_row.pk or rows[:MAX_UNDONE_PER_HOST].count() < MAX_UNDONE_PER_HOST:
        _store(undone_row)


def _end_effect(actor: Actor, activity: Activity) -> None:
    """Ends the relation or the reaction, unless one of its activities is still in force."""
    if not activity.target_id or not actor.handle or _select_current(actor, activity).exists():
        return
    if activity.type == "Block":
        keeping.retry_after_block(actor, activity.target_id)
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


def _select_all(actor: Actor, activity: Activity) -> QuerySet[ReceivedActivity]:
    return actor.activities.filter(type=activity.type, target_id=activity.target_id)


def _select_current(actor: Actor, activity: Activity) -> QuerySet[ReceivedActivity]:
    return _select_all(actor, activity).filter(undone_at=None)


def _build_row(actor: Actor, activity: Activity, **columns: object) -> ReceivedActivity:
    return ReceivedActivity(
        actor=actor, uri=activity.uri, type=activity.type, target_id=activity.target_id, **columns
    )


def _store(row: ReceivedActivity) -> None:
    if row.pk:
        row.save()  # it is inserted again if pruning has just deleted it
    else:
        ReceivedActivity.objects.bulk_create([row], ignore_conflicts=True)

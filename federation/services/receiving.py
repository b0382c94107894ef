"""Applies verified activities. Each step is idempotent, because a crash repeats the activity."""

from contextlib import suppress
from datetime import datetime

from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from common.errors import Forbidden, Invalid, Malformed, NotFound, Unauthenticated
from common.ids import new_id
from common.observability.metrics import FEDERATION_ACTIVITIES
from federation import permissions
from federation.errors import Dropped
from federation.models import Actor, Delivery, Incoming, Job, Key, Kind, ReceivedActivity
from federation.protocol.incoming import Activity
from federation.selectors import entries, policies
from federation.services import actors, queueing, refreshes, relations
from federation.services.fetching import Fetcher, Task
from federation.services.runner import Work
from grpc_services.clients import remote_people, sharing, tweets
from grpc_services.clients.remote_people import RelationKind
from grpc_services.clients.sharing import LocalProfile

# Beyond this many remembered activities of a host, an `Undo` of an unknown one is forgotten.
MAX_UNDONE_PER_HOST = 10_000
_RELATIONS: dict[str, RelationKind] = {"Follow": "follow", "Block": "block"}
_REACTIONS: dict[str, tweets.ReactionKind] = {"Like": "like", "Announce": "repost"}
_REFUSALS = (Forbidden, Invalid, Malformed, NotFound, Unauthenticated)


def receive(row: Incoming, fetcher: Fetcher) -> Task[None]:
    actor, activity = row.signer, Activity(**row.activity)
    if earlier_row := actor.incoming.filter(id__lt=row.id).order_by("id").first():
        actor.incoming.filter(id__gte=row.id).update(due_at=earlier_row.due_at)
        return
    if not policies.may_talk_to(*actor.hosts):
        raise Dropped("barred_host")
    if activity.actor_uri != actor.uri:
        refreshes.follow_hint(activity)
        raise Dropped("wrong_signer")

    if activity.is_undone:
        _undo(actor, activity)
    elif activity.type == "Delete":
        actors.delete(actor)
    elif activity.type == "Update":
        refreshes.queue_profile(actor)
    else:
        yield from _apply(actor, activity, fetcher)
    row.delete()
    FEDERATION_ACTIVITIES.labels("applied").inc()


def _apply(actor: Actor, activity: Activity, fetcher: Fetcher) -> Task[None]:
    if stored := actor.activities.filter(uri=activity.uri).first():
        if stored.undone_at:
            raise Dropped("undone")
        if (stored.type, stored.target_id) != (activity.type, activity.target_id):
            raise Dropped("reused_id")
    profile = _get_concerned_user(actor, activity)
    yield from actors.prepare(actor, fetcher)
    try:
        _call_service(actor, activity)
    except _REFUSALS:
        if activity.type == "Follow":
            _reject(actor, activity)
        raise Dropped("not_permitted") from None

    with atomic("federation"):
        _select_current(actor, activity).exclude(uri=activity.uri).update(undone_at=timezone.now())
        _store(actor, activity, undone_at=None)
        queueing.add_holding_host(profile.user.id, actor)
    if activity.type == "Follow":
        _add_follower(actor, activity, profile)
    elif activity.type == "Block":  # its sender has ended the follow, and needs no `Reject`
        actor.follows.filter(user_id=activity.target_id).delete()


def _get_concerned_user(actor: Actor, activity: Activity) -> LocalProfile:
    """Returns the target, or its author. A user or tweet that is not shared counts as unknown."""
    user_id = activity.target_id
    if activity.type in _REACTIONS:
        entry = entries.find_entry(activity.target_id)
        if entry is None or entry.tweet.reposted_by_id:
            raise Dropped("unknown_object")
        user_id = entry.sender_id
    profile = sharing.find_profile(user_id)
    if profile is None or not permissions.share_profile.allows(profile):
        # Only a user with a key has ever shared, so a `Reject` reveals nobody else.
        if profile and activity.type == "Follow" and Key.objects.filter(user_id=user_id).exists():
            _reject(actor, activity)
        raise Dropped("unknown_object")
    return profile


def _add_follower(actor: Actor, follow: Activity, profile: LocalProfile) -> None:
    """Replaces an earlier row, so that a repeated `Follow` gets an `Accept`, too."""
    user_id, id = profile.user.id, new_id(after=profile.federates_from)
    with atomic("federation"):
        actor.follows.filter(user_id=user_id).delete()
        actor.follows.create(id=id, user_id=user_id, inbox=actor.inbox, follow_uri=follow.uri)
        actors.add_inbox(user_id, actor.inbox)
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
    _undo(actor, follow._replace(is_undone=True))  # a suspended person may still have a follow


def _discard_waiting(kind: Kind, actor: Actor, user_id: int) -> None:
    """Keeps a stranger who repeats a `Follow` from filling the table with our responses."""
    Delivery.objects.filter(sender_id=user_id, kind=kind, actor_uri=actor.uri).delete()


def _undo(actor: Actor, activity: Activity) -> None:
    """Finds the activity by its id, or else by its target, since some servers make up a new id."""
    now = timezone.now()
    if stored := actor.activities.filter(uri=activity.uri).first():
        actor.activities.filter(id=stored.id, undone_at=None).update(undone_at=now)
        activity = activity._replace(type=stored.type, target_id=stored.target_id)
    elif not _select_current(actor, activity).update(undone_at=now) and activity.uri:
        remembered = ReceivedActivity.objects.filter(
            actor__host=actor.host, undone_at__isnull=False
        )
        if remembered[:MAX_UNDONE_PER_HOST].count() < MAX_UNDONE_PER_HOST:
            _store(actor, activity, undone_at=now)
    if not activity.type or not actor.handle or _select_current(actor, activity).exists():
        return
    # The row goes first, or the event of the unfollow would look like the follower's removal.
    if activity.type == "Follow":
        actor.follows.filter(user_id=activity.target_id).delete()
    with suppress(*_REFUSALS):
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


def _store(actor: Actor, activity: Activity, *, undone_at: datetime | None) -> None:
    values = {"type": activity.type, "target_id": activity.target_id, "undone_at": undone_at}
    actor.activities.get_or_create(uri=activity.uri, defaults=values)


# The last retry comes after about three days.
WORK = Work(
    job=Job.RECEIVE, model=Incoming, handle=receive, max_lanes=200, max_retries=13, is_counted=True
)

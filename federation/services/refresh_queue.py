"""Queues requests to read an actor or a post again. `remote.refreshing` handles them."""

from datetime import datetime, timedelta

from django.utils import timezone

from common.database.transactions import atomic
from common.ids import new_id
from federation.models import Actor, ActorKey, Job, KeyFetch, Refresh, SiteState
from federation.protocol.incoming import Activity
from federation.services import lanes

# Unless an actor sends an `Update` itself, its document is read only this often.
CHECK_INTERVAL = timedelta(hours=1)
# Mastodon serves a document from its cache for three minutes, even if it has changed.
SECOND_FETCH_DELAY = timedelta(minutes=4)
_BATCH_SIZE = 500
_SUBJECTS = {"Update": Refresh.Subject.PROFILE, "Delete": Refresh.Subject.DELETION}


def follow_hint(activity: Activity) -> None:
    """Asks the actor's own server about a change that the actor has not signed."""
    subject = _SUBJECTS.get(activity.type)
    if subject and (actor := Actor.objects.filter(uri=activity.actor_uri).first()):
        is_new = queue_check(actor, subject)
        if is_new and subject == Refresh.Subject.PROFILE:
            queue_second_fetch(actor)


def queue_check(actor: Actor, subject: Refresh.Subject) -> bool:
    """Returns False if such a request waits already."""
    if actor.refreshes.filter(subject=subject).exists():
        return False
    due_at = max(actor.next_check_at, timezone.now())
    Actor.objects.filter(id=actor.id).update(next_check_at=due_at + CHECK_INTERVAL)
    lanes.add(
        Refresh(actor=actor, subject=subject, due_at=due_at), lanes.lane_of(Job.REFRESH, actor.host)
    )
    return True


def queue_profile(actor: Actor) -> None:
    """Replaces a waiting request, whose fetch may have begun before the profile changed."""
    queue_second_fetch(actor)
    _replace(Refresh(actor=actor, subject=Refresh.Subject.PROFILE))


def queue_second_fetch(actor: Actor, post_uri: str = "") -> None:
    """Reads a changed actor or post once more, after any cached copy of it has expired.

    A document has one such request at most, and that request never causes another.
    """
    due_at = timezone.now() + SECOND_FETCH_DELAY
    _replace(Refresh(actor=actor, subject=Refresh.Subject.AGAIN, post_uri=post_uri, due_at=due_at))


def find_second_fetch(actor: Actor) -> datetime | None:
    """Returns when the actor is read again, if its stored document may be a cached copy."""
    rows = actor.refreshes.filter(subject=Refresh.Subject.AGAIN, post_uri="", num_failures=0)
    return rows.values_list("due_at", flat=True).first()


def _replace(row: Refresh) -> None:
    lanes.add(row, lanes.lane_of(Job.REFRESH, row.actor.host))
    others = row.actor.refreshes.filter(subject=row.subject, post_uri=row.post_uri)
    others.exclude(id=row.id).delete()


def queue_avatar(actor: Actor) -> None:
    if not actor.refreshes.filter(subject=Refresh.Subject.AVATAR).exists():
        lanes.add(
            Refresh(actor=actor, subject=Refresh.Subject.AVATAR),
            lanes.lane_of(Job.REFRESH, actor.host),
        )


def resume() -> int:
    """Ends the pause after a restore. Returns the number of remote people, who are read again.

    Their keys are forgotten, because they may have been revoked since the backup.
    """
    ActorKey.objects.all().delete()
    KeyFetch.objects.all().delete()
    Actor.objects.update(fetched_at=None)
    people = Actor.objects.exclude(handle="").order_by("id").values_list("id", "host")
    after_id = 0
    while batch := dict(people.filter(id__gt=after_id)[:_BATCH_SIZE]):
        by_host = {host: lanes.lane_of(Job.REFRESH, host) for host in batch.values()}
        with atomic("federation"):
            lanes.open_lanes(by_host.values())
            Refresh.objects.bulk_create(
                Refresh(
                    id=new_id(),
                    lane_id=by_host[host].id,
                    actor_id=id,
                    subject=Refresh.Subject.PROFILE,
                )
                for id, host in batch.items()
            )
        after_id = max(batch)
    SiteState.objects.update(is_paused=False)
    return people.count()

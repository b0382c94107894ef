"""Queues the fills of remote profiles and threads. `filling` handles them."""

from collections.abc import Mapping
from datetime import timedelta

from django.utils import timezone

from common.ids import created_at
from federation.models import Actor, Fill, Job
from federation.services import lanes
from grpc_services.clients.participants import get_voter_ids

PERSON_INTERVAL, POST_INTERVAL = timedelta(days=1), timedelta(minutes=15)
MAX_WAITING = 1000
# A poll's own server may close it a little later, and reveal hidden numbers only then.
_POLL_DELAY = timedelta(seconds=30)


def find_recent(subject_id: int) -> Fill | None:
    """Returns the subject's last fill, unless the time for another has come."""
    row = Fill.objects.filter(subject_id=subject_id).first()
    interval = POST_INTERVAL if row and row.is_post else PERSON_INTERVAL
    return row if row and created_at(row.id) > timezone.now() - interval else None


def queue(subject_id: int, *, host: str, is_post: bool, delay: timedelta = timedelta()) -> None:
    """Replaces a fill that has ended. It does nothing while too many wait."""
    if Fill.objects.filter(lane_id__gt=Fill.NO_LANE)[:MAX_WAITING].count() >= MAX_WAITING:
        return
    Fill.objects.filter(subject_id=subject_id, lane_id=Fill.NO_LANE).delete()
    row = Fill(subject_id=subject_id, is_post=is_post, due_at=timezone.now() + delay)
    lanes.add(row, lanes.lane_of(Job.FILL, host))


def queue_if_due(subject_id: int, *, author_id: int, is_post: bool) -> None:
    if not find_recent(subject_id) and (author := Actor.objects.filter(id=author_id).first()):
        queue(subject_id, host=author.host, is_post=is_post)


def queue_ended_polls(author_ids: Mapping[int, int]) -> None:
    """Fetches the results of the remote polls in which a member has voted.

    `author_ids` maps tweets to their authors.
    """
    hosts = dict(Actor.objects.filter(id__in=author_ids.values()).values_list("id", "host"))
    for tweet_id, author_id in author_ids.items():
        if author_id in hosts and get_voter_ids(tweet_id).items:
            queue(tweet_id, host=hosts[author_id], is_post=True, delay=_POLL_DELAY)

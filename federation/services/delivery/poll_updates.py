"""Tells other servers the numbers of our polls. `updated` stays, or they would show an edit."""

from collections.abc import Collection
from datetime import datetime, timedelta

from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from federation import permissions
from federation.models import PollUpdate, SharedTweet
from federation.services.delivery import publishing
from grpc_services.clients import tweets
from messaging import periodic
from messaging.watches import Now

INTERVAL = timedelta(minutes=5)
_BATCH_SIZE = 100


def note_votes(tweet_ids: Collection[int]) -> None:
    """Sends the new numbers now, or when `INTERVAL` has passed since the last ones."""
    if not (ids := _find_shared(tweet_ids, ended=False)):
        return
    PollUpdate.objects.bulk_create(
        [PollUpdate(tweet_id=id, due_at=timezone.now(), has_new_votes=True) for id in ids],
        update_conflicts=True,
        update_fields=["has_new_votes"],
        unique_fields=["tweet_id"],
    )
    send_poll_updates()


def publish_ends(times: dict[int, datetime]) -> None:
    if ids := _find_shared(times, ended=True):
        publishing.publish_edits({id: times[id] for id in ids})
        PollUpdate.objects.filter(tweet_id__in=ids).delete()


def _find_shared(tweet_ids: Collection[int], *, ended: bool) -> list[int]:
    shared_ids = list(SharedTweet.objects.filter(id__in=tweet_ids).values_list("id", flat=True))
    return sorted(
        tweet.id
        for tweet in tweets.get_tweets(shared_ids)
        if tweet.poll and permissions.share_poll.allows(tweet.poll) and tweet.poll.ended == ended
    )


def _select_due(now: datetime | Now) -> QuerySet[PollUpdate]:
    return PollUpdate.objects.filter(due_at__lte=now).order_by("due_at")


@periodic.when(_select_due)
def send_poll_updates() -> None:
    now = timezone.now()
    for id in list(_select_due(now).values_list("tweet_id", flat=True)[:_BATCH_SIZE]):
        row = _select_due(now).filter(tweet_id=id)
        with atomic("federation"):
            if row.filter(has_new_votes=True).update(has_new_votes=False, due_at=now + INTERVAL):
                publishing.publish_edits({id: now})
            elif idle_row := row.filter(has_new_votes=False).select_for_update().first():
                idle_row.delete()

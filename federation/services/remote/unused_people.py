"""Deletes the remote people who have neither posts nor relations here. They can be fetched
again.
"""

from datetime import datetime, timedelta

from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from common.observability.metrics import ROWS_PRUNED
from federation.models import Actor, Incoming, Refresh, Withdrawal
from grpc_services.clients import moderation, remote_people, remote_tweets
from messaging import periodic
from messaging.watches import Now

RETENTION = timedelta(days=30)
_BATCH_SIZE = 100
# An actor with one of these rows is kept.
_REFERENCES = ((Incoming, "signer"), (Refresh, "actor"), (Withdrawal, "actor"))


def _select_due(now: datetime | Now) -> QuerySet[Actor]:
    return Actor.objects.filter(kept_at__lt=now - RETENTION).order_by("kept_at")


@periodic.when(_select_due)
def prune_people() -> None:
    now = timezone.now()
    due_ids = list(_select_due(now).values_list("id", flat=True)[:_BATCH_SIZE])
    # Any use of an actor queues a `Refresh` or has set `fetched_at`.
    idle_actors = Actor.objects.filter(
        *(~Exists(model.objects.filter(**{name: OuterRef("id")})) for model, name in _REFERENCES),
        is_addressed=False,
    ).exclude(fetched_at__gt=now - RETENTION)
    ids = set(idle_actors.filter(id__in=due_ids).values_list("id", flat=True))
    for id in (
        ids - remote_tweets.find_users_with_content(ids) - moderation.find_reported_users(ids)
    ):
        if idle_actors.filter(id=id).exists() and remote_people.delete_if_unrelated(user_id=id):
            Actor.objects.filter(id=id).delete()
            ROWS_PRUNED.labels("remote_people").inc()
    Actor.objects.filter(id__in=due_ids).update(kept_at=now)

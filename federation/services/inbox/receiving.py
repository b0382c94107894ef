"""Applies verified activities. Each step is idempotent, because a crash repeats the activity."""

from collections.abc import Sequence
from typing import NamedTuple

from django.db.models import Min, OuterRef, Subquery

from common.ids import created_at
from common.observability.metrics import FEDERATION_ACTIVITIES
from federation.errors import Dropped
from federation.models import Actor, Incoming, Job
from federation.protocol import quotes
from federation.protocol.incoming import (
    ACCEPT_QUOTE,
    DELETE_POST,
    REJECT_QUOTE,
    SAVE_POST,
    VOTE,
    WRAPPED_CREATE,
    WRAPPED_DELETE,
    Activity,
)
from federation.selectors import policies
from federation.services import batching, refresh_queue, reports
from federation.services.delivery import following
from federation.services.fetching import Fetcher, Task
from federation.services.inbox import (
    followers,
    groups,
    moves,
    quoting,
    receiving_posts,
    undoable,
    votes,
)
from federation.services.remote import actors, profile_urls
from federation.services.runner import Work


class _Signer(NamedTuple):
    actor: Actor
    may_talk: bool
    has_earlier_row: bool


def receive(row: Incoming, fetcher: Fetcher) -> Task[None]:
    signer = yield from batching.call(_find_signers, row)
    if signer is None:
        raise Dropped("unknown_actor")
    row.signer = actor = signer.actor
    activity = Activity(**row.activity)
    queued_rows = actor.incoming.filter(awaited_uri="").order_by("id")
    if signer.has_earlier_row and (earlier_row := queued_rows.filter(id__lt=row.id).first()):
        queued_rows.filter(id__gte=row.id).update(due_at=earlier_row.due_at)
        return
    if not signer.may_talk:
        raise Dropped("barred_host")

    if row.synchronization:
        yield from followers.synchronize(row, fetcher)
    activity = votes.recognize(row, activity)
    if activity.type in (SAVE_POST, DELETE_POST):
        if not (yield from receiving_posts.apply(row, activity, fetcher)):
            return
    elif activity.type == quotes.REQUEST and activity.actor_uri == actor.uri:
        if not (yield from quoting.apply_request(row, activity, fetcher)):
            return
    elif activity.actor_uri == actor.uri:
        yield from _apply(row, profile_urls.resolve_target(activity), fetcher)
    else:
        refresh_queue.follow_hint(activity)
        raise Dropped("wrong_signer")
    yield from batching.call(_finish, row.id)


def _find_signers(rows: Sequence[Incoming]) -> list[_Signer | None]:
    signers = Actor.objects.in_bulk({row.signer_id for row in rows})
    barred_ids = policies.find_barred_actors(signers.values())
    later_ids = _find_behind_others([row.id for row in rows])
    return [
        _Signer(actor, actor.id not in barred_ids, row.id in later_ids)
        if (actor := signers.get(row.signer_id))
        else None
        for row in rows
    ]


def _find_behind_others(ids: Sequence[int]) -> set[int]:
    """Returns the rows whose signer has an earlier one. Rows that await a post do not count."""
    queued_rows = Incoming.objects.filter(awaited_uri="")
    of_signer = queued_rows.filter(signer=OuterRef("signer")).values("signer")
    first_id = Subquery(of_signer.annotate(first_id=Min("id")).values("first_id"))
    return set(queued_rows.filter(id__in=ids, id__gt=first_id).values_list("id", flat=True))


def _finish(ids: Sequence[int]) -> Sequence[int]:
    Incoming.objects.filter(id__in=ids).delete()
    FEDERATION_ACTIVITIES.labels("applied").inc(len(ids))
    return ids


def _apply(row: Incoming, activity: Activity, fetcher: Fetcher) -> Task[None]:
    actor = row.signer
    match activity.type:
        case _ if activity.is_undone:
            undoable.undo(actor, activity, signed_at=row.signed_at or created_at(row.id))
        case "Delete":
            actors.delete(actor)
        case "Update":
            refresh_queue.queue_profile(actor)
        case "Accept" | "Reject":
            following.apply_response(actor, activity)
        case type if type in (ACCEPT_QUOTE, REJECT_QUOTE):
            quoting.apply_response(actor, activity)
        case "Move":
            yield from moves.apply(actor, activity.new_actor_uri, fetcher)
        case "Flag":
            reports.receive(actor, activity, key=activity.uri or row.fingerprint)
        case _ if activity.post_uri:
            with receiving_posts.stepping_aside(row, activity):
                yield from _apply_to_target(row, activity, fetcher)
        case _:
            yield from _apply_to_target(row, activity, fetcher)


def _apply_to_target(row: Incoming, activity: Activity, fetcher: Fetcher) -> Task[None]:
    if activity.type == VOTE:
        return votes.apply(row.signer, activity, fetcher)
    if activity.type == WRAPPED_CREATE:
        return groups.add_post(row, activity, fetcher)
    if activity.type == WRAPPED_DELETE:
        return groups.remove_post(row.signer, activity, fetcher)
    return undoable.apply(row.signer, activity, fetcher, signed_at=row.signed_at)


# The last retry comes after about three days.
WORK = Work(
    job=Job.RECEIVE, model=Incoming, handle=receive, max_lanes=200, max_retries=13, is_counted=True
)

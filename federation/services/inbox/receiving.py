"""Applies verified activities. Each step is idempotent, because a crash repeats the activity."""

from collections.abc import Sequence
from typing import NamedTuple

from common.database.queries import fetch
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
from federation.selectors.rows import find_all, find_first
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

_IS_EARLIER = "signer_id = %(signer_id)s AND awaited_uri = '' AND id < %(id)s ORDER BY id"
_BEHIND_OTHERS_SQL = """
SELECT id FROM federation_incoming later WHERE id = ANY(%(ids)s) AND awaited_uri = '' AND (
    SELECT min(id) FROM federation_incoming WHERE signer_id = later.signer_id AND awaited_uri = ''
) < id
"""
_DELETE_SQL = "DELETE FROM federation_incoming WHERE id = ANY(%(ids)s)"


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
    if signer.has_earlier_row and (
        earlier_row := find_first(Incoming, _IS_EARLIER, signer_id=actor.id, id=row.id)
    ):
        actor.incoming.filter(awaited_uri="", id__gte=row.id).update(due_at=earlier_row.due_at)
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
    actors = find_all(Actor, "id = ANY(%(ids)s)", ids=[row.signer_id for row in rows])
    by_id = {actor.id: actor for actor in actors}
    barred_ids = policies.find_barred_actors(actors)
    later_ids = {
        id for (id,) in fetch("federation", _BEHIND_OTHERS_SQL, ids=[row.id for row in rows])
    }
    return [
        _Signer(actor, actor.id not in barred_ids, row.id in later_ids)
        if (actor := by_id.get(row.signer_id))
        else None
        for row in rows
    ]


def _finish(ids: Sequence[int]) -> Sequence[int]:
    fetch("federation", _DELETE_SQL, ids=[*ids])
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

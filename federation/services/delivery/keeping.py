"""Keeps one person's inbox from losing what their whole server must learn.

A server without a shared inbox refuses everything for a person who blocks the sender, or is gone.
"""

from datetime import timedelta

from django.db.models import Q
from django.utils import timezone

from common.database.transactions import atomic
from federation.models import Actor, Delivery, FailedAttempt, Kind, Wait
from federation.protocol import uris
from federation.selectors import inboxes
from federation.services import lanes
from federation.services.delivery import holders, queueing, waiting

MAX_MOVES = 3
RETRY_INTERVAL = timedelta(days=1)
_BLOCK_KINDS = (Kind.BLOCK, Kind.UNDO_BLOCK)
# These take something back, so they are still needed when the person's block has ended.
_KEPT_KINDS = (Kind.DELETE, Kind.UNDO_ANNOUNCE, Kind.UNDO_LIKE, Kind.UNDO_BLOCK)


def save(delivery: Delivery, status: int) -> FailedAttempt.Outcome:
    """Moves a refused delivery to another inbox of the host, or keeps it, if it is still needed."""
    is_lasting_block = delivery.kind == Kind.BLOCK and not delivery.is_short_block
    is_needed = (
        status in (403, 404, 410)
        if delivery.is_for_host
        else status == 403 and (delivery.kind in _KEPT_KINDS or is_lasting_block)
    )
    if not is_needed or not inboxes.is_personal(delivery.inbox):
        return FailedAttempt.Outcome.REFUSED
    if delivery.is_for_host and _move(delivery):
        return FailedAttempt.Outcome.MOVED
    _keep(delivery)
    return FailedAttempt.Outcome.SET_ASIDE


def _move(delivery: Delivery) -> bool:
    refused_inboxes = [*delivery.refused_inboxes.split(), delivery.inbox]
    if len(refused_inboxes) > MAX_MOVES:
        return False
    user_id = delivery.sender_id
    neighbour = inboxes.find_neighbour(delivery.inbox, user_id=user_id, without=refused_inboxes)
    if neighbour is None:
        return False
    holders.replace(user_id, delivery.inbox, neighbour)
    lane = waiting.lane_of(uris.host_of_stored(neighbour.inbox), user_id)
    activity = Delivery.objects.filter(
        subject_id=delivery.subject_id, kind=delivery.kind, version=delivery.version
    )
    with atomic("federation"):
        lanes.open_lanes([lane])
        if activity.filter(inbox=neighbour.inbox).update(is_for_host=True):  # it is on its way
            activity.filter(id=delivery.id).delete()
        else:
            activity.filter(id=delivery.id).update(
                lane_id=lane.id, inbox=neighbour.inbox, refused_inboxes=" ".join(refused_inboxes)
            )
    return True


def _keep(delivery: Delivery) -> None:
    """Sets the delivery aside for a day. Blocks and their ends wait together, and stay in order."""
    now, related = timezone.now(), Q(id=delivery.id)
    changes: dict[str, object] = {"refused_inboxes": ""}
    if delivery.kind in _BLOCK_KINDS:
        related = Q(
            kind__in=_BLOCK_KINDS, sender_id=delivery.sender_id, actor_uri=delivery.actor_uri
        )
        if inboxes.is_blocked_by(delivery.actor_uri, delivery.sender_id):  # that may last for years
            changes["expires_at"] = now + queueing.DURABLE_LIFETIME
    # Deliveries that are kept within the same hour return together.
    until = (now + RETRY_INTERVAL).replace(minute=0, second=0, microsecond=0)
    Delivery.objects.filter(related).update(**changes)
    waiting.set_aside(delivery, related, Wait.REFUSAL, until)


def retry_after_block(actor: Actor, user_id: int) -> None:
    """Sends what the actor's host has refused of the user, because the actor's block has ended."""
    waiting.end_waits(
        uris.host_of_stored(actor.inbox), Q(waits_for=Wait.REFUSAL, sender_id=user_id)
    )


def forget_blocks(user_id: int) -> None:
    """Drops the kept blocks of a deleted account, which would keep its key from being erased."""
    Delivery.objects.filter(
        sender_id=user_id, kind__in=_BLOCK_KINDS, waits_for=Wait.REFUSAL
    ).delete()

"""Keeps one person's inbox from losing what their whole server must learn.

A server without a shared inbox refuses everything for a person who blocks the sender, or is gone.
"""

from collections.abc import Collection
from datetime import timedelta

from django.db.models import Q
from django.utils import timezone

from common.database.transactions import atomic
from common.limits.periods import DURABLE_DELIVERY_LIFETIME
from federation.models import Actor, Delivery, FailedAttempt, FailingInbox, Key, Kind, Wait
from federation.protocol import uris
from federation.selectors import inboxes
from federation.services.delivery import waiting

MAX_MOVES = 3
MAX_FAILURES = 3  # of an inbox, before a delivery for its host goes to another
RETRY_INTERVAL = timedelta(days=1)
_BLOCK_KINDS = (Kind.BLOCK, Kind.UNDO_BLOCK)
# These take something back, so they are still needed when the person's block has ended.
_WITHDRAWING_KINDS = (Kind.DELETE, Kind.UNDO_ANNOUNCE, Kind.UNDO_LIKE)


def save(delivery: Delivery, status: int) -> FailedAttempt.Outcome:
    """Moves a refused delivery to another inbox of the host, or keeps it, if it is still needed."""
    if not _is_needed(delivery, status):
        return FailedAttempt.Outcome.REFUSED
    refused_inboxes = {*delivery.refused_inboxes.split(), delivery.inbox}
    if (
        delivery.is_for_host
        and len(refused_inboxes) <= MAX_MOVES
        and _move(delivery, refused_inboxes)
    ):
        return FailedAttempt.Outcome.MOVED
    _keep(delivery)
    return FailedAttempt.Outcome.SET_ASIDE


def _is_needed(delivery: Delivery, status: int) -> bool:
    if delivery.refused_inboxes:  # the site has chosen this inbox, which may refuse in any way
        return True
    if delivery.is_for_host:
        is_needed = status in (403, 404, 410)
    elif delivery.kind in _BLOCK_KINDS:
        is_deleted = Key.objects.filter(user_id=delivery.sender_id, deleted_at__isnull=False)
        is_needed = status == 403 and not delivery.is_short_block and not is_deleted.exists()
    else:
        is_needed = status == 403 and delivery.kind in _WITHDRAWING_KINDS
    return is_needed and inboxes.is_personal(delivery.inbox)


def pass_on(delivery: Delivery) -> bool:
    """Moves what the host must learn past an inbox that keeps failing. Returns whether it did."""
    broken_inbox = FailingInbox.objects.filter(url=delivery.inbox, num_failures__gte=MAX_FAILURES)
    return delivery.is_for_host and broken_inbox.exists() and _move(delivery, {delivery.inbox})


def _move(delivery: Delivery, refused_inboxes: Collection[str]) -> bool:
    user_id = delivery.sender_id
    neighbour = inboxes.find_neighbour(delivery.inbox, user_id=user_id, without=refused_inboxes)
    if neighbour is None:
        return False
    host = uris.host_of_stored(neighbour.inbox)
    stored_row = Delivery.objects.filter(id=delivery.id)
    twin = Delivery.objects.exclude(id=delivery.id).filter(
        subject_id=delivery.subject_id,
        kind=delivery.kind,
        version=delivery.version,
        inbox=neighbour.inbox,
    )
    columns = {"is_for_host": True, "refused_inboxes": " ".join(sorted(refused_inboxes))}
    with atomic("federation"):
        waiting.lock(host)
        if twin.update(**columns):
            stored_row.delete()
        else:
            lane_id = waiting.lane_of(host, user_id).id
            stored_row.update(
                lane_id=lane_id, inbox=neighbour.inbox, **columns, **waiting.NOT_WAITING
            )
    return True


def _keep(delivery: Delivery) -> None:
    """Sets the delivery aside for a day. Blocks and their ends wait together, and stay in order."""
    now, related = timezone.now(), Q(id=delivery.id)
    if delivery.is_for_host:  # the next day may try three other inboxes again
        Delivery.objects.filter(related).update(refused_inboxes=delivery.inbox)
    elif delivery.kind in _BLOCK_KINDS:
        related = Q(
            kind__in=_BLOCK_KINDS, sender_id=delivery.sender_id, actor_uri=delivery.actor_uri
        )
        if inboxes.is_blocked_by(delivery.actor_uri, delivery.sender_id):  # that may last for years
            Delivery.objects.filter(related).update(expires_at=now + DURABLE_DELIVERY_LIFETIME)
    # Deliveries that are kept within the same hour return together.
    until = (now + RETRY_INTERVAL).replace(minute=0, second=0, microsecond=0)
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

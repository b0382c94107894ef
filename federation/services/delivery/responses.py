"""Decides from an inbox's response whether a delivery is done, dropped or tried again."""

import logging
from concurrent.futures import Future

from django.db.models import Q

from common.database.transactions import atomic
from common.outgoing import client
from federation.models import Delivery, Host, Lane
from federation.services import lanes
from federation.services.delivery import hosts

log = logging.getLogger(__name__)

_MAX_401_RETRIES = 2  # a host that could not fetch our key responds with 401
# A 500 may concern only one activity. After this many retries, the others get their turn.
_MAX_500_RETRIES = 4


def record(delivery: Delivery, host: str, future: Future[client.Response]) -> str:
    """Pauses a host that fails. Returns `sent`, `refused` or `retried`."""
    if error := future.exception():
        hosts.record_failure(host, str(error))
        return "retried"
    response = future.result()
    status = response.status
    if 200 <= status < 300:
        return "sent"
    if _is_final(delivery, host, status):
        log.info("%s refused an activity with status %s", host, status)
        hosts.record_refusal(host, f"status {status}")
        return "refused"

    stored_row = Delivery.objects.filter(id=delivery.id)
    if status == 401:
        stored_row.update(num_refusals=delivery.num_refusals + 1)
    elif status == 500:
        stored_row.update(num_errors=delivery.num_errors + 1)
        if delivery.num_errors >= _MAX_500_RETRIES:
            _move_to_end(delivery)
    hosts.record_failure(host, f"status {status}", retry_after=response.retry_after)
    return "retried"


def _is_final(delivery: Delivery, host: str, status: int) -> bool:
    if status == 401:
        return delivery.num_refusals >= _MAX_401_RETRIES
    if status == 500:  # final only if the host has taken another activity since the last attempt
        healthy_host = Host.objects.filter(name=host, failing_since=None)
        return delivery.num_errors > _MAX_500_RETRIES and healthy_host.exists()
    return status == 501 or (status < 500 and status not in (408, 429))


def _move_to_end(delivery: Delivery) -> None:
    """Gives new ids to the delivery and to those that must follow it, such as its `Undo`."""
    is_related = (
        Q(actor_uri=delivery.actor_uri) if delivery.actor_uri else Q(subject_id=delivery.subject_id)
    )
    related_rows = Delivery.objects.filter(
        is_related, sender_id=delivery.sender_id, inbox=delivery.inbox
    )
    with atomic("federation"):
        lanes.lock_lanes(Lane.objects.filter(id=delivery.lane_id))
        rows = list(related_rows.order_by("id"))
        related_rows.delete()
        for row in rows:
            row.pk = None
        Delivery.objects.bulk_create(rows)

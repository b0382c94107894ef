"""Decides from an inbox's response whether a delivery is done, dropped, moved or tried again."""

import logging
from concurrent.futures import Future

from django.db.models import Q

from common.database.transactions import atomic
from common.outgoing import client
from federation.models import Delivery, FailedAttempt, FailingInbox, Host, Lane
from federation.selectors import inboxes
from federation.services import lanes
from federation.services.delivery import holders, hosts, keeping, losses

log = logging.getLogger(__name__)

SENT = "sent"

_MAX_401_RETRIES = 2  # a host that could not fetch our key responds with 401
# A 500 may concern only one activity. After this many retries, the others get their turn.
_MAX_500_RETRIES = 4


def record(delivery: Delivery, host: str, future: Future[client.Response]) -> str:
    """Pauses what fails. Returns `SENT`, or an outcome of `FailedAttempt`."""
    if exception := future.exception():
        error, outcome = str(exception), FailedAttempt.Outcome.RETRIED
        hosts.record_failure(host, error)
    elif 200 <= (response := future.result()).status < 300:
        if delivery.refused_inboxes:
            holders.replace(delivery.sender_id, delivery.refused_inboxes.split(), delivery.inbox)
        return SENT
    elif _is_final(delivery, host, response.status):
        log.info("%s refused an activity with status %s", host, response.status)
        error, outcome = f"status {response.status}", keeping.save(delivery, response.status)
        hosts.record_refusal(delivery.inbox, error)
    else:
        error, outcome = f"status {response.status}", FailedAttempt.Outcome.RETRIED
        _count_attempt(delivery, response.status)
        _pause(delivery, host, error, response)
        if keeping.pass_on(delivery):
            outcome = FailedAttempt.Outcome.MOVED
    losses.record_attempt(delivery, error, outcome)
    return outcome.value


def _is_final(delivery: Delivery, host: str, status: int) -> bool:
    if status == 401:
        return delivery.num_refusals >= _MAX_401_RETRIES
    if status == 500:  # final only if the inbox has taken another activity since the last attempt
        return (
            delivery.num_errors > _MAX_500_RETRIES
            and Host.objects.filter(name=host, failing_since=None).exists()
            and not FailingInbox.objects.filter(url=delivery.inbox).exists()
        )
    return status == 501 or (status < 500 and status not in (408, 429))


def _count_attempt(delivery: Delivery, status: int) -> None:
    stored_row = Delivery.objects.filter(id=delivery.id)
    if status == 401:
        stored_row.update(num_refusals=delivery.num_refusals + 1)
    elif status == 500:
        stored_row.update(num_errors=delivery.num_errors + 1)
        if delivery.num_errors >= _MAX_500_RETRIES:
            _move_to_end(delivery)


def _pause(delivery: Delivery, host: str, error: str, response: client.Response) -> None:
    """Keeps an inbox that an outsider has named from pausing its host, unless that says 429."""
    retry_after, is_outsiders = response.retry_after, inboxes.is_only_for_outsiders(delivery)
    if response.status != 429 and (is_outsiders or inboxes.is_personal(delivery.inbox)):
        hosts.record_inbox_failure(
            delivery, host, error, retry_after=retry_after, may_pause_host=not is_outsiders
        )
    else:
        hosts.record_failure(host, error, retry_after=retry_after)


def _move_to_end(delivery: Delivery) -> None:
    """Gives new ids to the delivery and to those that must follow it, such as its `Undo`."""
    is_related = (
        Q(actor_uri=delivery.actor_uri)
        if delivery.actor_uri
        else Q(subject_id=delivery.subject_id, inbox=delivery.inbox)
    )
    related_rows = Delivery.objects.filter(
        is_related, sender_id=delivery.sender_id, lane_id=delivery.lane_id
    )
    with atomic("federation"):
        lanes.lock_lanes(Lane.objects.filter(id=delivery.lane_id))
        rows = list(related_rows.order_by("id"))
        related_rows.delete()
        for row in rows:
            row.pk = None
        Delivery.objects.bulk_create(rows)

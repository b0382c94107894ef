"""Waits until the workers have handled the published events."""

import time
from collections.abc import Sequence

from django.utils import timezone

from common.database.transactions import aliases
from common.ids import first_id_at
from messaging.broker import aside_queue, broker
from messaging.models import OutboxEvent, RefusedMessage

_POLL_SECONDS = 0.1
# An extra wait for the batches that workers are handling, which a queue's depth does not include.
HANDLING_SECONDS = 0.5
# The wait is repeated because a handler may publish further events. For example, the fan-out to
# many followers publishes its next slice.
_DRAIN_ROUNDS = 2


def wait_until_drained(queues: Sequence[str], seconds: float) -> bool:
    """Waits until the events published so far have left the outbox and the queues.

    Each queue needs to be empty only once, because other processes may continue to publish. Returns
    False after `seconds`.
    """
    deadline = time.monotonic() + seconds
    return all(_wait_one_round(queues, deadline) for _ in range(_DRAIN_ROUNDS))


def _wait_one_round(queues: Sequence[str], deadline: float) -> bool:
    newest_id = first_id_at(timezone.now())
    busy_queues = list(queues)
    while _is_pending(newest_id) or (
        busy_queues := [queue for queue in busy_queues if _has_messages(queue)]
    ):
        if time.monotonic() > deadline:
            return False
        time.sleep(_POLL_SECONDS)
    time.sleep(HANDLING_SECONDS)
    return True


def _has_messages(queue: str) -> bool:
    return any(broker().depth(name) for name in (queue, aside_queue(queue))) or any(
        RefusedMessage.objects.using(using).filter(queue=queue).exists() for using in aliases()
    )


def _is_pending(newest_id: int) -> bool:
    return any(
        OutboxEvent.objects.using(using).pending().filter(id__lte=newest_id).exists()
        for using in aliases()
    )

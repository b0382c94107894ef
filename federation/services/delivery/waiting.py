"""Sets deliveries aside for a while, so that the others in their lane go on.

They wait in their host's *side lane*, which sends nothing. When it is due, they return to their
lanes. They keep their ids, so they return in order and before newer deliveries. A row moves only
under the lock of its own lane.
"""

from collections.abc import Collection
from datetime import datetime

from django.db.models import F, OuterRef, Q, QuerySet, Subquery
from django.utils import timezone

from common.database.transactions import atomic
from federation.models import Delivery, FailingInbox, Job, Lane, Wait
from federation.protocol import uris
from federation.services import lanes

LANES_PER_HOST = 4
_SIDE_NUMBER = LANES_PER_HOST
NOT_WAITING = {"waits_for": "", "waits_until": None}

# The time at which the outer query's side lane is due.
EARLIEST_END = Subquery(
    Delivery.objects.filter(lane_id=OuterRef("id"))
    .order_by("waits_until")
    .values("waits_until")[:1]
)


def lane_of(host: str, sender_id: int) -> Lane:
    return lanes.lane_of(Job.SEND, host, sender_id % LANES_PER_HOST)


def side_lane_id(host: str) -> int:
    return lanes.id_of(Job.SEND, host, _SIDE_NUMBER)


def select_waiting(host: str) -> QuerySet[Delivery]:
    return Delivery.objects.filter(lane_id=side_lane_id(host))


def lock(host: str) -> None:
    """Locks all of the host's lanes until the transaction ends. The sender deletes empty ones."""
    lanes.open_lanes(lanes.lane_of(Job.SEND, host, number) for number in range(_SIDE_NUMBER + 1))


def set_aside(head: Delivery, related: Q, reason: Wait, until: datetime) -> None:
    """Moves the first delivery of a lane to the side lane, with the related ones behind it.

    Those include the ones that only keep their distance, or they would return before it.
    """
    host = uris.host_of_stored(head.inbox)
    is_spaced = Q(lane_id=side_lane_id(host), waits_for=Wait.SPACING)
    with atomic("federation"):
        lock(host)
        Delivery.objects.filter(related, Q(lane_id=head.lane_id) | is_spaced).update(
            lane_id=side_lane_id(host), waits_for=reason, waits_until=until
        )
        _make_due(host, until)


def end_waits(host: str, selected: Q) -> None:
    """Makes these waiting deliveries due now."""
    rows, now = select_waiting(host).filter(selected), timezone.now()
    if rows.exists():
        with atomic("federation"):
            lock(host)
            rows.update(waits_until=now)
            _make_due(host, now)


def end_waits_for_rules() -> None:
    inboxes = Delivery.objects.filter(waits_for=Wait.RULE).values_list("inbox", flat=True)
    for host in {*map(uris.host_of_stored, inboxes.distinct())}:
        end_waits(host, Q(waits_for=Wait.RULE))


def resume(host: str) -> None:
    """Returns the due deliveries to their lanes."""
    now = timezone.now()
    with atomic("federation"):
        lock(host)
        FailingInbox.objects.filter(host=host, paused_until__lte=now).update(paused_until=None)
        due_rows = select_waiting(host).exclude(waits_until__gt=now)
        for number in range(LANES_PER_HOST):
            rows = due_rows.alias(number=F("sender_id") % LANES_PER_HOST).filter(number=number)
            rows.update(lane_id=lane_of(host, number).id, **NOT_WAITING)


def put_kept_first(deliveries: Collection[Delivery]) -> None:
    """Returns the activities that these people's inboxes have refused, so that none is overtaken.

    The caller has just queued the deliveries, and still holds their lanes.
    """
    for host, lane_id, sender_id, actor_uri in {
        (uris.host_of_stored(row.inbox), row.lane_id, row.sender_id, row.actor_uri)
        for row in deliveries
    }:
        select_waiting(host).filter(
            waits_for=Wait.REFUSAL, sender_id=sender_id, actor_uri=actor_uri
        ).update(lane_id=lane_id, **NOT_WAITING)


def _make_due(host: str, due_at: datetime) -> None:
    Lane.objects.filter(id=side_lane_id(host), due_at__gt=due_at).update(due_at=due_at)

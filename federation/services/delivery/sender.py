"""Sends deliveries. Each lane has one request in flight, so a host that hangs delays no other."""

from collections import Counter
from collections.abc import Collection, Sequence
from concurrent.futures import Future, wait
from itertools import batched
from typing import NamedTuple

from django.db.models import OuterRef, Q, Subquery, Value
from django.utils import timezone

from common.observability.metrics import FEDERATION_DELIVERIES
from common.outgoing import client as outgoing
from federation.models import (
    DURABLE_KINDS,
    REMOVAL_KINDS,
    Delivery,
    FailedAttempt,
    Host,
    Job,
    Lane,
    Wait,
)
from federation.protocol import signatures, uris
from federation.protocol.notes import SharedEntry
from federation.selectors import inboxes, policies
from federation.services import keys, lanes
from federation.services.delivery import (
    composing,
    endings,
    hosts,
    losses,
    quotes,
    readers,
    responses,
    spacing,
    waiting,
)
from federation.services.lanes import Leases

MAX_LANES = 500
# Deliveries are signed in batches of this size, so that the first need not wait for the last.
_BATCH_SIZE = 200
_WAIT_SECONDS = 0.05  # how long it waits for responses before it looks for new work
_WAIT_SECONDS_PER_REQUEST = 0.001  # larger batches cost less for each delivery


class _Request(NamedTuple):
    delivery: Delivery
    host: str
    future: Future[outgoing.Response]
    entry: SharedEntry | None


class Sender:
    """One thread calls `step` repeatedly, and requests continue between the calls."""

    def __init__(self, client: outgoing.Client) -> None:
        self._client = client
        self._leases = Leases(Job.SEND, MAX_LANES)
        self._requests: dict[int, _Request] = {}  # by lane

    def step(self) -> bool:
        """Starts a request in each free lane, and stores responses. Returns False when idle."""
        self._leases.update()
        if not self._leases.lanes and not self._requests:
            return False
        self._resume_waiting()
        free_lanes = [lane for id, lane in self._leases.lanes.items() if id not in self._requests]
        futures = [
            future
            for batch in batched(free_lanes, _BATCH_SIZE)
            for future in self._start(self._take_next(batch))
        ]
        seconds = _WAIT_SECONDS + _WAIT_SECONDS_PER_REQUEST * len(futures)
        wait(
            futures if free_lanes else [request.future for request in self._requests.values()],
            seconds,
        )
        self._finish()
        return True

    def _resume_waiting(self) -> None:
        side_lanes = {
            id: lane.host
            for id, lane in self._leases.lanes.items()
            if id not in self._requests and id == waiting.side_lane_id(lane.host)
        }
        for host in side_lanes.values():
            waiting.resume(host)
        rows = Delivery.objects.all()
        self._leases.release(side_lanes, rows=rows, not_before=waiting.EARLIEST_END)

    def _take_next(self, free_lanes: Collection[Lane]) -> list[Delivery]:
        """Returns the oldest delivery of each lane that may send, and releases the other lanes."""
        now, rows = timezone.now(), Delivery.objects.all()
        host_policies = policies.get_policies({lane.host for lane in free_lanes})
        paused_hosts = Host.objects.filter(name__in=host_policies, paused_until__gt=now)
        paused_names = set(paused_hosts.values_list("name", flat=True))
        # This is read first. Otherwise a new delivery could overtake those that have just returned.
        paused_inboxes = hosts.list_paused_inboxes(host_policies)
        barred_ids = {lane.id for lane in free_lanes if not host_policies[lane.host].may_talk}
        ready_ids = {
            lane.id
            for lane in free_lanes
            if lane.host not in paused_names and self._leases.has_turn(lane.id)
        }
        ready_lanes = Lane.objects.filter(id__in=ready_ids - barred_ids)
        first_ids = ready_lanes.values_list(lanes.first_row_id(rows), flat=True)
        deliveries = list(rows.filter(id__in=list(first_ids)))

        resting_ids = {lane.id for lane in free_lanes} - {row.lane_id for row in deliveries}
        end_of_pause = Subquery(Host.objects.filter(name=OuterRef("host")).values("paused_until"))
        self._leases.release(resting_ids - barred_ids, rows=rows, not_before=end_of_pause)
        self._leases.release(barred_ids, rows=rows, not_before=Value(now + hosts.MAX_PAUSE))
        return _hold_back(deliveries, paused_inboxes)

    def _start(self, heads: Sequence[Delivery]) -> list[Future[outgoing.Response]]:
        entries = composing.get_entries(heads)
        deliveries = readers.split(spacing.hold_back(heads, entries), entries)
        bodies = composing.compose(deliveries, entries)
        _skip([row for row in deliveries if row.id not in bodies], "out_skipped")
        rows = [row for row in deliveries if row.id in bodies]
        private_keys = keys.get_keys({row.sender_id for row in rows})
        posts = []
        for row in rows:
            key, body = private_keys[row.sender_id], bodies[row.id]
            headers = signatures.sign(key, uris.of_key(row.sender_id), row.inbox, body)
            posts.append(outgoing.Post(row.inbox, body, headers))
        futures = self._client.post_all(posts)
        for row, future in zip(rows, futures, strict=True):
            host = self._leases.lanes[row.lane_id].host
            self._requests[row.lane_id] = _Request(row, host, future, entries.get(row.id))
        return futures

    def _finish(self) -> None:
        """Stores the responses. If the database is down, the next step stores them."""
        done = [request for request in self._requests.values() if request.future.done()]
        if not done:
            return
        results = {row.id: responses.record(row, host, future) for row, host, future, _ in done}
        sent = {row: entry for row, *_, entry in done if results[row.id] == responses.SENT}
        # These two come before the deletion, so that a crash only repeats the delivery.
        spacing.record_acceptances(sent.items())
        quotes.repeat_requests(sent)
        refused_ids = [id for id in results if results[id] == FailedAttempt.Outcome.REFUSED]
        _delete([delivery.id for delivery in sent] + refused_ids)
        for result, count in Counter(results.values()).items():
            FEDERATION_DELIVERIES.labels(result).inc(count)
        hosts.record_success({delivery.inbox for delivery in sent})
        for request in done:
            del self._requests[request.delivery.lane_id]


def _hold_back(heads: Sequence[Delivery], paused_inboxes: Collection[str]) -> list[Delivery]:
    """Returns the deliveries that may go now. The others leave their lanes, or are dropped."""
    barred_ids, ready_rows = inboxes.find_barred(heads), []
    for row in heads:
        if row.id in barred_ids and row.kind not in DURABLE_KINDS:
            _skip([row], "out_barred")
        elif row.id in barred_ids:
            related = Q(inbox=row.inbox, actor_uri=row.actor_uri, kind__in=DURABLE_KINDS)
            waiting.set_aside(row, related, Wait.RULE, timezone.now() + hosts.MAX_PAUSE)
        elif row.inbox in paused_inboxes:
            hosts.step_aside(row)
        elif quotes.is_needless_repeat(row):
            row.delete()
        elif row.kind not in REMOVAL_KINDS or endings.prepare(row):
            ready_rows.append(row)
    return ready_rows


def _skip(deliveries: Collection[Delivery], reason: str) -> None:
    if deliveries:
        _delete([row.id for row in deliveries])
        FEDERATION_DELIVERIES.labels("skipped").inc(len(deliveries))
        losses.count(deliveries, reason)


def _delete(ids: Collection[int]) -> None:
    if ids:
        Delivery.objects.filter(id__in=ids).delete()

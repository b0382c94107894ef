"""Turns activities into `Delivery` rows, one for each inbox."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import timedelta
from functools import cache
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from common.limits.periods import DURABLE_DELIVERY_LIFETIME
from federation.models import (
    DEAD_AFTER,
    DURABLE_KINDS,
    REMOVAL_KINDS,
    Actor,
    Delivery,
    Exclusion,
    Follower,
    Holder,
    Host,
    Key,
    Kind,
    Lane,
    SharedTweet,
)
from federation.protocol import uris
from federation.protocol.notes import SharedEntry
from federation.selectors import policies
from federation.services import lanes
from federation.services.delivery import holders, losses, waiting
from messaging import outbox
from messaging.events import DeliverySliced

SLICE_SIZE = 1000  # in inboxes
# A delivery outlasts an outage of a week, and the pause after it.
LIFETIME = timedelta(days=8)


class Broadcast(NamedTuple):
    """An activity for many inboxes. `Delivery` explains the first fields."""

    kind: str
    sender_id: int
    subject_id: int
    version: int = 0
    object_id: int = 0
    author_id: int = 0  # of a reposted tweet; the inboxes become this user's holders, too
    is_for_holders: bool = False  # otherwise it goes only to the inboxes of followers


class _Slice(NamedTuple):
    broadcast: Broadcast
    inboxes: Sequence[str]  # of followers or holders
    also_to: Collection[str]


def queue_broadcast(broadcast: Broadcast, after_inbox: str = "") -> None:
    """Queues one slice of inboxes, and publishes an event for the next."""
    queue_broadcasts({broadcast: ()}, after_inbox)


def queue_broadcasts(
    broadcasts: Mapping[Broadcast, Collection[str]], after_inbox: str = ""
) -> None:
    """Does `queue_broadcast` for each key in order, and adds the inboxes of its value.

    Small broadcasts share a transaction.
    """
    list_inboxes = cache(_list_inboxes)
    slices: list[_Slice] = []
    num_inboxes = 0
    for broadcast, also_to in broadcasts.items():
        inboxes = list_inboxes(broadcast.sender_id, broadcast.is_for_holders, after_inbox)
        if broadcast.author_id:
            # In a shared transaction, two workers could lock two authors' rows in opposite orders.
            with atomic("federation"):
                holders.add_inboxes(broadcast.author_id, inboxes)
        slices.append(_Slice(broadcast, inboxes, also_to))
        num_inboxes += len(inboxes) + len(also_to)
        if num_inboxes >= SLICE_SIZE:
            _queue_slices(slices)
            slices, num_inboxes = [], 0
    if slices:
        _queue_slices(slices)


def _list_inboxes(user_id: int, is_for_holders: bool, after_inbox: str) -> list[str]:
    rows: QuerySet[Any] = (
        Holder.objects.all() if is_for_holders else Follower.objects.filter(is_accepted=True)
    )
    rows = rows.filter(user_id=user_id, inbox__gt=after_inbox).order_by("inbox")
    return list(rows.values_list("inbox", flat=True).distinct()[:SLICE_SIZE])


def _queue_slices(slices: Sequence[_Slice]) -> None:
    now = timezone.now()
    deliveries = [
        delivery
        for broadcast, inboxes, also_to in slices
        for delivery in _build_deliveries(broadcast, sorted({*inboxes, *also_to}))
    ]
    with atomic("federation"):
        queue(deliveries)
        for broadcast, inboxes, _ in slices:
            if len(inboxes) == SLICE_SIZE:
                next_slice = DeliverySliced(**broadcast._asdict(), after_inbox=inboxes[-1], at=now)
                outbox.publish(next_slice, service="federation")
            elif broadcast.kind == Kind.DELETE_ACTOR:
                Key.objects.filter(user_id=broadcast.sender_id).update(deleted_at=now)


def queue_for_inboxes(
    broadcast: Broadcast, inboxes: Iterable[str], *, even_if_dead: bool = False
) -> None:
    """Queues the activity for exactly these inboxes, in the caller's transaction."""
    queue(_build_deliveries(broadcast, inboxes), even_if_dead=even_if_dead)


def _build_deliveries(broadcast: Broadcast, inboxes: Iterable[str]) -> list[Delivery]:
    columns = broadcast._asdict()
    del columns["author_id"]
    columns["is_for_host"] = columns.pop("is_for_holders")
    return [Delivery(inbox=inbox, **columns) for inbox in inboxes]


def queue_for_actor(actor: Actor, *kinds: Kind, **columns: int | str) -> None:
    """Queues activities about one person. `columns` are those of `Delivery`."""
    deliveries = [
        Delivery(kind=kind, inbox=_choose_inbox(actor, kind), actor_uri=actor.uri, **columns)
        for kind in kinds
    ]
    with atomic("federation"):
        waiting.put_kept_first(queue(deliveries))
        if any(kind in REMOVAL_KINDS for kind in kinds):
            row = Exclusion(user_id=columns["sender_id"], host=uris.host_of_stored(actor.inbox))
            Exclusion.objects.bulk_create([row], ignore_conflicts=True)


def _choose_inbox(actor: Actor, kind: Kind) -> str:
    """Some shared inboxes refuse a `Follow`, because Mastodon never sends one there.

    A vote is for the poll's author alone.
    """
    return (kind in (Kind.FOLLOW, Kind.UNDO_FOLLOW, Kind.VOTE) and actor.own_inbox) or actor.inbox


def queue(deliveries: Sequence[Delivery], *, even_if_dead: bool = False) -> list[Delivery]:
    """Stores deliveries in the caller's transaction, and returns the stored ones.

    Dead and barred hosts get only those that are durable.
    """
    now = timezone.now()
    host_policies = policies.get_policies({uris.host_of_stored(row.inbox) for row in deliveries})
    dead_hosts = Host.objects.filter(name__in=host_policies, failing_since__lt=now - DEAD_AFTER)
    dead_names = set() if even_if_dead else set(dead_hosts.values_list("name", flat=True))
    used_lanes: dict[tuple[str, int], Lane] = {}
    rows, dropped_rows = [], defaultdict(list)
    for row in deliveries:
        host, is_durable = uris.host_of_stored(row.inbox), row.kind in DURABLE_KINDS
        if not is_durable and (host in dead_names or not host_policies[host].may_talk):
            dropped_rows["out_dead" if host_policies[host].may_talk else "out_barred"].append(row)
            continue
        key = (host, row.sender_id % waiting.LANES_PER_HOST)
        if key not in used_lanes:
            used_lanes[key] = waiting.lane_of(host, row.sender_id)
        row.lane_id = used_lanes[key].id
        row.expires_at = row.expires_at or now + (
            DURABLE_DELIVERY_LIFETIME if is_durable else LIFETIME
        )
        rows.append(row)
    lanes.open_lanes(used_lanes.values())
    Delivery.objects.bulk_create(rows, ignore_conflicts=True)
    for reason, lost_rows in dropped_rows.items():
        losses.count(lost_rows, reason)
    return rows


def mark_shared(entries: Iterable[SharedEntry]) -> None:
    """Records that the entries leave the site. It does not write if all are recorded."""
    by_id = {entry.tweet.entry_id: entry for entry in entries}
    known_ids = set(SharedTweet.objects.filter(id__in=by_id).values_list("id", flat=True))
    rows = [
        SharedTweet(
            id=id,
            user_id=entry.sender_id,
            is_restricted=entry.is_restricted,
            is_direct=entry.is_direct,
        )
        for id, entry in sorted(by_id.items())
        if id not in known_ids
    ]
    SharedTweet.objects.bulk_create(rows, ignore_conflicts=True)

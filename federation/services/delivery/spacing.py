"""Keeps an activity at a distance from an earlier one that it undoes, repeats or builds on.

A 202 does not mean that the host has applied an activity. It may apply two in parallel, and so in
either order. Each accepted delivery therefore leaves a `Hold` on its *topics*. A later delivery
that needs one of these topics waits in the side lane, and meanwhile holds its own.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime, timedelta

from django.db import connections
from django.db.models import Exists, F, OuterRef, Q
from django.utils import timezone

from common.database.transactions import alias, atomic, execute_with_values
from federation.models import Delivery, Hold, Kind, ReceivedActivity, Wait
from federation.protocol import uris
from federation.protocol.notes import SharedEntry
from federation.services.delivery import waiting

GAP = timedelta(seconds=5)
# A delivery waits this often at most, so a flood of activities about one person cannot stop the
# posts behind it. The limit leaves room for the longest thread.
MAX_WAITS = 30
_RECHECK_PAUSE = timedelta(seconds=1)

# The earlier activities about the same person or post that each kind waits for. A `Block` does not
# wait for its `Reject`, because some servers obey only the block.
_BUILDS_ON = {
    Kind.UPDATE: (Kind.CREATE, Kind.UPDATE),
    Kind.DELETE: (Kind.CREATE, Kind.UPDATE),
    Kind.QUOTE_REQUEST: (Kind.CREATE,),
    Kind.DELETE_STAMP: (Kind.QUOTE_VERDICT,),
    Kind.ANNOUNCE: (Kind.UNDO_ANNOUNCE,),
    Kind.UNDO_ANNOUNCE: (Kind.ANNOUNCE,),
    Kind.LIKE: (Kind.UNDO_LIKE,),
    Kind.UNDO_LIKE: (Kind.LIKE,),
    Kind.FOLLOW: (Kind.UNDO_FOLLOW,),
    Kind.UNDO_FOLLOW: (Kind.FOLLOW,),
    Kind.ACCEPT: (Kind.REJECT,),
    Kind.REJECT: (Kind.ACCEPT,),
    Kind.UNDO_BLOCK: (Kind.BLOCK,),
    Kind.UPDATE_ACTOR: (Kind.UPDATE_ACTOR,),
    Kind.MOVE: (Kind.UPDATE_ACTOR,),
}
_PERSON_KINDS = (
    *(Kind.FOLLOW, Kind.UNDO_FOLLOW, Kind.ACCEPT, Kind.REJECT),
    *(Kind.BLOCK, Kind.UNDO_BLOCK),
)
_REACTION_KINDS = (Kind.LIKE, Kind.UNDO_LIKE, Kind.ANNOUNCE, Kind.UNDO_ANNOUNCE)
_HOLD_SQL = "INSERT INTO federation_hold (topic, delivery_id, activity, until) {rows}"


def hold_back(heads: Sequence[Delivery], entries: Mapping[int, SharedEntry]) -> list[Delivery]:
    """Returns the deliveries that may go now, and sets the others aside. `entries` is by row."""
    needs = {
        row.id: _list_needs(row, entries.get(row.id)) for row in heads if row.num_waits < MAX_WAITS
    }
    ends = _find_ends(set().union(*needs.values()))
    posts = [row for row in heads if row.id in needs and _is_for_followers(entries.get(row.id))]
    block_times = _find_unsent_blocks(posts) if posts else {}
    ready_rows = []
    for row in heads:
        times = [
            end
            for topic in needs.get(row.id, ())
            for hold, end in ends[topic]
            if hold.delivery_id < row.id and hold.activity != _name_activity(row)
        ]
        # The holds come first, because the host may confirm a removal while they last.
        if times := times or block_times.get(row.id, []):
            _set_aside(row, entries.get(row.id), max(times))
        else:
            ready_rows.append(row)
    return ready_rows


def record_acceptances(accepted: Iterable[tuple[Delivery, SharedEntry | None]]) -> None:
    _hold({row: _list_marks(row, entry) for row, entry in accepted}, timezone.now() + GAP)


def is_recent(kinds: Collection[Kind], *, user_id: int, actor_uri: str, within: timedelta) -> bool:
    """Returns whether such an activity for the person is queued, or was accepted in that time."""
    if Delivery.objects.filter(sender_id=user_id, actor_uri=actor_uri, kind__in=kinds).exists():
        return True
    topics = [f"{kind} {user_id} {actor_uri}" for kind in kinds]
    return Hold.objects.filter(topic__in=topics, until__gt=timezone.now() + GAP - within).exists()


def _find_ends(topics: Collection[str]) -> dict[str, list[tuple[Hold, datetime]]]:
    """Returns the holds that are in force, by topic, each with the time at which it may end."""
    now = timezone.now()
    ends: dict[str, list[tuple[Hold, datetime]]] = defaultdict(list)
    if not (holds := list(Hold.objects.filter(topic__in=topics))):
        return ends
    # A delivery keeps its holds until it is sent, or it could be overtaken when its wait ends.
    queued_rows = Delivery.objects.filter(
        id__in=[hold.delivery_id for hold in holds if hold.until <= now],
        waits_for__in=("", Wait.SPACING),
    )
    queued_ids = set(queued_rows.values_list("id", flat=True))
    for hold in holds:
        if hold.until > now:
            ends[hold.topic].append((hold, hold.until))
        elif hold.delivery_id in queued_ids:
            ends[hold.topic].append((hold, now + _RECHECK_PAUSE))
    return ends


def _is_for_followers(entry: SharedEntry | None) -> bool:
    return entry is not None and entry.is_restricted and not entry.is_direct


def _find_unsent_blocks(posts: Collection[Delivery]) -> dict[int, list[datetime]]:
    """Returns, by delivery id, when the sender's short blocks for that host stop waiting.

    A host that has not confirmed the `Reject` may still show a post to the removed follower.
    """
    lane_ids = {row.id: waiting.side_lane_id(uris.host_of_stored(row.inbox)) for row in posts}
    confirmations = ReceivedActivity.objects.filter(
        actor__uri=OuterRef("actor_uri"), uri=OuterRef("follow_uri"), undone_at__isnull=False
    )
    blocks = Delivery.objects.filter(
        ~Exists(confirmations),
        lane_id__in=lane_ids.values(),
        kind=Kind.BLOCK,
        waits_for=Wait.CONFIRMATION,
    )
    times = defaultdict(list)
    for block in blocks:
        if block.waits_until:
            times[block.sender_id, block.lane_id].append(block.waits_until)
    return {row.id: times[row.sender_id, lane_ids[row.id]] for row in posts}


def _set_aside(head: Delivery, entry: SharedEntry | None, until: datetime) -> None:
    """The activity's deliveries to the host's other inboxes wait with it."""
    same_activity = Q(kind=head.kind, subject_id=head.subject_id, version=head.version)
    topics = [*_list_marks(head, entry), f"waiting {_name_subject(head, entry)}"]
    with atomic("federation"):
        waiting.set_aside(head, same_activity, Wait.SPACING, until)
        Delivery.objects.filter(id=head.id).update(num_waits=F("num_waits") + 1)
        _hold({head: topics}, until)


def _list_needs(row: Delivery, entry: SharedEntry | None) -> list[str]:
    subject, host = _name_subject(row, entry), uris.host_of_stored(row.inbox)
    topics = [f"{kind} {subject}" for kind in ("waiting", *_BUILDS_ON.get(Kind(row.kind), ()))]
    # A server drops whatever the user addresses to somebody while the user's block is in force.
    recipients = [actor for actor in entry.actors.values() if actor.host == host] if entry else []
    addressed_uris = filter(None, (row.actor_uri, *(actor.uri for actor in recipients)))
    topics += [f"{Kind.UNDO_BLOCK} {row.sender_id} {uri}" for uri in addressed_uris]
    if entry and entry.is_restricted:
        topics.append(f"readers {row.sender_id} {host}")
    if entry and entry.tweet.parent_id and row.kind == Kind.CREATE:
        topics.append(f"restricted {entry.tweet.parent_id} {host}")
    return topics


def _list_marks(row: Delivery, entry: SharedEntry | None) -> list[str]:
    topics, host = [f"{row.kind} {_name_subject(row, entry)}"], uris.host_of_stored(row.inbox)
    if row.kind in (Kind.REJECT, Kind.BLOCK):
        topics.append(f"readers {row.sender_id} {host}")
    # The host cannot fetch a restricted post as the parent of a reply that it applies first.
    if entry and entry.is_restricted and row.kind == Kind.CREATE:
        topics.append(f"restricted {row.subject_id} {host}")
    return topics


def _name_subject(row: Delivery, entry: SharedEntry | None) -> str:
    """Names the person or the post that the activity is about, as its host knows them."""
    if row.kind in _PERSON_KINDS:
        return f"{row.sender_id} {row.actor_uri}"
    host = uris.host_of_stored(row.inbox)
    if row.kind in _REACTION_KINDS:
        return f"{row.sender_id} on {entry.tweet.id if entry else row.object_id} {host}"
    return f"{row.sender_id if row.kind == Kind.MOVE else row.subject_id} {host}"


def _name_activity(row: Delivery) -> str:
    return f"{row.kind} {row.subject_id} {row.version}"


def _hold(topics: Mapping[Delivery, Iterable[str]], until: datetime) -> None:
    """Writes with plain SQL, because each delivery to each inbox pays for this."""
    end = connections[alias("federation")].ops.adapt_datetimefield_value(until)
    rows = [(topic, row.id, _name_activity(row), end) for row in topics for topic in topics[row]]
    execute_with_values("federation", _HOLD_SQL, rows)

"""Keeps an activity at a distance from an earlier one that it undoes, repeats or builds on.

A 202 does not mean that the host has applied an activity. It may apply two in parallel, and so in
either order. Each accepted delivery therefore leaves a `Hold` on its *topics*. A later delivery
that needs one of these topics waits in the side lane, and meanwhile holds its own.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from django.db import connections
from django.db.models import Exists, F, OuterRef, Q
from django.utils import timezone

from common.database.transactions import alias, atomic, execute_with_values
from federation.models import REMOVAL_KINDS, Delivery, Hold, Kind, ReceivedActivity, Wait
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


class _RemovalTimes(NamedTuple):
    blocks: list[datetime]  # of short blocks that wait for a confirmation
    retries: list[datetime]  # of removals whose inbox has failed


def hold_back(heads: Sequence[Delivery], entries: Mapping[int, SharedEntry]) -> list[Delivery]:
    """Returns the deliveries that may go now, and sets the others aside. `entries` is by row."""
    needs = {
        row.id: _list_needs(row, entries.get(row.id)) for row in heads if row.num_waits < MAX_WAITS
    }
    ends = _find_ends(set().union(*needs.values()))
    posts = [row for row in heads if _is_for_followers(entries.get(row.id))]
    removals = _find_unsent_removals(posts) if posts else {}
    ready_rows = []
    for row in heads:
        times = [
            end
            for topic in needs.get(row.id, ())
            for hold, end in ends[topic]
            # A post that has waited for a removal may be older than the removal.
            if (hold.delivery_id < row.id or topic.startswith("readers "))
            and hold.activity != _name_activity(row)
        ]
        block_times, retry_times = removals.get(row.id, ((), ()))
        if retry_times:
            # This wait may take days. So it has no limit, and keeps no `Delete` waiting behind it.
            waiting.set_aside(row, _select_same_activity(row), Wait.REMOVAL, max(retry_times))
        # The holds come first, because the host may confirm a removal while they last.
        elif times := times or [*block_times]:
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


def _find_unsent_removals(posts: Collection[Delivery]) -> dict[int, _RemovalTimes]:
    """Returns, by delivery id, when the sender's removals of people on that host are sent next.

    Until they arrive, the host may still show a post to the removed follower.
    """
    confirmations = ReceivedActivity.objects.filter(
        actor__uri=OuterRef("actor_uri"), uri=OuterRef("follow_uri"), undone_at__isnull=False
    )
    # After several 500s, a removal returns to its lane behind the posts.
    has_returned = Q(waits_for="", num_errors__gt=0)
    removals = Delivery.objects.filter(
        Q(waits_for__in=(Wait.CONFIRMATION, Wait.PAUSE)) | has_returned,
        ~Exists(confirmations.exclude(uri="")),
        sender_id__in={row.sender_id for row in posts},
        kind__in=REMOVAL_KINDS,
    )
    times: dict[tuple[int, str], _RemovalTimes] = defaultdict(lambda: _RemovalTimes([], []))
    for removal in removals:
        host = uris.host_of_stored(removal.inbox)
        due_at = removal.waits_until or timezone.now() + _RECHECK_PAUSE
        if removal.waits_for == Wait.CONFIRMATION:
            times[removal.sender_id, host].blocks.append(due_at)
        elif uris.host_of(removal.actor_uri) == host:  # anybody can name a broken inbox elsewhere
            times[removal.sender_id, host].retries.append(due_at)
    return {row.id: times[row.sender_id, uris.host_of_stored(row.inbox)] for row in posts}


def _select_same_activity(row: Delivery) -> Q:
    return Q(kind=row.kind, subject_id=row.subject_id, version=row.version)


def _set_aside(head: Delivery, entry: SharedEntry | None, until: datetime) -> None:
    """The activity's deliveries to the host's other inboxes wait with it."""
    topics = [*_list_marks(head, entry), f"waiting {_name_subject(head, entry)}"]
    with atomic("federation"):
        waiting.set_aside(head, _select_same_activity(head), Wait.SPACING, until)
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
    if row.kind in REMOVAL_KINDS:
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

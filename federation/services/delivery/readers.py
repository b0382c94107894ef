"""Sends a restricted post to its readers' own inboxes, so that only today's followers get it.

Some servers ignore a `Reject` and a `Block`. They show a post in their shared inbox to everybody
who has ever asked to follow its author.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import timedelta
from itertools import batched

from django.db.models import Q
from django.utils import timezone

from common.database.transactions import atomic
from federation.models import Actor, Delivery, Exclusion, Follower, Refresh, Wait
from federation.protocol import uris
from federation.protocol.notes import SharedEntry
from federation.selectors import entries
from federation.services import refresh_queue
from federation.services.delivery import queueing, waiting

# A host with more readers of a post gets it at its shared inbox, unless that is unsafe.
MAX_PERSONAL_COPIES = 100
_INBOX_WAIT = timedelta(seconds=30)
# The other readers on a host wait for this many failed attempts to learn somebody's own inbox.
_MAX_AWAITED_FAILURES = 3


def split(heads: Sequence[Delivery], shared_entries: Mapping[int, SharedEntry]) -> list[Delivery]:
    """Replaces the restricted deliveries to shared inboxes by copies, and returns the others."""
    remaining_rows = []
    for row in heads:
        entry = shared_entries.get(row.id)
        is_candidate = entry and entry.is_restricted and not row.actor_uri
        if entry and is_candidate and (inboxes := _list_own_inboxes(entry, row.inbox)):
            if "" in inboxes.values() and _fetch_unknown_inboxes(inboxes):
                waiting.set_aside(row, Q(id=row.id), Wait.REMOVAL, timezone.now() + _INBOX_WAIT)
            else:
                _queue_copies(row, {uri: inbox for uri, inbox in inboxes.items() if inbox})
        else:
            remaining_rows.append(row)
    return remaining_rows


def drop_unread(entry: SharedEntry, rows: Collection[Delivery]) -> list[Delivery]:
    """Returns the deliveries of a restricted entry whose inbox still has a reader."""
    actors = Actor.objects.filter(uri__in=[row.actor_uri for row in rows if row.actor_uri])
    reader_uris = {actor.uri for actor in entries.find_readers(entry, actors)} if actors else set()
    shared_inboxes = {row.inbox for row in rows if not row.actor_uri}
    inboxes = entries.find_inboxes_with_readers(entry, shared_inboxes)
    return [
        row
        for row in rows
        if (row.actor_uri in reader_uris if row.actor_uri else row.inbox in inboxes)
    ]


def _list_own_inboxes(entry: SharedEntry, inbox: str) -> dict[str, str]:
    """Returns the readers' inboxes by their ids, or nothing if the shared one must serve them.

    An inbox is empty if it is unknown, and the shared one is unsafe.
    """
    inboxes = {
        actor.uri: actor.own_inbox for actor in entry.actors.values() if actor.inbox == inbox
    }
    if not entry.is_direct:
        follows = Follower.objects.filter(user_id=entry.sender_id, inbox=inbox, is_accepted=True)
        pairs = follows.values_list("actor__uri", "actor__own_inbox")
        inboxes |= dict(pairs[: MAX_PERSONAL_COPIES + 1])
        if len(inboxes) > MAX_PERSONAL_COPIES or "" in inboxes.values():
            if not _has_excluded_people(entry.sender_id, inbox):
                return {}
            inboxes |= dict(pairs)
    elif "" in inboxes.values():
        return {}
    return {} if inbox in inboxes.values() else inboxes


def _fetch_unknown_inboxes(inboxes: Mapping[str, str]) -> bool:
    """Has the readers without an inbox read again. Returns whether to wait for the result."""
    unknown_uris = [uri for uri, inbox in inboxes.items() if not inbox]
    is_retried = Q(num_failures__gt=0)
    if len(unknown_uris) < len(inboxes):
        is_retried &= Q(num_failures__lte=_MAX_AWAITED_FAILURES)
    is_awaited = False
    for batch in batched(unknown_uris, queueing.SLICE_SIZE):
        refreshes = Refresh.objects.filter(actor__uri__in=batch, subject=Refresh.Subject.PROFILE)
        for actor in Actor.objects.filter(uri__in=batch).exclude(id__in=refreshes.values("actor")):
            refresh_queue.queue_check(actor, Refresh.Subject.PROFILE)
        is_awaited |= refreshes.filter(is_retried | Q(due_at__lte=timezone.now())).exists()
    return is_awaited


def _has_excluded_people(user_id: int, inbox: str) -> bool:
    """Returns whether the inbox's server may count somebody as a follower who is none."""
    return (
        Exclusion.objects.filter(user_id=user_id, host=uris.host_of_stored(inbox)).exists()
        or Follower.objects.filter(user_id=user_id, inbox=inbox, is_accepted=False).exists()
    )


def _queue_copies(row: Delivery, inboxes: Mapping[str, str]) -> None:
    names = ("kind", "sender_id", "subject_id", "version", "expires_at")
    columns = {name: getattr(row, name) for name in names}
    copies = (Delivery(inbox=inbox, actor_uri=uri, **columns) for uri, inbox in inboxes.items())
    with atomic("federation"):
        row.delete()
        for batch in batched(copies, queueing.SLICE_SIZE):
            queueing.queue(batch, even_if_dead=True)

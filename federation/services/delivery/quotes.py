"""Asks remote authors for their consent to quotes, and announces the decisions of members."""

from collections.abc import Collection, Iterable, Mapping
from datetime import timedelta

from django.db.models import Q
from django.utils import timezone

from common.database.transactions import atomic
from federation.models import Actor, Delivery, Kind, SharedTweet, Stamp, Wait
from federation.protocol import notes, quotes, uris
from federation.protocol.notes import SharedEntry
from federation.selectors import entries
from federation.services.delivery import queueing, waiting
from federation.services.delivery.queueing import Broadcast
from grpc_services.clients import tweets
from grpc_services.clients.tweets import Tweet
from hydration.shapes import Json
from messaging.events import QuoteDetached

KINDS = (Kind.QUOTE_REQUEST, Kind.QUOTE_VERDICT, Kind.DELETE_STAMP)
# A server that is still storing a quote ignores the request for it, and never responds.
REPEAT_PAUSE = timedelta(minutes=1)
MAX_REPEATS = 3


def request_consent(shared_entries: Iterable[SharedEntry]) -> None:
    for entry in shared_entries:
        if entry.quote and (author := entry.actors.get(entry.tweet.quote_user_id or 0)):
            queueing.queue_for_actor(
                author, Kind.QUOTE_REQUEST, sender_id=entry.sender_id, subject_id=entry.tweet.id
            )


def repeat_requests(accepted: Iterable[Delivery]) -> None:
    """Queues each request again, for the case that no response comes. `version` counts them."""
    for row in accepted:
        if row.kind == Kind.QUOTE_REQUEST and row.version < MAX_REPEATS:
            activity = {"kind": row.kind, "subject_id": row.subject_id, "version": row.version + 1}
            repeat = Delivery(
                inbox=row.inbox, sender_id=row.sender_id, actor_uri=row.actor_uri, **activity
            )
            with atomic("federation"):
                waiting.lock(uris.host_of_stored(row.inbox))
                if queueing.queue([repeat]):
                    until = timezone.now() + REPEAT_PAUSE
                    waiting.set_aside(repeat, Q(**activity), Wait.CONSENT, until)


def is_needless_repeat(row: Delivery) -> bool:
    """Returns whether the author has responded to the request, or its quote is gone."""
    if row.kind != Kind.QUOTE_REQUEST or not row.version:
        return False
    entry = entries.find_entry(row.subject_id)
    return not (entry and entry.quote) or bool(entry.quote.stamp_uri)


def revoke_stamps(batch: Collection[QuoteDetached]) -> None:
    """Sends the `Delete` of each stamp of ours that another server may know.

    A quoter's own edit causes none, or any stranger could make the site write to all holders.
    """
    forget_stamps([event.id for event in batch])
    ids = {id for event in batch for id in (event.id, event.quote_of)}
    rows = SharedTweet.objects.filter(id__in=ids, is_restricted=False)
    shared_ids = set(rows.values_list("id", flat=True))
    quoters = Actor.objects.in_bulk({event.user_id for event in batch})
    for event in batch:
        quoter = quoters.get(event.user_id)
        is_known = event.quote_of in shared_ids and (quoter or event.id in shared_ids)
        if is_known and not event.by_quoter:
            deletion = Broadcast(
                Kind.DELETE_STAMP,
                event.quote_user_id,
                event.id,
                object_id=event.quote_of,
                is_for_holders=True,
            )
            queueing.queue_broadcasts({deletion: [quoter.inbox] if quoter else []})


def forget_stamps(quote_ids: Collection[int]) -> None:
    if quote_ids:
        Stamp.objects.filter(id__in=quote_ids).delete()


def get_requested(deliveries: Iterable[Delivery]) -> dict[int, Tweet]:
    """Returns the remote posts whose requests these deliveries respond to."""
    ids = {row.subject_id for row in deliveries if row.kind == Kind.QUOTE_VERDICT} - {0}
    return {tweet.id: tweet for tweet in tweets.get_tweets(ids)} if ids else {}


def serialize(
    row: Delivery, entry: SharedEntry | None, requested: Mapping[int, Tweet]
) -> Json | None:
    if row.kind == Kind.DELETE_STAMP:
        return quotes.serialize_revocation(row)
    if row.kind == Kind.QUOTE_VERDICT:
        return quotes.serialize_response(row, requested.get(row.subject_id))
    if entry is None or entry.quote is None:
        return None
    return quotes.serialize_request(row, notes.serialize_note(entry))

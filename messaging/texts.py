"""Erases the words of deleted tweets from the events that the outbox keeps."""

from collections.abc import Iterable
from contextlib import suppress

import orjson

from messaging.codec import Poison, decode
from messaging.events import TweetCreated, TweetDeleted
from messaging.models import BODY_START, BODY_START_LENGTH, OutboxEvent


def erase_deleted(using: str, messages: Iterable[tuple[str, bytes]]) -> None:
    """Blanks the `tweet.created` events of the tweets that these published messages delete.

    A message is a routing key and a body. Without a `tweet.deleted`, there is no query.
    """
    starts = set()
    for routing_key, body in messages:
        if routing_key == TweetDeleted.routing_key:
            with suppress(Poison):
                if isinstance(deletion := decode(routing_key, bytes(body)), TweetDeleted):
                    starts.add(f'{{"id":"{deletion.id}",')
    if not starts:
        return
    rows = OutboxEvent.objects.using(using)
    candidates = rows.alias(start=BODY_START).filter(
        routing_key=TweetCreated.routing_key,
        start__in={start[:BODY_START_LENGTH] for start in starts},
    )
    events = [event for event in candidates if event.body.partition(",")[0] + "," in starts]
    for event in events:
        fields = orjson.loads(event.body) | {"content": ""}
        fields.pop("other_texts", None)
        event.body = orjson.dumps(fields).decode()
    rows.bulk_update(events, ["body"])

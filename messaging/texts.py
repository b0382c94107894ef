"""Erases the words of deleted tweets and accounts from the events that the outbox keeps.

The rows stay readable, because a restore publishes the recent ones again.
"""

from collections.abc import Collection, Iterable

import orjson

from messaging.codec import decode_readable
from messaging.events import (
    Event,
    LinkPreviewed,
    StaffActed,
    TweetCreated,
    TweetDeleted,
    UserDeleted,
    UserRegistered,
    UserUpdated,
)
from messaging.models import BODY_START, BODY_START_LENGTH, OutboxEvent

_BLANKS: dict[str, object] = {
    **dict.fromkeys(("content", "preview", "display_name"), ""),
    **dict.fromkeys(("other_texts", "texts"), ()),
}


def erase_deleted(using: str, messages: Iterable[tuple[str, bytes]]) -> None:
    """Blanks the texts of the tweets and the names of the users that these messages delete.

    A message is a routing key and a body. Without a deletion, there is no query.
    """
    tweet_ids, user_ids = set(), set()
    keys = TweetDeleted.routing_key, UserDeleted.routing_key
    # The embedded broker passes an event once for each of its queues.
    for event in decode_readable({(key, bytes(body)) for key, body in messages if key in keys}):
        match event:
            case TweetDeleted(id=id):
                tweet_ids.add(id)
            case UserDeleted(id=id):
                user_ids.add(id)
    _blank(using, _find(using, TweetCreated, "id", tweet_ids))
    for event_type in (UserRegistered, UserUpdated):
        _blank(using, _find(using, event_type, "id", user_ids))


def erase_previews(using: str, tweet_ids: Collection[int]) -> None:
    _blank(using, _find(using, LinkPreviewed, "tweet_id", tweet_ids))


def erase_removed_tweets(using: str, user_ids: Collection[int]) -> None:
    """Blanks the texts of these users' tweets that staff have removed. Such events are few."""
    rows = [
        row
        for row in OutboxEvent.objects.using(using).filter(routing_key=StaffActed.routing_key)
        for event in decode_readable([(row.routing_key, row.body)])
        if isinstance(event, StaffActed) and event.user_id in user_ids
    ]
    _blank(using, rows)


def _find(
    using: str, event_type: type[Event], first_field: str, ids: Collection[int]
) -> list[OutboxEvent]:
    starts = {f'{{"{first_field}":"{id}",' for id in ids}
    if not starts:
        return []
    rows = OutboxEvent.objects.using(using).alias(start=BODY_START)
    candidates = rows.filter(
        routing_key=event_type.routing_key,
        start__in={start[:BODY_START_LENGTH] for start in starts},
    )
    return [event for event in candidates if event.body.partition(",")[0] + "," in starts]


def _blank(using: str, events: Collection[OutboxEvent]) -> None:
    for event in events:
        try:
            fields = orjson.loads(event.body)
        except ValueError:  # the words cannot be told from the rest, and `audit` reports the event
            event.body = "{}"
            continue
        blanks = {name: _BLANKS[name] for name in fields.keys() & _BLANKS.keys()}
        event.body = orjson.dumps(fields | blanks).decode()
    OutboxEvent.objects.using(using).bulk_update(events, ["body"])

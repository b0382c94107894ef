"""How events change `num_tweets` and `last_tweeted_on` in accounts. Direct messages do not
count.
"""

from collections.abc import Iterable

from grpc_services.clients.accounts import TweetIncrement
from grpc_services.clients.tweets import MENTIONED
from messaging.events import TweetCreated, TweetDeleted, TweetImported

CountedEvent = TweetCreated | TweetDeleted | TweetImported


def increments_of(events: Iterable[CountedEvent]) -> list[TweetIncrement]:
    """Builds an increment for each event. Its idempotency key comes from the event, so a repeated
    event counts once, in any order and batch.

    An event that changes nothing gets no increment, because `IncrementTweets` treats 0 as 1.
    """
    return [
        TweetIncrement(
            user_id=event.user_id,
            delta=delta,
            idempotency_key=_key(event),
            tweeted_on=event.created_at.date() if isinstance(event, TweetCreated) else None,
        )
        for event in events
        if (delta := _delta(event))
    ]


def _delta(event: CountedEvent) -> int:
    if isinstance(event, TweetImported):
        return max(len(event.ids) - event.num_messages, 0)
    if event.visibility == MENTIONED:
        return 0
    return +1 if isinstance(event, TweetCreated) else -1


def _key(event: CountedEvent) -> str:
    return f"{event.routing_key}:{event.ids[0] if isinstance(event, TweetImported) else event.id}"

"""Converts events to updates of `num_tweets` and `last_tweeted_on` in the accounts service.

`grpc_services.domain.audiences` says which tweets count. Direct messages and group posts do not.
"""

from collections.abc import Iterable

from grpc_services.clients.tweet_counts import TweetIncrement
from grpc_services.domain.audiences import facts_of
from messaging.events import TweetCreated, TweetDeleted, TweetImported

CountedEvent = TweetCreated | TweetDeleted | TweetImported


def increments_of(events: Iterable[CountedEvent]) -> list[TweetIncrement]:
    """Builds an increment for each event that changes a user's number of tweets.

    The idempotency key is derived from the event, so a redelivered event is applied only once.
    Events with a delta of 0 must be skipped, because `IncrementTweets` treats 0 as 1.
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
    if not facts_of(event.visibility).is_counted:
        return 0
    return +1 if isinstance(event, TweetCreated) else -1


def _key(event: CountedEvent) -> str:
    return f"{event.routing_key}:{event.ids[0] if isinstance(event, TweetImported) else event.id}"

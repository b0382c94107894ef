"""Writes of the counters of a tweet's likes, replies and reposts."""

from collections.abc import Collection, Sequence

from django.db.models import F
from django.db.models.functions import Greatest

from common.database.transactions import atomic
from common.drift import Drift
from common.errors import no_such
from common.postgresql.statements import Increment, Row
from hydration.invalidate import Change, drop_after_commit
from messaging.events import Event, TweetCreated
from messaging.outbox import write_and_publish
from tweets import selectors
from tweets.models import Tweet
from tweets.selectors import Counter


def decrement_counter(
    tweet_ids: Collection[int], counter: Counter, number: int = 1, *, viewer: int | None = None
) -> None:
    """Subtracts from the counters, but not below zero, since a counter may have drifted.

    `viewer` is the user whose likes or reposts of the tweets were deleted.
    """
    drop_after_commit("tweets", Change(entries=tweet_ids, viewer=viewer))
    tweets = Tweet.objects.filter(id__in=tweet_ids)
    tweets.update(**{counter: Greatest(F(counter) - number, 0)})


def write_and_count(
    *rows: Row, event: Event, tweet_id: int, counter: Counter, viewer: int | None = None
) -> int:
    """Writes the rows and the event and increments the tweet's counter, in one statement.

    Returns the counter's new value. The tweet's row is locked only for that statement, so
    concurrent likes barely wait. `viewer` is the user who likes or reposts the tweet. Raises
    `NotFound` if the tweet is deleted.
    """
    increment = Increment(model=Tweet, id=tweet_id, counter=counter)
    count = _write(rows, event=event, increment=increment, viewer=viewer)
    if count is None:
        raise no_such("tweet")
    return count


def count_quote(tweet_id: int) -> None:
    """Increments `num_quotes` of a tweet, which the caller has locked."""
    drop_after_commit("tweets", Change(entries=[tweet_id]))
    Tweet.objects.filter(id=tweet_id).update(num_quotes=F("num_quotes") + 1)


def write_reply(*rows: Row, event: TweetCreated, parent_id: int) -> bool:
    """Writes a reply as `write_and_count` does, and returns whether it was written.

    It is not written if the parent is deleted or already has a reply with a greater id. Replies
    therefore commit in the order of their ids, so a client that pages through them, oldest first,
    cannot miss a reply that commits late.
    """
    increment = Increment(
        model=Tweet, id=parent_id, counter="num_replies", raised=("last_reply_id", event.id)
    )
    return _write(rows, event=event, increment=increment) is not None


def _write(
    rows: Sequence[Row], *, event: Event, increment: Increment, viewer: int | None = None
) -> int | None:
    count = write_and_publish(*rows, event=event, service="tweets", counted=increment)
    if count is not None:
        drop_after_commit("tweets", Change(entries=[increment.id], viewer=viewer))
    return count


def repair_counters(*, tweet_ids: Collection[int]) -> list[Drift]:
    """Sets the tweets' counters to the numbers of rows. Returns the drift that it repaired."""
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids)  # blocks likes, reposts and replies
        drift = selectors.counter_drift(list(tweets.values()))
        for mismatch in drift:
            Tweet.objects.filter(id=mismatch.id).update(**{mismatch.counter: mismatch.counted})
        drop_after_commit("tweets", Change(entries=[mismatch.id for mismatch in drift]))
    return drift

"""A worker that records likes, and messages for it."""

from collections.abc import Sequence
from datetime import UTC, datetime

from common.errors import Unavailable
from messaging.broker import Message
from messaging.codec import encode
from messaging.events import TweetLiked
from messaging.worker import Worker

JUNK = Message(message_id="junk", routing_key="tweet.liked", body=b"junk", timestamp=0)


class Recorder:
    """A worker with a queue of its own, and the ids that it handled."""

    def __init__(self) -> None:
        self.handled: list[int] = []
        self.outage = False
        self.worker = Worker(queue="test_likes", handlers={"tweet.liked": self._handle})

    def _handle(self, events: Sequence[TweetLiked]) -> None:
        if self.outage:
            raise Unavailable("a dependency is down")
        self.handled.extend(event.tweet_id for event in events)


def message(tweet_id: int) -> Message:
    event = TweetLiked(
        tweet_id=tweet_id, user_id=2, author_id=3, at=datetime(2026, 11, 23, tzinfo=UTC)
    )
    return Message(
        message_id=f"m{tweet_id}",
        routing_key="tweet.liked",
        body=encode(event).encode(),
        timestamp=1_700_000_000,
    )

"""A worker that records likes, messages for it, and a thread that consumes them."""

import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime

from common.errors import Unavailable
from messaging.broker import Message, broker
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


@contextmanager
def consuming(worker: Worker) -> Iterator[None]:
    """Runs a consumer in a thread during the block, and fails if it does not stop afterwards."""
    stop = threading.Event()
    thread = threading.Thread(target=broker().consume, args=(worker, stop))
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join(10)
    assert not thread.is_alive()

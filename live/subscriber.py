"""One client of live updates, over WebSocket or SSE. Only the event loop may modify it."""

import asyncio
import secrets
import time
from collections import deque
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

import orjson

from common.http.authentication import Session
from common.live.gateway_protocols import Client
from common.live.log import EVERYTHING
from common.observability.metrics import LIVE_ENDED
from live.positions import START, EventId

# At most this many events wait for a client. A slower client is disconnected, and can resume.
MAX_WAITING = 500
# At most this many missed events are replayed, which leaves room in the queue for new events. A
# client that has missed more gets a reset.
MAX_MISSED = MAX_WAITING // 2


@dataclass(frozen=True)
class Event:
    """An event that is ready to be sent. Clients that get identical events share one instance."""

    name: str
    data: bytes = b"{}"  # JSON
    topics: tuple[str, ...] = ()  # the client's subscriptions that match it
    id: EventId | None = None  # if None, the client's previous event id is repeated
    frames: Sequence[str] = ()  # replaces `text` in a gateway's protocol

    @cached_property
    def text(self) -> str:
        head = orjson.dumps({"id": str(self.id), "event": self.name, "to": self.topics})
        return f'{head[:-1].decode()},"data":{self.data.decode()}}}'


class ConnectionEnded(Exception):
    """The server ends the connection. `code` is the WebSocket close code."""

    def __init__(self, code: int, reason: str) -> None:
        super().__init__(reason)
        self.code = code
        self.reason = reason


TOO_SLOW = ConnectionEnded(4408, "the client reads too slowly; connect again and resume")


class Subscriber:
    def __init__(
        self,
        session: Session,
        topics: Collection[str],
        watched_ids: Collection[int] = (),
        *,
        client: Client | None = None,
    ) -> None:
        self.id = secrets.token_hex(8)
        self.session = session
        self.client = client  # set only if the client uses a gateway's protocol
        self.viewer_id = session.viewer.id
        self.is_brief = False  # the client only counts new tweets, and knows the earlier counts
        self.has_left = False
        self.subscriptions: Collection[str] = ()  # the topics that the client has asked for
        self.watched_tweet_ids: Collection[int] = ()  # the tweets that the client shows
        # The watched tweets whose current counts have not been sent.
        self.stale_count_ids: set[int] = set()
        # The hub delivers the log's records with these topics. They follow from the subscriptions
        # and the watched tweets.
        self.routing_topics: Collection[str] = ()
        self.set_subscriptions(topics, watched_ids)
        self.last_id = EventId("", START)  # the id of the last event that was sent
        self._queue: deque[Event] = deque()
        self._held_events: list[Event] | None = []  # buffers events while `join` replays
        self._arrived = asyncio.Event()
        self._end: ConnectionEnded | None = None
        self.last_queued_at = time.monotonic()  # the hub pings a client that has been idle

    def set_subscriptions(self, topics: Collection[str], watched_ids: Collection[int]) -> None:
        """Replaces the topics and watched tweets. Remove the subscriber from the hub first."""
        new_ids = set(watched_ids).difference(self.watched_tweet_ids)
        self.stale_count_ids = new_ids | self.stale_count_ids.intersection(watched_ids)
        self.subscriptions = frozenset(topics)
        self.watched_tweet_ids = frozenset(watched_ids)
        self.subscribed_at = time.monotonic()
        self.routing_topics = {EVERYTHING, *topics, *(f"watch:{id}" for id in watched_ids)}

    @property
    def is_held(self) -> bool:
        return self._held_events is not None

    @property
    def has_ended(self) -> bool:
        return self._end is not None

    @property
    def has_waiting(self) -> bool:
        return bool(self._queue)

    async def next(self) -> Event:
        """Waits for the next event. Raises `ConnectionEnded`."""
        while not self._queue:
            if self._end:
                raise self._end
            self._arrived.clear()
            await self._arrived.wait()
        event = self._queue.popleft()
        if event.id is None or (event.id != self.last_id and self._was_sent(event.id)):
            return replace(event, id=self.last_id)
        self.last_id = event.id
        return event

    def put(self, event: Event) -> None:
        """Queues an event of the log, unless another process has sent it to the client."""
        if self._held_events is not None:
            self._held_events.append(event)
            self._end_if_full(len(self._held_events))
        elif event.id is None or not self._was_sent(event.id):
            self.put_now(event)

    def put_now(self, event: Event) -> None:
        if self._end:
            return
        self._queue.append(event)
        self.last_queued_at = time.monotonic()
        self._arrived.set()
        self._end_if_full(len(self._queue))

    def release(self, *first_events: Event) -> None:
        """Stops buffering. Queues `first_events`, followed by the buffered events."""
        held_events, self._held_events = self._held_events or [], None
        for event in first_events:
            self.put_now(event)
        for event in held_events:
            self.put(event)

    def _was_sent(self, id: EventId) -> bool:
        return id.epoch == self.last_id.epoch and id <= self.last_id

    def end(self, code: int, reason: str) -> None:
        """Ends the connection after the event that is being sent."""
        if self._end is None:
            self._end = ConnectionEnded(code, reason)
            LIVE_ENDED.labels(str(code)).inc()
        self._queue.clear()
        self._held_events = None
        self._arrived.set()

    def _end_if_full(self, count: int) -> None:
        if count > MAX_WAITING:
            self.end(TOO_SLOW.code, TOO_SLOW.reason)

"""One client of live updates, by whichever transport. It belongs to the event loop."""

import asyncio
import secrets
import time
from collections import deque
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

import orjson

from common.http.authentication import Session
from common.live.dialects import Client
from common.live.log import EVERYTHING
from common.observability.metrics import LIVE_ENDED
from live.positions import START, EventId

# Events that wait for a client. One that reads more slowly is disconnected, and can resume.
MAX_WAITING = 500
# Events that a client gets when it resumes. More lead to a reset, so that new ones find room.
MAX_MISSED = MAX_WAITING // 2


@dataclass(frozen=True)
class Event:
    """An event as some clients get it."""

    name: str
    data: bytes = b"{}"  # JSON
    topics: tuple[str, ...] = ()  # the client's subscriptions that bring it
    id: EventId | None = None  # None is that of the event before it, for an event of one client
    frames: Sequence[str] = ()  # for a client of a dialect, in place of `text`

    @cached_property
    def text(self) -> str:
        head = orjson.dumps({"id": str(self.id), "event": self.name, "to": self.topics})
        return f'{head[:-1].decode()},"data":{self.data.decode()}}}'


class Ended(Exception):
    """The server ends the connection. `code` is that of the WebSocket protocol."""

    def __init__(self, code: int, reason: str) -> None:
        super().__init__(reason)
        self.code = code
        self.reason = reason


TOO_SLOW = Ended(4408, "the client reads too slowly; connect again and resume")


class Subscriber:
    def __init__(
        self,
        session: Session,
        topics: Collection[str],
        watched: Collection[int] = (),
        *,
        client: Client | None = None,
    ) -> None:
        self.id = secrets.token_hex(8)
        self.session = session
        self.client = client  # only of a dialect
        self.viewer_id = session.viewer.id
        self.topics: Collection[str] = ()  # its subscriptions
        self.watched: Collection[int] = ()  # the tweets that it shows
        self.uncounted: set[int] = set()  # watched ones whose counts it lacks
        self.interests: Collection[str] = ()  # the topics of records that concern it
        self.follow(topics, watched)
        self.last_id = EventId("", START)  # of the last event that was sent
        self._waiting: deque[Event] = deque()
        self._held: list[Event] | None = []  # while events that come first are prepared
        self._arrived = asyncio.Event()
        self._end: Ended | None = None
        self.put_at = time.monotonic()

    def follow(self, topics: Collection[str], watched: Collection[int]) -> None:
        """Replaces what the client subscribes to and shows. The hub must not know it meanwhile."""
        new = set(watched).difference(self.watched)
        self.uncounted = new | self.uncounted.intersection(watched)
        self.topics, self.watched = frozenset(topics), frozenset(watched)
        self.followed_at = time.monotonic()
        self.interests = {EVERYTHING, *topics, *(f"watch:{id}" for id in watched)}

    @property
    def is_held(self) -> bool:
        return self._held is not None

    @property
    def has_ended(self) -> bool:
        return self._end is not None

    async def next(self) -> Event:
        """Waits for the next event. Raises `Ended`."""
        while not self._waiting:
            if self._end:
                raise self._end
            self._arrived.clear()
            await self._arrived.wait()
        event = self._waiting.popleft()
        if event.id is None or self._has(event.id):
            return replace(event, id=self.last_id)
        self.last_id = event.id
        return event

    def put(self, event: Event) -> None:
        """Puts an event of the log, unless another process has sent it to the client."""
        if self._held is not None:
            self._held.append(event)
            self._limit(len(self._held))
        elif event.id is None or not self._has(event.id):
            self.put_now(event)

    def put_now(self, event: Event) -> None:
        if self._end:
            return
        self._waiting.append(event)
        self.put_at = time.monotonic()
        self._arrived.set()
        self._limit(len(self._waiting))

    def release(self, *first: Event) -> None:
        """Puts these events, then those that were held."""
        held, self._held = self._held or [], None
        for event in first:
            self.put_now(event)
        for event in held:
            self.put(event)

    def _has(self, id: EventId) -> bool:
        return id.epoch == self.last_id.epoch and id <= self.last_id

    def end(self, code: int, reason: str) -> None:
        """Ends the connection after the event that is being sent."""
        if self._end is None:
            self._end = Ended(code, reason)
            LIVE_ENDED.labels(str(code)).inc()
        self._waiting.clear()
        self._held = None
        self._arrived.set()

    def _limit(self, count: int) -> None:
        if count > MAX_WAITING:
            self.end(TOO_SLOW.code, TOO_SLOW.reason)

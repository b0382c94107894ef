"""Delivers the log's records to the clients of this process.

A thread follows the log; the event loop owns everything else. Each record passes through three
steps: match it with subscribers, read what it shows as each viewer may see it, put the events into
the subscribers' queues.

No event is lost or repeated when a client joins: it gets the records that were matched before from
the window, and those that are matched later as they come.
"""

import asyncio
import logging
import threading
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Sequence
from concurrent.futures import CancelledError, ThreadPoolExecutor
from dataclasses import replace
from typing import Any, TypeVar
from weakref import WeakKeyDictionary

from django.db import close_old_connections

from common import lifecycle
from common.backoff import waits
from common.errors import OUTAGES, Unavailable
from common.live import presence
from common.live.counting import read_changed
from common.live.log import (
    EDITED,
    RESET,
    TICK,
    TICK_SECONDS,
    Record,
    append,
    outages_reset_clients,
)
from common.observability.metrics import LIVE_CONNECTIONS, LIVE_LAG
from live import reader
from live.positions import START, EventId, Position
from live.presentation import Matched, merge_edits, present, present_counts
from live.reader import Batch
from live.subscriber import MAX_MISSED, Event, Subscriber
from live.window import Logged, Window

T = TypeVar("T")

PING_SECONDS = 15
_THREADS = 4
# A client that resumes gets the edits of so long before its last event again: it may lack some that
# were held back.
_EDITS_REPEATED_MS = 3000

log = logging.getLogger(__name__)


class Hub:
    def __init__(self) -> None:
        self._window = Window()
        self._epoch = ""
        self._delivered = EventId("", START)  # all subscribers have the events up to this one
        self._counted_at = 0  # up to when counts were read
        self._edited: set[int] = set()  # tweets whose edits were sent in this second
        self._held_edits: list[Matched] = []  # later ones of the same tweets
        self._subscribers: set[Subscriber] = set()
        self._by_topic: defaultdict[str, set[Subscriber]] = defaultdict(set)
        self._by_user: defaultdict[int, set[Subscriber]] = defaultdict(set)
        self._pool = ThreadPoolExecutor(_THREADS, thread_name_prefix="live")
        self._is_ready = asyncio.Event()  # the window has all records that are kept
        self._stop = threading.Event()
        self._tasks: list[asyncio.Task[None]] = []

    def start(self) -> None:
        loop = asyncio.get_running_loop()
        threading.Thread(target=self._follow, args=(loop,), name="live log", daemon=True).start()
        every_second = (self._ping, self._end, self._count, self._send_edits)
        steps = dict.fromkeys(every_second, 1) | {self._extend: TICK_SECONDS}
        self._tasks = [asyncio.create_task(self._repeat(*step)) for step in steps.items()]

    def stop(self) -> None:
        self._stop.set()
        for task in self._tasks:
            task.cancel()
        self._pool.shutdown(wait=False)

    # Clients

    async def join(self, subscriber: Subscriber, after: EventId | None) -> None:
        """Starts the subscriber's events: after this one, or from now on.

        The first event says so; it is `reset` if the client must load its pages again.
        """
        await self._is_ready.wait()
        position = EventId(self._epoch, self._window.position)
        self._add(subscriber)
        if after is None:
            subscriber.release(_of_all_topics("subscribed", subscriber, position))
            return
        missed = self._find_missed(subscriber, after)
        if missed is None:
            subscriber.release(_of_all_topics(RESET, subscriber, position))
            return
        subscriber.last_id = after
        events = [event for _, event in await self._present(missed)]
        subscriber.release(*events, _of_all_topics("subscribed", subscriber, position))

    def leave(self, subscriber: Subscriber) -> None:
        """Idempotent. The subscriber need not have joined."""
        self._remove(subscriber)
        self._pool.submit(_disconnect, subscriber)

    def subscribe(
        self, subscriber: Subscriber, topics: Collection[str], watched: Collection[int]
    ) -> None:
        """The client gets the events of new topics after the answer."""
        is_new = topics != subscriber.topics
        has_joined = subscriber in self._subscribers  # and has not left
        self._remove(subscriber)
        subscriber.follow(topics, watched)
        if has_joined:
            self._add(subscriber)
        if is_new:
            subscriber.put(_of_all_topics("subscribed", subscriber))

    def reset(self, subscriber: Subscriber) -> None:
        """Makes the client load its pages again."""
        subscriber.put(_of_all_topics(RESET, subscriber))

    def _add(self, subscriber: Subscriber) -> None:
        self._subscribers.add(subscriber)
        LIVE_CONNECTIONS.set(len(self._subscribers))
        for topic in subscriber.interests:
            self._by_topic[topic].add(subscriber)
        self._by_user[subscriber.viewer_id].add(subscriber)

    def _remove(self, subscriber: Subscriber) -> None:
        if subscriber not in self._subscribers:
            return
        self._subscribers.discard(subscriber)
        LIVE_CONNECTIONS.set(len(self._subscribers))
        for topic in subscriber.interests:
            _discard(self._by_topic, topic, subscriber)
        _discard(self._by_user, subscriber.viewer_id, subscriber)

    def _find_missed(self, subscriber: Subscriber, after: EventId) -> Sequence[Matched] | None:
        """The records since this event, or None if they can't be replayed."""
        if after.epoch != self._epoch or not self._window.can_replay(after.position):
            return None
        since = Position(after.position.ms - _EDITS_REPEATED_MS, 0)
        missed = [
            Matched(
                EventId(self._epoch, max(position, after.position)), record, {subscriber: topics}
            )
            for position, record in self._window.between(since, self._window.position)
            if (position > after.position or record.event == EDITED)
            and (topics := _topics_of(record, subscriber))
            and record.concerns(subscriber.viewer_id)
        ]
        missed = merge_edits(missed)
        return missed if len(missed) <= MAX_MISSED else None

    # The log

    def _follow(self, loop: asyncio.AbstractEventLoop) -> None:
        """Runs in a thread."""
        for batch in reader.follow(self._stop):
            if self._stop.is_set():
                return
            try:
                asyncio.run_coroutine_threadsafe(self._take(batch), loop).result()
            except (RuntimeError, CancelledError):  # the loop has ended
                return

    async def _take(self, batch: Batch) -> None:
        if batch.epoch != self._epoch or batch.has_gap:
            self._begin(batch.epoch)
        added = self._window.add(batch.records, floor=batch.floor)
        matched = self._match(added) if self._is_ready.is_set() else []
        matched = self._hold_edits(matched)
        if matched:
            for subscriber, event in await self._present(matched):
                subscriber.put(event)
            for id, *_ in matched:
                LIVE_LAG.observe(max(time.time() - id.position.ms / 1000, 0.0))
        self._delivered = EventId(self._epoch, self._window.position)
        if batch.is_last:
            self._is_ready.set()

    def _begin(self, epoch: str) -> None:
        """Begins an epoch. Records may be lost, so all clients load their pages again."""
        self._epoch = epoch
        self._window.clear()
        self._delivered = EventId(epoch, self._window.position)
        for subscriber in self._subscribers:
            if subscriber.is_held:  # send the reset after the events that `join` replays
                self.reset(subscriber)
            else:
                subscriber.put_now(_of_all_topics(RESET, subscriber, self._delivered))

    def _match(self, logged: Sequence[Logged]) -> list[Matched]:
        matched = []
        for position, record in logged:
            found = {
                subscriber: topics
                for subscriber in self._candidates(record)
                if (topics := _topics_of(record, subscriber))
            }
            if found:
                matched.append(Matched(EventId(self._epoch, position), record, found))
        return matched

    def _hold_edits(self, matched: Sequence[Matched]) -> list[Matched]:
        """Leaves out edits of tweets whose last one was sent in this second."""
        sent = []
        for one in matched:
            if one.record.event == EDITED and one.record.subject_id in self._edited:
                self._held_edits.append(one)
            else:
                sent.append(one)
        self._edited.update(one.record.subject_id for one in sent if one.record.event == EDITED)
        return merge_edits(sent)

    def _candidates(self, record: Record) -> Collection[Subscriber]:
        if record.user_ids is None:
            return {one for topic in record.topics for one in self._by_topic.get(topic, ())}
        return [one for id in record.user_ids for one in self._by_user.get(id, ())]

    async def _present(self, matched: Sequence[Matched]) -> list[tuple[Subscriber, Event]]:
        """Waits while a service that it needs is down."""
        for pause in waits(most=2.0):
            try:
                return await self.run(present, matched)
            except (Unavailable, *OUTAGES) as error:
                log.warning("live updates wait for a service, retrying in %.1f s: %s", pause, error)
                await asyncio.sleep(pause)
            except Exception:
                log.exception("events could not be read; their clients load their pages again")
                for subscriber in {one for each in matched for one in each.subscribers}:
                    self.reset(subscriber)
                break
        return []

    async def run(self, function: Callable[..., T], *args: Any) -> T:
        return await asyncio.get_running_loop().run_in_executor(self._pool, _call, function, *args)

    # Repeated

    async def _repeat(self, step: Callable[[], Awaitable[None]], seconds: int) -> None:
        """Each step has its own task, so that one that fails or hangs delays no other."""
        while True:
            try:
                await step()
            except (Unavailable, *OUTAGES) as error:
                log.warning("live updates wait for a service: %s", error)
            except Exception:
                log.exception("live updates go on after an error")
            await asyncio.sleep(seconds)

    async def _count(self) -> None:
        """Sends the counts of watched tweets that changed."""
        if any(subscriber.watched for subscriber in self._subscribers):
            changed, self._counted_at = await self.run(read_changed, self._counted_at)
            for id in changed:
                for subscriber in self._by_topic.get(f"watch:{id}", ()):
                    subscriber.uncounted.add(id)
        watching: defaultdict[int, set[Subscriber]] = defaultdict(set)
        for subscriber in self._subscribers:
            for id in () if subscriber.is_held else subscriber.uncounted:
                watching[id].add(subscriber)
        for subscriber, data in await self.run(present_counts, watching):
            subscriber.put_now(
                Event("counts", data, id=None if subscriber.is_held else self._delivered)
            )
        for id, found in watching.items():
            for subscriber in found:
                subscriber.uncounted.discard(id)

    async def _send_edits(self) -> None:
        """Sends what became of the tweets whose edits were held back: one event for each."""
        held, self._held_edits = self._held_edits, []
        self._edited = {one.record.subject_id for one in held}
        for subscriber, event in await self._present(merge_edits(held)) if held else ():
            subscriber.put(replace(event, id=None))

    async def _ping(self) -> None:
        now = time.monotonic()
        for subscriber in self._subscribers:
            if now - subscriber.put_at >= PING_SECONDS and not subscriber.is_held:
                subscriber.put_now(Event("ping", id=self._delivered))

    async def _end(self) -> None:
        """Ends the connections of ended sessions, and all when the server stops."""
        if lifecycle.is_stopping():
            for subscriber in self._subscribers:
                subscriber.end(1012, "the server restarts; connect again")
        for subscriber in await self.run(_find_ended, list(self._subscribers)):
            subscriber.end(4401, "the session has ended; log in again")

    async def _extend(self) -> None:
        await self.run(_extend, list(self._subscribers))


def _of_all_topics(name: str, subscriber: Subscriber, id: EventId | None = None) -> Event:
    return Event(name, topics=tuple(sorted(subscriber.topics)), id=id)


def _topics_of(record: Record, subscriber: Subscriber) -> tuple[str, ...]:
    """The record's topics that concern the client."""
    return tuple(filter(subscriber.interests.__contains__, record.topics))


def _discard(index: "defaultdict[Any, set[Subscriber]]", key: Any, subscriber: Subscriber) -> None:
    index[key].discard(subscriber)
    if not index[key]:
        del index[key]


# These run in threads.


def _call(function: Callable[..., T], *args: Any) -> T:
    close_old_connections()
    return function(*args)


def _find_ended(subscribers: Sequence[Subscriber]) -> list[Subscriber]:
    return [one for one in subscribers if one.session.has_ended]


def _extend(subscribers: Sequence[Subscriber]) -> None:
    with outages_reset_clients():
        presence.extend([(one.id, one.viewer_id, set(one.topics)) for one in subscribers])
        append([Record(event=TICK, subject_id=0, topics=())])


def _disconnect(subscriber: Subscriber) -> None:
    with outages_reset_clients():
        presence.disconnect(subscriber.id, user_id=subscriber.viewer_id)


_hubs: "WeakKeyDictionary[asyncio.AbstractEventLoop, Hub]" = WeakKeyDictionary()


def hub() -> Hub:
    """The hub of the running event loop. Its first client starts it."""
    loop = asyncio.get_running_loop()
    found = _hubs.get(loop)
    if found is None:
        found = _hubs[loop] = Hub()
        found.start()
    return found

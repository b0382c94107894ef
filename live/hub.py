"""Delivers the log's records to the clients of this process.

A thread tails the log, which is a Redis stream; the event loop owns everything else. Each record
passes through three steps: match it with subscribers, load its content as each viewer may see it,
put the events into the subscribers' queues.

No event is lost or repeated when a client joins: earlier records are replayed from the in-memory
`Window`, and later records are delivered as they arrive.
"""

import asyncio
import logging
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from concurrent.futures import CancelledError, ThreadPoolExecutor
from dataclasses import replace
from functools import cache, partial
from typing import Any
from weakref import WeakKeyDictionary

from django.db import close_old_connections

from common import lifecycle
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
    reset_clients_on_outage,
)
from common.observability.metrics import LIVE_CONNECTIONS, LIVE_LAG
from common.resilience.backoff import waits
from live import reader
from live.counts import CountChanges
from live.pacing import BUSY_SECONDS, Pacer, try_step
from live.positions import START, EventId, Position
from live.presentation import MatchedRecord, merge_edits, present, present_counts
from live.reader import Batch
from live.subscriber import MAX_MISSED, Event, Subscriber
from live.window import LoggedRecord, Window

PING_SECONDS = 15
_THREADS = 4
# When a client resumes, the edits from this long before its last event are replayed too, because it
# may have missed edits that `_hold_edits` delayed.
_EDIT_REPLAY_MS = 3000
# After a batch with many events, the hub lets records gather, so that each client gets several of
# them in one write. The pause grows with the events, up to a limit.
_PAUSE_SECONDS_PER_EVENT = 0.0002
_MAX_PAUSE_SECONDS = 0.5

log = logging.getLogger(__name__)


class Hub:
    def __init__(self) -> None:
        self._window = Window()
        self._epoch = ""
        self._delivered_id = EventId("", START)  # all subscribers have the events up to this id
        self._count_changes = CountChanges()
        self._edited_ids: set[int] = set()  # tweets whose edits were sent in this second
        self._held_edits: list[MatchedRecord] = []  # later edits of the same tweets
        self._subscribers: set[Subscriber] = set()
        self._by_topic: defaultdict[str, set[Subscriber]] = defaultdict(set)
        self._by_user: defaultdict[int, set[Subscriber]] = defaultdict(set)
        self._pool = ThreadPoolExecutor(_THREADS, thread_name_prefix="live")
        self._is_ready = asyncio.Event()  # set once the window has caught up with the log
        self._stop = threading.Event()
        self._pacer = Pacer(lambda: bool(self._subscribers))
        self._tasks: list[asyncio.Task[None]] = []

    def start(self) -> None:
        loop = asyncio.get_running_loop()
        threading.Thread(target=self._tail_log, args=(loop,), name="live log", daemon=True).start()
        loop.add_reader(lifecycle.STOPPING_FD, self._notice_stopping)
        steps = (self._end_connections, self._send_counts, self._send_edits)
        loops = (self._pacer.run(*steps), self._keep_pinging(), self._keep_presence())
        self._tasks = [asyncio.create_task(coroutine) for coroutine in loops]

    def stop(self) -> None:
        self._stop.set()
        for task in self._tasks:
            task.cancel()
        self._pool.shutdown(wait=False)

    # Clients

    async def join(self, subscriber: Subscriber, after: EventId | None) -> None:
        """Starts the subscriber's events after the event `after`, or from now on.

        The client gets any missed events and then `subscribed`. If the missed events cannot be
        replayed, it gets `reset` instead and must reload its pages.
        """
        await self._is_ready.wait()
        position = EventId(self._epoch, self._window.position)
        self._add(subscriber)
        if after is None:
            subscriber.release(_event_for_all_topics("subscribed", subscriber, position))
            return
        missed_matches = self._find_missed(subscriber, after)
        if missed_matches is None:
            subscriber.release(_event_for_all_topics(RESET, subscriber, position))
            return
        subscriber.last_id = after
        if subscriber.is_brief:
            subscriber.stale_count_ids = self._count_changes.find_changed(
                subscriber.stale_count_ids, since_ms=after.position.ms
            )
        events = [event for _, event in await self._present(missed_matches)]
        subscriber.release(*events, _event_for_all_topics("subscribed", subscriber, position))
        self._pacer.wake()  # its counts have waited for the replay

    def leave(self, subscriber: Subscriber) -> None:
        """Removes the subscriber. It is idempotent, and the subscriber need not have joined."""
        self._remove(subscriber)
        if not subscriber.has_left:
            subscriber.has_left = True
            self._pool.submit(_disconnect, subscriber)

    def subscribe(
        self, subscriber: Subscriber, topics: Collection[str], watched_ids: Collection[int]
    ) -> None:
        """Replaces the subscriptions. The events of new topics follow the confirmation."""
        is_new = topics != subscriber.subscriptions
        has_joined = subscriber in self._subscribers  # false again after it has left
        self._remove(subscriber)
        subscriber.set_subscriptions(topics, watched_ids)
        if has_joined:
            self._add(subscriber)
        if is_new:
            subscriber.put(_event_for_all_topics("subscribed", subscriber))

    def reset(self, subscriber: Subscriber) -> None:
        """Makes the client load its pages again."""
        subscriber.put(_event_for_all_topics(RESET, subscriber))

    def _add(self, subscriber: Subscriber) -> None:
        self._subscribers.add(subscriber)
        LIVE_CONNECTIONS.set(len(self._subscribers))
        for topic in subscriber.routing_topics:
            self._by_topic[topic].add(subscriber)
        self._by_user[subscriber.viewer_id].add(subscriber)
        self._pacer.wake()

    def _remove(self, subscriber: Subscriber) -> None:
        if subscriber not in self._subscribers:
            return
        self._subscribers.discard(subscriber)
        LIVE_CONNECTIONS.set(len(self._subscribers))
        for topic in subscriber.routing_topics:
            _discard(self._by_topic, topic, subscriber)
        _discard(self._by_user, subscriber.viewer_id, subscriber)

    def _find_missed(
        self, subscriber: Subscriber, after: EventId
    ) -> Sequence[MatchedRecord] | None:
        """Returns the records since this event, or None if they can't be replayed."""
        if after.epoch != self._epoch or not self._window.can_replay(after.position):
            return None
        since = Position(after.position.ms - _EDIT_REPLAY_MS, 0)
        missed_matches = [
            MatchedRecord(
                EventId(self._epoch, max(position, after.position)), record, {subscriber: topics}
            )
            for position, record in self._window.between(since, self._window.position)
            if (position > after.position or record.event == EDITED)
            and (topics := _topics_of(record, subscriber))
            and record.concerns(subscriber.viewer_id)
        ]
        missed_matches = merge_edits(missed_matches)
        return missed_matches if len(missed_matches) <= MAX_MISSED else None

    # The log

    def _tail_log(self, loop: asyncio.AbstractEventLoop) -> None:
        """Reads the log in a thread, and passes each batch to the event loop."""
        for batch in reader.tail(self._stop):
            if self._stop.is_set():
                return
            try:
                asyncio.run_coroutine_threadsafe(self._handle_batch(batch), loop).result()
            except RuntimeError, CancelledError:  # the loop has ended
                return

    async def _handle_batch(self, batch: Batch) -> None:
        if batch.epoch != self._epoch or batch.has_gap:
            self._begin_epoch(batch.epoch)
        new_records = self._window.add(batch.records, floor=batch.floor)
        matches = self._match(new_records) if self._is_ready.is_set() else []
        matches = self._hold_edits(matches)
        if self._edited_ids or (batch.wakeup and self._subscribers):
            self._pacer.wake()
        events = await self._present(matches)
        for subscriber, event in events:
            subscriber.put(event)
        for id, *_ in matches:
            LIVE_LAG.observe(max(time.time() - id.position.ms / 1000, 0.0))
        self._delivered_id = EventId(self._epoch, self._window.position)
        if batch.is_last:
            self._is_ready.set()
            await asyncio.sleep(min(len(events) * _PAUSE_SECONDS_PER_EVENT, _MAX_PAUSE_SECONDS))

    def _begin_epoch(self, epoch: str) -> None:
        """Starts a new epoch of the log. Records may have been lost, so all clients must reload."""
        self._epoch = epoch
        self._window.clear()
        self._delivered_id = EventId(epoch, self._window.position)
        for subscriber in self._subscribers:
            if subscriber.is_held:  # send the reset after the events that `join` replays
                self.reset(subscriber)
            else:
                subscriber.put_now(_event_for_all_topics(RESET, subscriber, self._delivered_id))

    def _match(self, records: Sequence[LoggedRecord]) -> list[MatchedRecord]:
        matches = []
        for position, record in records:
            subscribers = {
                subscriber: topics
                for subscriber in self._candidates(record)
                if (topics := _topics_of(record, subscriber))
            }
            if subscribers:
                matches.append(MatchedRecord(EventId(self._epoch, position), record, subscribers))
        return matches

    def _hold_edits(self, matches: Sequence[MatchedRecord]) -> list[MatchedRecord]:
        """Throttles edits to one event per tweet per second. Returns the matches that are due."""
        due_matches = []
        for match in matches:
            if match.record.event == EDITED and match.record.subject_id in self._edited_ids:
                self._held_edits.append(match)
            else:
                due_matches.append(match)
        self._edited_ids.update(
            match.record.subject_id for match in due_matches if match.record.event == EDITED
        )
        return merge_edits(due_matches)

    def _candidates(self, record: Record) -> Collection[Subscriber]:
        if record.user_ids is None:
            return {
                subscriber
                for topic in record.topics
                for subscriber in self._by_topic.get(topic, ())
            }
        return [subscriber for id in record.user_ids for subscriber in self._by_user.get(id, ())]

    async def _present(self, matches: Sequence[MatchedRecord]) -> list[tuple[Subscriber, Event]]:
        """Builds the events, and retries while a service that it needs is down."""
        if not matches:
            return []
        for pause in waits(maximum=2.0):
            try:
                return await self.run(present, matches)
            except (Unavailable, *OUTAGES) as error:
                log.warning("live updates wait for a service, retrying in %.1f s: %s", pause, error)
                self._pacer.wake()  # the reader waits for this call, so no wake-up arrives
                await asyncio.sleep(pause)
            except Exception:
                log.exception("events could not be read; their clients load their pages again")
                for subscriber in {
                    subscriber for match in matches for subscriber in match.subscribers
                }:
                    self.reset(subscriber)
                break
        return []

    async def run[T](self, function: Callable[..., T], *args: Any) -> T:
        return await asyncio.get_running_loop().run_in_executor(self._pool, _call, function, *args)

    # Periodic steps

    async def _send_counts(self) -> None:
        """Sends the counts of watched tweets that changed."""
        if any(subscriber.watched_tweet_ids for subscriber in self._subscribers):
            changed_ids, read_until = await self.run(read_changed, self._count_changes.read_until)
            self._count_changes.add(changed_ids, read_until)
            for id in changed_ids:
                for subscriber in self._by_topic.get(f"watch:{id}", ()):
                    subscriber.stale_count_ids.add(id)
        watchers: defaultdict[int, set[Subscriber]] = defaultdict(set)
        for subscriber in self._subscribers:
            for id in () if subscriber.is_held else subscriber.stale_count_ids:
                watchers[id].add(subscriber)
        make_event = cache(
            partial(
                Event,
                "counts",
            )
        )  # equal events share their text
        for subscriber, data in await self.run(present_counts, watchers) if watchers else ():
            subscriber.put_now(
                make_event(data, id=None if subscriber.is_held else self._delivered_id)
            )
        for id, subscribers in watchers.items():
            for subscriber in subscribers:
                subscriber.stale_count_ids.discard(id)

    async def _send_edits(self) -> None:
        """Sends one event with the current state of each tweet whose edits were held back."""
        held_edits, self._held_edits = self._held_edits, []
        self._edited_ids = {match.record.subject_id for match in held_edits}
        for subscriber, event in await self._present(merge_edits(held_edits)):
            subscriber.put(replace(event, id=None))

    async def _keep_pinging(self) -> None:
        while True:
            now = oldest_at = time.monotonic()
            for subscriber in self._subscribers:
                if now - subscriber.last_queued_at >= PING_SECONDS and not subscriber.is_held:
                    subscriber.put_now(Event("ping", id=self._delivered_id))
                oldest_at = min(oldest_at, subscriber.last_queued_at)
            await asyncio.sleep(max(oldest_at + PING_SECONDS - now, BUSY_SECONDS))

    def _notice_stopping(self) -> None:
        asyncio.get_running_loop().remove_reader(lifecycle.STOPPING_FD)
        self._pacer.wake()

    async def _end_connections(self) -> None:
        """Closes the connections of ended sessions, and all connections when the server stops."""
        if lifecycle.is_stopping():
            for subscriber in self._subscribers:
                subscriber.end(1012, "the server restarts; connect again")
        for subscriber in await self.run(_find_ended, list(self._subscribers)):
            subscriber.end(4401, "the session has ended; log in again")

    async def _keep_presence(self) -> None:
        while True:
            await try_step(lambda: self.run(_extend_presence, list(self._subscribers)))
            await asyncio.sleep(TICK_SECONDS)


def _event_for_all_topics(name: str, subscriber: Subscriber, id: EventId | None = None) -> Event:
    return Event(name, topics=tuple(sorted(subscriber.subscriptions)), id=id)


def _topics_of(record: Record, subscriber: Subscriber) -> tuple[str, ...]:
    """Returns the record's topics that concern the client."""
    return tuple(filter(subscriber.routing_topics.__contains__, record.topics))


def _discard(index: defaultdict[Any, set[Subscriber]], key: Any, subscriber: Subscriber) -> None:
    index[key].discard(subscriber)
    if not index[key]:
        del index[key]


# These run in threads.


def _call[T](function: Callable[..., T], *args: Any) -> T:
    close_old_connections()
    return function(*args)


def _find_ended(subscribers: Sequence[Subscriber]) -> list[Subscriber]:
    return [subscriber for subscriber in subscribers if subscriber.session.has_ended]


def _extend_presence(subscribers: Sequence[Subscriber]) -> None:
    with reset_clients_on_outage():
        presence.extend(
            [
                (subscriber.id, subscriber.viewer_id, set(subscriber.subscriptions))
                for subscriber in subscribers
            ]
        )
        append([Record(event=TICK, subject_id=0, topics=())])


def _disconnect(subscriber: Subscriber) -> None:
    with reset_clients_on_outage():
        presence.disconnect(subscriber.id, user_id=subscriber.viewer_id)


_hubs: WeakKeyDictionary[asyncio.AbstractEventLoop, Hub] = WeakKeyDictionary()


def hub() -> Hub:
    """Returns the hub of the running event loop. Its first client starts it."""
    loop = asyncio.get_running_loop()
    loop_hub = _hubs.get(loop)
    if loop_hub is None:
        loop_hub = _hubs[loop] = Hub()
        loop_hub.start()
    return loop_hub

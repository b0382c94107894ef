"""Lets a process's loops sleep until they have work.

Some fifty loops wait for rows: periodic jobs, the relay and the embedded broker's consumers. One
thread for each database checks their watches, and wakes those that have work. It checks a watch

- after a wake-up for one of its tables (`messaging.wakeup`),
- when its next row is due,
- in each tick while it has work,
- and every `POLL_SECONDS`, in case a wake-up was lost.
"""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial

from django.db import Error, connections

from common.postgresql import pool
from messaging import failure_log, wakeup, watches
from messaging.listening import Listener
from messaging.loops import Loop
from messaging.watches import FAST_TICK_SECONDS, State, Watch, next_tick

POLL_SECONDS = 30.0
# Wake-ups cause at most one check in this time for a loop with fast ticks, and one in each tick for
# the other loops.
_FAST_PAUSE_SECONDS = 0.05
# After this many checks in a row have found work, a loop is busy. It then waits for its ticks, so
# that its work gathers into batches.
_BUSY_CHECKS = 3


@dataclass(eq=False, kw_only=True)
class _Sleeper:
    watch: Watch
    wake: Callable[[], None]
    tick_seconds: float
    topic: str | None
    # The times are those of the monotonic clock.
    checked_at: float
    check_at: float
    is_changed: bool = False  # a table may have been written since the last check
    checks_with_work: int = 0  # in a row

    @property
    def due_at(self) -> float:
        if not self.is_changed or self.checks_with_work >= _BUSY_CHECKS:
            return self.check_at
        is_fast = self.tick_seconds <= FAST_TICK_SECONDS
        pause = _FAST_PAUSE_SECONDS if is_fast else self.tick_seconds
        return min(self.check_at, next_tick(pause, after=self.checked_at))

    def update(self, state: State, now: float) -> None:
        self.checked_at = now
        self.check_at = next_tick(self.tick_seconds if state.has_work else POLL_SECONDS, after=now)
        if not state.has_work and state.due_in_seconds is not None:
            self.check_at = min(self.check_at, now + state.due_in_seconds)
        if state.has_work or self.checks_with_work:
            self.wake()
        self.checks_with_work = self.checks_with_work + 1 if state.has_work else 0


class _Watcher:
    def __init__(self, using: str, stop: threading.Event) -> None:
        self.sleepers: list[_Sleeper] = []
        self.listener = Listener(using)
        self._using, self._stop = using, stop
        threading.Thread(target=self._run, name=f"watcher-{using}", daemon=True).start()
        threading.Thread(target=self._wait_for_stop, name="watcher-stop", daemon=True).start()

    def mark_changed(self, sleeper: _Sleeper) -> None:
        if not sleeper.is_changed:
            sleeper.is_changed = True
            self.listener.interrupt()

    def _run(self) -> None:
        pool.keep_own_connection()  # for `LISTEN`
        loop = Loop(f"watcher-{self._using}", self._stop.wait)
        while not self._stop.is_set():
            with loop.attempt():
                self._wait(self.sleepers.copy())
                now = time.monotonic()
                if due_sleepers := [
                    sleeper for sleeper in self.sleepers.copy() if sleeper.due_at <= now
                ]:
                    self._check(due_sleepers)
        self.listener.close()
        connections.close_all()

    def _wait_for_stop(self) -> None:
        self._stop.wait()
        with _lock:
            del _watchers[self._using, self._stop]
        self.listener.interrupt()
        self._wake_all()

    def _wait(self, sleepers: Sequence[_Sleeper]) -> None:
        topics = {
            topic
            for sleeper in sleepers
            for topic in (*sleeper.watch.tables, sleeper.topic)
            if topic
        }
        now = time.monotonic()
        seconds = min((sleeper.due_at - now for sleeper in sleepers), default=POLL_SECONDS)
        try:
            woken_topics = self.listener.wait(topics, seconds)
        except Error:  # the next check runs into the outage, or has a new connection
            connections[self._using].close()
            self._stop.wait(FAST_TICK_SECONDS)
            woken_topics = None
        for sleeper in sleepers:
            if woken_topics is None or woken_topics & sleeper.watch.tables:
                sleeper.is_changed = True
            if woken_topics and sleeper.topic in woken_topics:
                sleeper.wake()

    def _check(self, sleepers: Sequence[_Sleeper]) -> None:
        for sleeper in sleepers:
            sleeper.is_changed = False  # before the statement, which may miss a later commit
        name = f"the check for work in database {self._using}"
        try:
            with self._waking_all_while_slow():
                states = watches.check(
                    [sleeper.watch for sleeper in sleepers], ahead_seconds=POLL_SECONDS
                )
        except Exception as error:  # wake the loops, so that only those with the problem wait
            failure_log.record_failure(name, error)
            connections[self._using].close()
            states = [State(has_work=True)] * len(sleepers)
        else:
            failure_log.record_success(name)
        now = time.monotonic()
        for sleeper, state in zip(sleepers, states, strict=True):
            sleeper.update(state, now)

    @contextmanager
    def _waking_all_while_slow(self) -> Iterator[None]:
        """Keeps a lock on one loop's table from delaying the other loops."""
        done = threading.Event()

        def wake_in_each_tick() -> None:
            while not done.wait(FAST_TICK_SECONDS):
                self._wake_all()

        threading.Thread(target=wake_in_each_tick, name="watcher-slow", daemon=True).start()
        try:
            yield
        finally:
            done.set()

    def _wake_all(self) -> None:
        for sleeper in self.sleepers.copy():
            sleeper.wake()


_lock = threading.Lock()
_watchers: dict[tuple[str, threading.Event], _Watcher] = {}


@contextmanager
def watching(
    watch: Watch,
    wake: Callable[[], None],
    stop: threading.Event,
    *,
    tick_seconds: float,
    topic: str | None = None,
) -> Iterator[None]:
    """Calls `wake` from another thread while the watch has work, once after that, and at `stop`.

    A wake-up for `topic` calls it at once, without a check. The caller must look at `stop` before
    it first sleeps.
    """
    now = time.monotonic()
    sleeper = _Sleeper(
        watch=watch,
        wake=wake,
        tick_seconds=tick_seconds,
        topic=topic,
        checked_at=now,
        check_at=next_tick(tick_seconds, after=now),
    )
    key = watch.using, stop
    with _lock:
        watcher = _watchers[key] = _watchers.get(key) or _Watcher(*key)
        watcher.sleepers.append(sleeper)
    watcher.listener.interrupt()
    with ExitStack() as stack:
        stack.callback(watcher.sleepers.remove, sleeper)
        for table in watch.tables:
            mark_changed = partial(watcher.mark_changed, sleeper)
            stack.enter_context(wakeup.receiving(watch.using, table, mark_changed))
        if topic:
            stack.enter_context(wakeup.receiving(watch.using, topic, wake))
        yield

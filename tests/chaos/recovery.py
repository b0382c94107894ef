"""Measures how long the site takes to work again after it has lost a host."""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from itertools import cycle
from typing import Any, NamedTuple

import httpx

from deploy.local.conditions import wait_until
from tests.chaos.load import Ledger
from tests.support.features.people import Member, unique_word
from tests.support.visitors.uploading import noise

# A step of a probe fails if it takes longer than this.
_STEP_SECONDS = 8.0
_PROBE_EVERY_SECONDS = 1.5
_POLL_SECONDS = 0.5
# The site works again when this many probes in a row have passed, one for each follower.
FOLLOWER_COUNT = 8
# The minimum probing time. It exceeds the time that the servers take to detect a lost host, because
# probes may succeed before a failover has even begun.
_MIN_SECONDS = 40.0
_MAX_SECONDS = 150.0


class Times(NamedTuple):
    """The seconds from the loss of the host until each step succeeded, or None if it failed."""

    feeds: float | None  # seconds until a new tweet was in a follower's feed
    search: float | None  # seconds until a search found that tweet


class Probes:
    """Each probe posts a tweet, and waits for it in a follower's feed and in the search."""

    def __init__(self, author: Member, followers: Sequence[Member], *, word: str) -> None:
        self.ledger = Ledger()
        self._word = word
        self._author = author
        self._followers = followers  # several, so that every Redis master has a timeline
        self._client = httpx.Client(timeout=_STEP_SECONDS)

    def close(self) -> None:
        self._client.close()

    def measure(self, webs: Sequence[str]) -> Times:
        """Probes until the site works again, and returns the times at which it recovered."""
        with self.run(webs) as probes, suppress(TimeoutError):
            time.sleep(_MIN_SECONDS)
            wait_until(lambda: _has_recovered(probes), _MAX_SECONDS - _MIN_SECONDS, poll_seconds=1)
        return _summarize([probe.result() for probe in probes])

    @contextmanager
    def run(self, webs: Sequence[str]) -> Iterator[list[Future[Times]]]:
        """Starts probes at a fixed rate during the block, and waits for them at its end."""
        started_at, stop = time.monotonic(), threading.Event()
        probes: list[Future[Times]] = []

        def start_probes() -> None:
            for follower, web in zip(cycle(self._followers), cycle(webs)):
                probes.append(pool.submit(self._probe, web, follower, started_at))
                if stop.wait(_PROBE_EVERY_SECONDS):
                    return

        with ThreadPoolExecutor(32) as pool:
            starting = pool.submit(start_probes)
            try:
                yield probes
            finally:
                stop.set()
                starting.result()

    def find_failing_writes(self, webs: Sequence[str]) -> list[str]:
        """Tries an upload, a like and a follow on each server. Returns the URLs that fail.

        Each gets three attempts, because a pooled connection may be dead.
        """
        tweet_id, author = (
            max(list(self.ledger.posted.values()), default=1),
            {"following_id": self._author.id},
        )
        writes: dict[str, dict[str, Any]] = {
            "/media": {"files": {"file": noise(32)}},
            f"/tweet/{tweet_id}/like": {},
            "/follow": {"json": author},
        }

        def succeeds(url: str, request: dict[str, Any]) -> bool:
            with suppress(httpx.TransportError):
                response = self._client.post(url, headers=self._followers[0].headers, **request)
                return response.is_success
            return False

        return [
            web + path
            for web in webs
            for path, request in writes.items()
            if not any(succeeds(web + path, request) for _ in range(3))
        ]

    def _probe(self, web: str, follower: Member, started_at: float) -> Times:
        word = unique_word()
        text = f"{self._word} probe {word}"

        def is_shown(path: str) -> bool:
            response = self._client.get(web + path, headers=follower.headers)
            return text in response.raise_for_status().text

        def wait(condition: Callable[[], bool]) -> float | None:
            deadline = time.monotonic() + _STEP_SECONDS
            with suppress(httpx.HTTPError):
                while time.monotonic() < deadline:
                    time.sleep(_POLL_SECONDS)
                    if condition():
                        return time.monotonic() - started_at
            return None

        self.ledger.tried.add(text)
        try:
            response = self._client.post(
                f"{web}/tweet", json={"content": text}, headers=self._author.headers
            )
            self.ledger.posted[text] = int(response.raise_for_status().json()["tweet"]["id"])
        except httpx.HTTPError:
            return Times(None, None)
        feeds = wait(lambda: is_shown("/feed?limit=30"))
        return Times(feeds, wait(lambda: is_shown(f"/search?q={word}")))


def count_lost_seconds(probes: Sequence[Future[Times]]) -> float:
    """Returns the time during which new tweets did not reach their followers."""
    return sum(probe.result().feeds is None for probe in probes) * _PROBE_EVERY_SECONDS


def _has_recovered(probes: Sequence[Future[Times]]) -> bool:
    """Returns whether the latest probes have all passed.

    It waits for the running probes only if the finished probes already show a recovery.
    """
    started = list(probes)
    if None in _summarize([probe.result() for probe in started if probe.done()]):
        return False
    return None not in _summarize([probe.result() for probe in started])


def _summarize(probes: Sequence[Times]) -> Times:
    return Times(
        _find_recovery([probe.feeds for probe in probes]),
        _find_recovery([probe.search for probe in probes]),
    )


def _find_recovery(times: Sequence[float | None]) -> float | None:
    last_failure = max((index for index, at in enumerate(times) if at is None), default=-1)
    passed = times[last_failure + 1 :]
    return passed[0] if len(passed) >= FOLLOWER_COUNT else None

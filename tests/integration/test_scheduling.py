"""Scheduled tweets are posted once and never early, by relays that are killed.

The benchmark `scheduled` holds their delay.
"""

from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta

import pytest
from httpx import AsyncClient

from common.times import format_time
from deploy.local.conditions import wait_until
from deploy.local.processes import Process, Processes
from deploy.local.readiness import wait_for_relay
from tests.support.clients import Query
from tests.support.features.drafts import SCHEDULED, body_of
from tests.support.features.people import expect, register, unique_word
from tests.support.servers.system import System

pytestmark = [pytest.mark.integration, pytest.mark.long]

StartRelay = Callable[[], Process]


@pytest.fixture
def start_relay(system: System, processes: Processes) -> Iterator[StartRelay]:
    """These relays call no other process, and the shared relay is paused."""
    started: list[Process] = []

    def start() -> Process:
        started.append(processes.start("run_outbox_relay"))
        return started[-1]

    with system.relay.paused():
        yield start
        processes.stop(*started)


class Scheduled:
    """Drafts of several authors with the same time."""

    def __init__(self, tweets_db: Query) -> None:
        self._query = tweets_db
        self._word = unique_word()
        self._texts: list[str] = []
        self.time = now() + timedelta(days=1)

    async def save(self, http: AsyncClient, *, authors: int, each: int, parts: int) -> None:
        for _ in range(authors):
            author = await register(http)
            for _ in range(each):
                texts = [f"{self._word} {len(self._texts) + place}" for place in range(parts)]
                body = body_of(*texts, scheduled_at=format_time(self.time))
                expect(200, await http.post(SCHEDULED, json=body, headers=author.headers))
                self._texts += texts

    def make_due_in(self, seconds: float) -> None:
        self.time = now() + timedelta(seconds=seconds)
        change = "UPDATE tweets_draft SET scheduled_at = %s, due_at = %s WHERE parts::text ~ %s"
        wake_up = "NOTIFY tweets_draft"
        self._query(f"{wake_up}; {change} RETURNING id", self.time, self.time, self._word)

    def find_posted(self) -> list[tuple[str, datetime]]:
        rows = "SELECT content, created_at FROM tweets_tweet WHERE content ~ %s"
        return self._query(rows, self._word)

    def expect_each_once_and_none_early(self) -> None:
        left = "SELECT id FROM tweets_draft WHERE parts::text ~ %s LIMIT 1"
        wait_until(lambda: not self._query(left, self._word))
        posted = self.find_posted()
        assert sorted(text for text, _ in posted) == sorted(self._texts)
        delays = [(moment - self.time).total_seconds() for _, moment in posted]
        assert min(delays) > -0.001  # ids have milliseconds


def now() -> datetime:
    return datetime.now(UTC)


async def test_two_relays_post_many_of_the_same_second(
    http: AsyncClient, tweets_db: Query, start_relay: StartRelay
) -> None:
    first = start_relay()
    wait_for_relay(first)
    with first.paused():
        wait_for_relay(start_relay())
    scheduled = Scheduled(tweets_db)
    await scheduled.save(http, authors=4, each=50, parts=1)
    scheduled.make_due_in(1)
    scheduled.expect_each_once_and_none_early()


async def test_a_relay_is_killed_a_second_before(
    http: AsyncClient, tweets_db: Query, start_relay: StartRelay
) -> None:
    wait_for_relay(relay := start_relay())
    scheduled = Scheduled(tweets_db)
    await scheduled.save(http, authors=1, each=5, parts=2)
    scheduled.make_due_in(1)
    relay.kill_all()
    wait_for_relay(start_relay())
    scheduled.expect_each_once_and_none_early()


async def test_a_relay_is_killed_while_it_posts(
    http: AsyncClient, tweets_db: Query, start_relay: StartRelay
) -> None:
    scheduled = Scheduled(tweets_db)
    await scheduled.save(http, authors=6, each=3, parts=20)
    scheduled.make_due_in(0)
    relay = start_relay()
    wait_until(scheduled.find_posted)
    relay.kill_all()
    assert len(scheduled.find_posted()) in range(20, 360, 20)  # some whole threads

    start_relay()
    scheduled.expect_each_once_and_none_early()

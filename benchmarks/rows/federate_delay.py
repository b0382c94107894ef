"""The time from posting a tweet until the last of 100 hosts on the loopback interface has it."""

import random
import time
from collections.abc import Callable
from itertools import batched
from pathlib import Path

from django.utils import timezone

from benchmarks import federating, push_server
from benchmarks.arrivals import find_p95, time_arrival
from benchmarks.datasets import token, write_tweets
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import post_request
from benchmarks.push_server import HANGING_PATH
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.testbed import Testbed
from common.database.transactions import atomic, execute
from common.ids import new_ids
from federation.models import Delivery, Kind, Lane
from federation.services.delivery import hosts, queueing
from messaging.watches import FAST_TICK_SECONDS

HOST_COUNT = 100
HANGING_HOST_COUNT = 100
BACKLOG_SIZE = 100_000
TWEETS_PER_ROUND = 20
_BACKLOG_RESERVE = 10_000  # the worker sends fewer rows of the backlog in one round


class _Site:
    """The processes, and an author with a follower on each host."""

    def __init__(self, testbed: Testbed) -> None:
        federating.turn_on(testbed)
        federating.drop_events()
        self.server = testbed.enter(push_server.serving(HOST_COUNT))
        self.author = federating.write_author("followed")
        federating.write_followers(self.author, [f"{url}/inbox" for url in self.server.urls])
        self._base_url, _ = testbed.web(testbed.grpc_environment | federating.ENVIRONMENT)
        testbed.relay()
        self.worker = testbed.worker(
            "notifications", **federating.ENVIRONMENT, **self.server.environment
        )
        self.idle_megabytes = self.read_megabytes("VmRSS")
        self._testbed = testbed

    def measure(self, before_each: Callable[[], None] = lambda: None) -> Sample:
        """Returns the 95th percentile of one round's delays, in milliseconds."""
        connection, post = self._testbed.connect(self._base_url), post_request(token(self.author))
        delays = []
        for _ in range(TWEETS_PER_ROUND):
            before_each()
            # The random pause keeps the tweets out of step with the timers of the site's processes.
            time.sleep(random.uniform(0, FAST_TICK_SECONDS))
            delays.append(
                time_arrival(self.server, lambda: connection.fetch_json(post), HOST_COUNT)
            )
        return find_p95(delays)

    def read_megabytes(self, field: str) -> float:
        status = Path(f"/proc/{self.worker.pid}/status").read_text().split()
        return int(status[status.index(f"{field}:") + 1]) / 1024


class _SlowHosts:
    """Further hosts with followers of the author: 100 that hang, and one with a backlog."""

    def __init__(self, testbed: Testbed) -> None:
        self._site = site = testbed.share(_Site)
        self._server = testbed.enter(
            push_server.serving(HANGING_HOST_COUNT + 1, pem=site.server.pem_file.read_bytes())
        )
        testbed.defer(site.worker.kill)  # it must not retry these ports after they are closed
        backlog_url, *hanging_urls = self._server.urls
        self._backlog_inbox = f"{backlog_url}/inbox"
        inboxes = [self._backlog_inbox, *(f"{url}{HANGING_PATH}inbox" for url in hanging_urls)]
        federating.write_followers(site.author, inboxes)
        [self._tweet] = write_tweets([site.author.id])
        self._queue_edits(inboxes)

    def measure(self) -> Sample:
        backlog = Delivery.objects.filter(inbox=self._backlog_inbox)
        num_missing = BACKLOG_SIZE + _BACKLOG_RESERVE - backlog.count()
        self._queue_edits([self._backlog_inbox] * num_missing)
        execute("federation", "ANALYZE federation_delivery", [])
        num_sent = self._server.count().pushes
        sample = self._site.measure(
            lambda: wait_until(self._all_hang, problem="too few hosts hung", poll_seconds=0.1)
        )
        if backlog.count() < BACKLOG_SIZE:
            raise CheckFailed("the backlog became too small")
        if self._server.count().pushes == num_sent:
            raise CheckFailed("the host with the backlog got nothing")
        return sample

    def _queue_edits(self, inboxes: list[str]) -> None:
        ids = {"sender_id": self._tweet.user_id, "subject_id": self._tweet.id}
        for batch in batched(inboxes, queueing.SLICE_SIZE):
            rows = [
                Delivery(kind=Kind.UPDATE, inbox=inbox, version=version, **ids)
                for inbox, version in zip(batch, new_ids(len(batch)), strict=True)
            ]
            with atomic("federation"):
                queueing.queue(rows)

    def _all_hang(self) -> bool:
        """Ends the pauses that follow timeouts, because a paused host costs nothing."""
        if self._server.count().hanging_pushes >= HANGING_HOST_COUNT:
            return True
        paused_lanes = Lane.objects.filter(due_at__gt=timezone.now())
        hosts.retry(list(paused_lanes.values_list("host", flat=True)))
        return False


def prepare_memory(testbed: Testbed) -> Comparison:
    site, slow_hosts = testbed.share(_Site), testbed.share(_SlowHosts)

    def measure_growth() -> Sample:
        slow_hosts.measure()
        return Sample(site.read_megabytes("VmHWM") - site.idle_megabytes)

    return Comparison(ours=measure_growth)


ROWS = [
    Row(
        name="federate_delay",
        quantity="tweet → the last of 100 loopback hosts, p95",
        unit="ms",
        criterion=Criterion.MAX_VALUE,
        goal=1000,
        prepare=lambda testbed: Comparison(ours=testbed.share(_Site).measure),
        rounds=3,
        warm_up=False,
    ),
    Row(
        name="federate_delay.hanging",
        quantity="the same while 100 other hosts hang, and 100,000 deliveries wait for another",
        unit="ms",
        criterion=Criterion.MAX_VALUE,
        goal=1000,
        prepare=lambda testbed: Comparison(ours=testbed.share(_SlowHosts).measure),
        rounds=3,
        warm_up=False,
    ),
    Row(
        name="federate_delay.memory",
        quantity="the worker's peak memory with those hosts, above that before its first delivery",
        unit="MB",
        criterion=Criterion.MAX_VALUE,
        goal=25,
        prepare=prepare_memory,
        rounds=1,
        warm_up=False,
    ),
]

"""Measures the CPU time of all processes for posting a tweet and handling its event.

For our code, 32 connections post tweets of authors whom nobody follows, as fast as responses
arrive. The round ends when the outbox is published and the tweets are in the authors' own
timelines, in `num_tweets` and in the index. It adds up the CPU seconds (`benchmarks.cpu`) of the
web server, both gRPC servers, relay, three workers, PostgreSQL, Redis and RabbitMQ. Elasticsearch
is left out, because its JIT compiler and garbage collector use CPU unpredictably.

For the baseline, the same requests go to a bare view on the same server. Then this process produces
the same rows, messages and list entries with the fewest plain statements, messages and commands.
The result includes the CPU time of the view, of that work and of the three servers.
"""

import json
import statistics
import time
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from accounts.models import User
from benchmarks import bare_tweets, cpu, server_pids
from benchmarks.datasets import token, write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Load, Response, expect_ok, post_request
from benchmarks.rows.feed import read_feeds
from benchmarks.rows.post import (
    AUTHOR_COUNT,
    CLIENT_COUNT,
    THREADS,
    WORKERS,
    delete_posts_afterwards,
)
from benchmarks.rows.search import count_indexed
from benchmarks.samples import CheckFailed, NotReady, Sample, wait_until
from benchmarks.server_pids import POSTGRES, RABBITMQ, REDIS
from benchmarks.testbed import BASELINE_SETTINGS, Testbed
from messaging.models import OutboxEvent
from messaging.relay import GATHER_SECONDS
from search.index import index
from tweets.models import Tweet

_ROUND_SECONDS = 2
# The relay gathers each batch for a fixed time, so a slower machine has smaller batches and a
# higher cost per tweet. The baseline uses the same number of batches, so that it is affected
# equally.
_BATCH_COUNT = round(_ROUND_SECONDS / GATHER_SECONDS)
CONTENT = "The first snow of the year lies on the hills."

# The tweets of a round, by author.
TweetIdsByAuthor = Mapping[int, list[int]]
# The milliseconds of each round, by process.
CpuByProcess = defaultdict[str, list[float]]


class Web(NamedTuple):
    pid: int
    load: Load
    url: str


class Posting:
    """The processes that handle the authors' tweets."""

    def __init__(self, testbed: Testbed, authors: Sequence[User]) -> None:
        self._testbed, self._authors = testbed, authors
        self.requests = [post_request(token(author), CONTENT) for author in authors]
        index().clear()
        testbed.defer(index().clear)
        delete_posts_afterwards(testbed)
        processes = {f"{name} gRPC": process for name, process in testbed.grpc_servers.items()}
        processes["relay"] = testbed.relay()
        for service in ("feed", "tweets", "search"):
            processes[f"{service} worker"] = testbed.worker(service)
        self.pids = {name: process.pid for name, process in processes.items()} | _find_servers()

    def start_web(self, **environment: str) -> Web:
        testbed = self._testbed
        base_url, process = testbed.web(
            testbed.grpc_environment | environment, workers=WORKERS, threads=THREADS
        )
        read_feeds(testbed, base_url, self._authors)  # builds the timelines for fan-out
        return Web(process.pid, testbed.load(base_url, connections=CLIENT_COUNT), base_url)

    def measure(
        self,
        web: Web,
        cpu_by_process: CpuByProcess,
        *,
        pids: Mapping[str, int] | None = None,
        finish: Callable[[], None] = lambda: None,
    ) -> Sample:
        """Runs one round. `pids` are further processes, and `finish` waits for their work."""
        posted_ids: dict[int, list[int]] = {author.id: [] for author in self._authors}

        def note_id(number: int, response: Response) -> None:
            expect_ok(number, response)
            tweet_id = int(json.loads(response.body)["tweet"]["id"])
            posted_ids[self._authors[number].id].append(tweet_id)

        all_pids = {"web": web.pid, **self.pids, **(pids or {})}
        before = cpu.read_trees(all_pids)
        tweets = web.load.run(self.requests, _ROUND_SECONDS, note_id)
        _wait_for_all(self._testbed, posted_ids)
        finish()
        return sample_cpu(before, cpu.read_trees(all_pids), tweets, cpu_by_process)


def prepare(testbed: Testbed) -> Comparison:
    authors = write_users("unfollowed", AUTHOR_COUNT)
    bare_tweets.make_tables(testbed, authors)
    bare_tweets.make_queues()
    our_cpu, baseline_cpu = CpuByProcess(list), CpuByProcess(list)
    posting, servers = Posting(testbed, authors), _find_servers()
    bare_url, bare_web = testbed.web(module=BASELINE_SETTINGS, workers=WORKERS, threads=THREADS)
    web = posting.start_web()
    bare_load = testbed.load(bare_url, connections=CLIENT_COUNT)
    sql = testbed.sql()

    def ours() -> Sample:
        return posting.measure(web, our_cpu)

    def baseline() -> Sample:
        bare_pids = {"web": bare_web.pid} | servers
        before = cpu.read_trees(bare_pids)
        tweets = bare_load.run(posting.requests, _ROUND_SECONDS, expect_ok)
        before["workers"] = time.process_time()
        if (
            bare_tweets.handle_events(sql, testbed.redis, batch_size=tweets // _BATCH_COUNT + 1)
            != tweets
        ):
            raise CheckFailed("the bare view did not write an event for each tweet")
        after = {"workers": time.process_time()} | cpu.read_trees(bare_pids)
        return sample_cpu(before, after, tweets, baseline_cpu)

    def describe() -> str:
        return f"{format_cpu(our_cpu)}; baseline: {format_cpu(baseline_cpu)}"

    return Comparison(ours=ours, baseline=baseline, pid=web.pid, describe=describe)


def sample_cpu(
    before: dict[str, float], after: dict[str, float], tweets: int, cpu_by_process: CpuByProcess
) -> Sample:
    """Returns the milliseconds of CPU for a tweet, from the seconds by process."""
    by_name = {name: (after[name] - before[name]) * 1000 / tweets for name in before}
    for name, milliseconds in by_name.items():
        cpu_by_process[name].append(milliseconds)
    return Sample(sum(by_name.values()))


def _find_servers() -> dict[str, int]:
    """Returns the root pid of each server's process tree."""
    pids = server_pids.find()
    if pids is None:
        raise NotReady("a server's processes are not visible: run the servers outside containers")
    commands = {"PostgreSQL": POSTGRES, "Redis": REDIS, "RabbitMQ": RABBITMQ}
    return {name: pids[command] for name, command in commands.items()}


def _wait_for_all(testbed: Testbed, posted_ids: TweetIdsByAuthor) -> None:
    """Waits until all tweets are fully processed. The cheapest conditions are polled first."""
    ids = {author: set(tweets) for author, tweets in posted_ids.items()}
    last_author = max(posted_ids, key=lambda author: max(posted_ids[author], default=0))

    def is_in_timeline(author: int) -> bool:
        entries = testbed.redis.lrange(f"feed:{author}", 0, 2 * len(ids[author]))
        return ids[author] <= set(map(int, entries))

    authors = User.objects.filter(id__in=ids)
    tweets = Tweet.objects.filter(user_id__in=ids)
    number = tweets.count()
    for is_done in (
        lambda: is_in_timeline(last_author),
        lambda: not OutboxEvent.objects.pending().exists(),
        lambda: sum(authors.values_list("num_tweets", flat=True)) == number,
        lambda: count_indexed() >= number,
        lambda: all(map(is_in_timeline, ids)),
    ):
        wait_until(is_done, problem="the tweets were not handled", poll_seconds=0.02)


def format_cpu(cpu_by_process: CpuByProcess) -> str:
    """Formats the medians of the rounds, the warm-up included, the largest first."""
    medians = {name: statistics.median(values) for name, values in cpu_by_process.items()}
    ordered = sorted(medians.items(), key=lambda pair: -pair[1])
    return ", ".join(f"{name} {milliseconds:.2f}" for name, milliseconds in ordered) + " ms"


ROW = Row(
    name="tweet_cpu",
    quantity="CPU of all processes for one tweet and its background work",
    baseline="the same for a bare view and the bare statements, messages and commands",
    unit="ms/tweet",
    criterion=Criterion.MAX_RATIO,
    gate=3.1,
    goal=1.4,
    prepare=prepare,
)

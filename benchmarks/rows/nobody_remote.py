"""The cost of `FEDERATION=open` for a site whose users share, but have no remote followers."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from benchmarks import amqp, federating, federation_worker, timelines
from benchmarks.datasets import write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.rows import feed
from benchmarks.rows.post import AUTHOR_COUNT
from benchmarks.rows.slices import Fanout
from benchmarks.rows.tweet_cpu import CpuByProcess, Posting, format_cpu
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.server_pids import POSTGRES, RABBITMQ, REDIS
from benchmarks.testbed import Testbed
from deploy.local.processes import Process
from federation.handlers import WORKER
from messaging.broker import EXCHANGE, broker, dead_queue


def prepare_tweets(testbed: Testbed) -> Comparison:
    federating.turn_on(testbed)
    federating.drop_events()
    authors = write_users("sharing", AUTHOR_COUNT)
    federating.share([author.id for author in authors])
    posting = Posting(testbed, authors)
    web_off, web_on = posting.start_web(), posting.start_web(**federating.ENVIRONMENT)
    worker = _start_worker(testbed)
    cpu_on, cpu_off = CpuByProcess(list), CpuByProcess(list)

    def ours() -> Sample:
        return posting.measure(
            web_on, cpu_on, pids={"federation worker": worker.pid}, finish=_wait_for_worker
        )

    def baseline() -> Sample:
        with _unbound():
            return posting.measure(web_off, cpu_off)

    return Comparison(
        ours=ours,
        baseline=baseline,
        check=_check_dead_letters,
        describe=lambda: f"{format_cpu(cpu_on)}; off: {format_cpu(cpu_off)}",
    )


def prepare_million(testbed: Testbed) -> Comparison:
    federating.turn_on(testbed)
    federating.drop_events()
    federating.share([testbed.million_followers.author_id])
    fanout = Fanout(testbed)
    _start_worker(testbed)

    def measure() -> Sample:
        watch = testbed.start_stopwatch(POSTGRES, REDIS, RABBITMQ)
        timelines.wait_for(testbed.redis, fanout.last_id, fanout.post_to_all())
        _wait_for_worker()
        return watch.stop_for_cpu(1)

    def baseline() -> Sample:
        with _unbound():
            return measure()

    return Comparison(ours=measure, baseline=baseline, check=_check_dead_letters)


def prepare_feed(testbed: Testbed) -> Comparison:
    federating.turn_on(testbed)
    return feed.prepare_feed(testbed, **federating.ENVIRONMENT)


def _start_worker(testbed: Testbed) -> Process:
    worker = testbed.start_in_scope(
        *federation_worker.ARGUMENTS, **testbed.grpc_environment, **federating.ENVIRONMENT
    )
    with amqp.open_channel() as channel:
        worker.wait_until(
            lambda: channel.queue_declare(WORKER.queue, passive=True).method.consumer_count
        )
    return worker


@contextmanager
def _unbound() -> Iterator[None]:
    """Keeps new tweets out of federation's queue, as on a site that has no such queue."""
    binding = (WORKER.queue, EXCHANGE, "tweet.created")
    with amqp.open_channel() as channel:
        channel.queue_unbind(*binding)
        yield
        channel.queue_bind(*binding)


def _wait_for_worker() -> None:
    wait_until(lambda: not broker().depth(WORKER.queue), problem="federation's queue did not empty")


def _check_dead_letters() -> None:
    if broker().depth(dead_queue(WORKER.queue)):
        raise CheckFailed("federation's worker failed to handle some events")


ROWS = [
    Row(
        name="open_tweet_cpu",
        quantity="the CPU of `tweet_cpu` with federation on, and nobody remote",
        baseline="the same with federation off",
        unit="ms/tweet",
        criterion=Criterion.MAX_RATIO,
        gate=1.10,
        goal=1.05,
        prepare=prepare_tweets,
        rounds=11,
    ),
    Row(
        name="open_million",
        quantity="CPU of the background work for a tweet to 1,000,000 local followers",
        baseline="the same with federation off",
        unit="ms/tweet",
        criterion=Criterion.MAX_RATIO,
        gate=1.10,
        goal=1.05,
        prepare=prepare_million,
        rounds=5,
    ),
    replace(
        next(row for row in feed.ROWS if row.name == "feed"),
        name="open_feed",
        quantity="feed page of 20 with federation on",
        prepare=prepare_feed,
    ),
]

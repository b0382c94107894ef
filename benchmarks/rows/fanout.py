"""Measures fan-out to 10,000 timelines: the Redis writes alone, and the whole feed worker."""

from collections.abc import Mapping, Sequence

from benchmarks import amqp, events, timelines
from benchmarks.datasets import write_tweets
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Measure, Sample
from benchmarks.server_pids import POSTGRES, RABBITMQ, REDIS
from benchmarks.testbed import Testbed
from common.ids import new_ids
from feed.handlers import WORKER
from feed.storage import writes
from feed.storage.writes import Delivery
from messaging.broker import EXCHANGE, broker

TWEETS_PER_ROUND = 10


def prepare_fanout(testbed: Testbed) -> Comparison:
    author = testbed.popular_author
    timelines.fill(testbed.redis, author.follower_ids)

    def ours() -> Sample:
        entries = new_ids(TWEETS_PER_ROUND)
        sample = _push(testbed, entries)
        if duplicate_count := writes.insert(
            [Delivery(author.author_id, entries[-1:], author.follower_ids)]
        ):
            raise CheckFailed(f"a redelivery made {duplicate_count} deliveries")
        timelines.check(testbed.redis, dict.fromkeys(author.follower_ids, entries))
        return sample

    return Comparison(ours=ours, baseline=_prepare_baseline(testbed))


def prepare_worker(testbed: Testbed) -> Comparison:
    author = testbed.popular_author
    return _compare_worker(
        testbed, {author.author_id: author.follower_ids}, tweets_each=TWEETS_PER_ROUND
    )


def prepare_mixed(testbed: Testbed) -> Comparison:
    """Measures the worker with many small authors, where the fixed cost per event matters."""
    return _compare_worker(testbed, testbed.ranked_authors.follower_ids, tweets_each=1)


def _push(testbed: Testbed, entries: Sequence[int]) -> Sample:
    author = testbed.popular_author
    deliveries = [Delivery(author.author_id, [entry], author.follower_ids) for entry in entries]
    watch = testbed.start_stopwatch(REDIS, include_self=True)
    delivery_count = writes.push(deliveries)
    sample = watch.stop(delivery_count)
    if delivery_count != len(entries) * len(author.follower_ids):
        raise CheckFailed(f"{delivery_count} deliveries")
    return sample


def _compare_worker(
    testbed: Testbed, followers: Mapping[int, Sequence[int]], *, tweets_each: int
) -> Comparison:
    """Compares the feed worker with the baseline. `followers` maps authors to follower ids."""
    timelines.fill(testbed.redis, testbed.popular_author.follower_ids)
    worker = testbed.worker("feed")

    def ours() -> Sample:
        tweets = write_tweets([*followers] * tweets_each)
        messages = [
            events.message(events.make_created_event(tweet.id, tweet.user_id)) for tweet in tweets
        ]
        with worker.paused():
            amqp.publish(EXCHANGE, "tweet.created", messages)
            watch = testbed.start_stopwatch(POSTGRES, REDIS, RABBITMQ)
        last = next(tweet for tweet in reversed(tweets) if followers[tweet.user_id])
        timelines.wait_for(testbed.redis, followers[last.user_id][-1], last.id)
        sample = watch.stop(tweets_each * sum(map(len, followers.values())))

        newest: dict[int, list[int]] = {}
        for tweet in tweets:
            for user_id in followers[tweet.user_id]:
                newest.setdefault(user_id, []).append(tweet.id)
        timelines.check(testbed.redis, newest)
        return sample

    def check() -> None:
        if depth := broker().depth(WORKER.queue):
            raise CheckFailed(f"{depth} messages are left in the queue")

    return Comparison(ours=ours, baseline=_prepare_baseline(testbed), check=check, pid=worker.pid)


def _prepare_baseline(testbed: Testbed) -> Measure:
    timelines.fill_baseline(testbed.redis)
    return lambda: timelines.lpush_baseline(testbed, TWEETS_PER_ROUND)


ROWS = [
    Row(
        name="fanout",
        quantity="fan-out, 10,000 followers, redelivery-safe",
        baseline="redis-benchmark -P 1000 -c 1 LPUSH, lists as full",
        unit="deliveries/s",
        criterion=Criterion.MIN_RATIO,
        gate=0.50,
        goal=0.80,
        prepare=prepare_fanout,
        rounds=21,
    ),
    Row(
        name="worker",
        quantity="whole worker: broker → follower ids → Redis",
        baseline="redis-benchmark -P 1000 -c 1 LPUSH, lists as full",
        unit="deliveries/s",
        criterion=Criterion.MIN_RATIO,
        gate=0.50,
        goal=0.80,
        prepare=prepare_worker,
        rounds=21,
    ),
    Row(
        name="mixed",
        quantity="whole worker, 100 authors with 0 to 10,000 followers (power law)",
        baseline="redis-benchmark -P 1000 -c 1 LPUSH, lists as full",
        unit="deliveries/s",
        criterion=Criterion.MIN_RATIO,
        goal=0.60,
        prepare=prepare_mixed,
        rounds=21,
    ),
]

"""The time from posting until a follower's feed has the tweet, during somebody else's bulk work."""

import statistics
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from django.db import connections

from accounts import services as accounts
from accounts.models import Follow
from benchmarks import timelines
from benchmarks.datasets import LargeAccount
from benchmarks.harness import Comparison, Row, Sense
from benchmarks.rows.delivery import start_delivering
from benchmarks.samples import Sample, wait_until
from benchmarks.testbed import Testbed
from common.batches import batched
from feed.handlers import BULK, SLICES
from messaging.broker import broker
from messaging.models import OutboxEvent
from tweets import services as tweets
from tweets.models import Tweet

SIZE = 20_000  # entries, and followers
OLD_TWEETS = 2000
_AT_ONCE = 20  # so they go far quicker than the API's rate limit allows
_RESTORATIONS = 10  # one ends before there are enough samples
_SAMPLES = 20  # at least
_POLL_SECONDS = 0.02  # more often, the reader would take a core from the workers


def prepare(testbed: Testbed) -> Comparison:
    large = LargeAccount.make(SIZE)
    deliver = start_delivering(testbed, poll_seconds=_POLL_SECONDS)
    for service in ("tweets", "search", "notifications"):
        testbed.worker(service)
    own = Tweet.objects.filter(user_id=large.user_id)
    found: dict[str, float] = {}
    quiet: list[float] = []

    def fill() -> None:
        """One follower in ten has a full timeline. A restoration drops them."""
        timelines.fill(testbed.redis, large.follower_ids[::10])

    def restore() -> None:
        for _ in range(_RESTORATIONS):
            fill()
            accounts.suspend(user_id=large.user_id)
            accounts.restore(user_id=large.user_id)
            wait_until(_is_quiet, problem="the restoration did not end", poll_seconds=0.2)

    def delete_old_tweets() -> None:
        for ids in batched(own.order_by("id").values_list("id", flat=True)[:OLD_TWEETS], _AT_ONCE):
            tweets.remove_tweets(ids)

    def ours() -> Sample:
        found["restored"] = _during(restore, deliver, _is_quiet)
        fill()
        found["deletes old tweets"] = _during(delete_old_tweets, deliver, _is_quiet)
        found["deleted"] = _during(
            lambda: accounts.delete_user(user_id=large.user_id),
            deliver,
            lambda: not Follow.objects.filter(following_id=large.user_id).exists() and _is_quiet(),
        )
        return Sample(max(found.values()))

    def limit() -> Sample:
        quiet.append(_during(lambda: None, deliver, _is_quiet))
        return Sample(quiet[-1])

    def describe() -> str:
        phases = ", ".join(f"{name} {ms:.0f} ms" for name, ms in found.items())
        return f"{phases}; {max(found.values()) / quiet[-1]:.1f} times the quiet time (goal: 2)"

    return Comparison(ours=ours, limit=limit, describe=describe)


def _during(
    work: Callable[[], object], deliver: Callable[[], float], has_ended: Callable[[], bool]
) -> float:
    """The 95th percentile of the deliveries, from the work's start until its events are handled."""
    delays: list[float] = []
    with ThreadPoolExecutor(1) as thread:
        working = thread.submit(work)
        while len(delays) < _SAMPLES or not (working.done() and has_ended()):
            delays.append(deliver())
            if working.done():
                working.result()
        thread.submit(broker().close)
        thread.submit(connections.close_all)
    return statistics.quantiles(delays, n=20, method="inclusive")[-1]


def _is_quiet() -> bool:
    is_pending = OutboxEvent.objects.pending().exists()
    return not (is_pending or any(broker().depth(worker.queue) for worker in (SLICES, BULK)))


ROW = Row(
    name="bystander",
    quantity="tweet → in a follower's GET /feed, p95, during a large account's worst bulk work",
    limit="the same on a quiet site",
    unit="ms",
    sense=Sense.WITHIN,
    gate=1000,
    goal=None,  # twice the limit, which `describe` reports
    prepare=prepare,
    rounds=1,
    warm_up=False,
)

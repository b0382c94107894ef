"""Measures a tweet's delivery time while bulk work for another, large account is running."""

import statistics
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from itertools import batched

from django.db import connections
from django.utils import timezone

from accounts import services as accounts
from accounts.models import Follow
from benchmarks import timelines
from benchmarks.datasets import LargeAccount, write_follows, write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.rows.delivery import start_delivering
from benchmarks.samples import Sample, wait_until
from benchmarks.testbed import Testbed
from common.ids import first_id_at
from feed.handlers import BULK, SLICES
from messaging.broker import broker
from messaging.models import OutboxEvent
from notifications.models import Notification
from tweets import services as tweets
from tweets.models import AutoDeletion, Tweet

ACCOUNT_SIZE = 20_000  # the number of its tweets, and also of its followers
OLD_TWEETS = 2000
NUM_BELLS = 10_000
_DELETE_BATCH_SIZE = 20  # this deletes far faster than the API's rate limit allows
_RESTORATIONS = 10  # a single restoration ends before there are enough samples
_MIN_SAMPLES = 20
_POLL_SECONDS = 0.02  # faster polling would take a core from the workers


def prepare(testbed: Testbed) -> Comparison:
    large = LargeAccount.make(ACCOUNT_SIZE)
    deliver = start_delivering(testbed, poll_seconds=_POLL_SECONDS)
    for service in ("tweets", "search", "notifications"):
        testbed.worker(service)
    account_tweets = Tweet.objects.filter(user_id=large.user_id)
    delays: dict[str, float] = {}
    idle_ms: list[float] = []

    def fill() -> None:
        """Gives one follower in ten a full timeline. A restoration drops these timelines."""
        timelines.fill(testbed.redis, large.follower_ids[::10])

    def restore() -> None:
        for _ in range(_RESTORATIONS):
            fill()
            accounts.suspend(user_id=large.user_id)
            accounts.restore(user_id=large.user_id)
            wait_until(_is_quiet, problem="the restoration did not end", poll_seconds=0.2)

    def delete_old_tweets() -> None:
        for ids in batched(
            account_tweets.order_by("id").values_list("id", flat=True)[:OLD_TWEETS],
            _DELETE_BATCH_SIZE,
        ):
            tweets.remove_tweets(ids)

    def ours() -> Sample:
        delays["restored"] = _measure_during(restore, deliver, _is_quiet)
        fill()
        delays["deletes old tweets"] = _measure_during(delete_old_tweets, deliver, _is_quiet)
        delays["deleted"] = _measure_during(
            lambda: accounts.delete_user(user_id=large.user_id),
            deliver,
            lambda: not Follow.objects.filter(following_id=large.user_id).exists() and _is_quiet(),
        )
        return Sample(max(delays.values()))

    def baseline() -> Sample:
        idle_ms.append(_measure_during(lambda: None, deliver, _is_quiet))
        return Sample(idle_ms[-1])

    def describe() -> str:
        phases = ", ".join(f"{name} {ms:.0f} ms" for name, ms in delays.items())
        return f"{phases}; {max(delays.values()) / idle_ms[-1]:.1f} times the quiet time (goal: 2)"

    return Comparison(ours=ours, baseline=baseline, describe=describe)


def prepare_bells(testbed: Testbed) -> Comparison:
    author, *followers = write_users("rung", NUM_BELLS + 1)
    write_follows([(follower, author) for follower in followers])
    Follow.objects.filter(following_id=author.id).update(notifies=True)
    testbed.worker("notifications")
    notifications = Notification.objects.filter(actor_id=author.id, kind="post")
    return _compare_with_quiet(
        testbed,
        work=lambda: tweets.post_tweet(user_id=author.id, content="The first snow."),
        has_ended=lambda: notifications.count() == NUM_BELLS,
    )


def prepare_auto_deletion(testbed: Testbed) -> Comparison:
    author, *followers = write_users("expiring", ACCOUNT_SIZE + 1)
    write_follows([(follower, author) for follower in followers])
    now = timezone.now()
    month_ago = now - timedelta(days=30)
    ids = range(first_id_at(month_ago), first_id_at(month_ago) + ACCOUNT_SIZE)
    Tweet.objects.bulk_create(
        (Tweet(id=id, user_id=author.id, content="Snow.", created_at=month_ago) for id in ids),
        batch_size=2000,
    )
    timelines.fill(testbed.redis, [follower.id for follower in followers[::10]])
    for service in ("tweets", "search", "notifications"):
        testbed.worker(service)
    return _compare_with_quiet(
        testbed,
        work=AutoDeletion(user_id=author.id, after_days=7, starts_at=now, due_at=now).save,
        has_ended=lambda: not Tweet.objects.filter(id=ids[-1]).exists() and _is_quiet(),
    )


def _compare_with_quiet(
    testbed: Testbed, *, work: Callable[[], object], has_ended: Callable[[], bool]
) -> Comparison:
    deliver = start_delivering(testbed, poll_seconds=_POLL_SECONDS)
    return Comparison(
        ours=lambda: Sample(_measure_during(work, deliver, has_ended)),
        baseline=lambda: Sample(_measure_during(lambda: None, deliver, _is_quiet)),
    )


def _measure_during(
    work: Callable[[], object], deliver: Callable[[], float], has_ended: Callable[[], bool]
) -> float:
    """Returns the p95 delivery time from the start of the work until its events are handled."""
    delays: list[float] = []
    with ThreadPoolExecutor(1) as thread:
        future = thread.submit(work)
        while len(delays) < _MIN_SAMPLES or not (future.done() and has_ended()):
            delays.append(deliver())
            if future.done():
                future.result()
        thread.submit(broker().close)
        thread.submit(connections.close_all)
    return statistics.quantiles(delays, n=20, method="inclusive")[-1]


def _is_quiet() -> bool:
    is_pending = OutboxEvent.objects.pending().exists()
    return not (is_pending or any(broker().depth(worker.queue) for worker in (SLICES, BULK)))


ROW = Row(
    name="bystander",
    quantity="tweet → in a follower's GET /feed, p95, during a large account's worst bulk work",
    baseline="the same on a quiet site",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=None,  # twice the baseline, which `describe` reports
    prepare=prepare,
    rounds=1,
    warm_up=False,
)

BELLS_ROW = replace(
    ROW,
    name="bells",
    quantity=f"tweet → in a follower's GET /feed, p95, while a tweet rings {NUM_BELLS:,} bells",
    prepare=prepare_bells,
)
AUTO_DELETION_ROW = replace(
    ROW,
    name="bystander_auto",
    quantity=f"tweet → in a follower's GET /feed, p95, while {ACCOUNT_SIZE:,} old tweets expire",
    prepare=prepare_auto_deletion,
)

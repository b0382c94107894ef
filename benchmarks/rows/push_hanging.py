"""The time from posting a reply until its push arrives at a server on the loopback interface."""

import itertools
import json
import random
import time
from collections.abc import Callable

from django.utils import timezone

from accounts.models import User
from benchmarks import push_server
from benchmarks.arrivals import POLL_SECONDS, find_p95, time_arrival
from benchmarks.datasets import token
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import bearer, request
from benchmarks.push_server import HANGING_PATH, HOST, PushServer
from benchmarks.samples import Sample, wait_until
from benchmarks.subscribers import REPLY, Subscribers
from benchmarks.testbed import Testbed
from media import handlers as media
from media.models import LinkPreview
from media.services.link_fetcher import CONCURRENCY_LIMIT_BY_FIELD
from messaging.broker import broker
from messaging.models import OutboxEvent
from messaging.watches import FAST_TICK_SECONDS
from notifications import handlers as notifications
from notifications.models import Push
from notifications.services.push_queue import RETRY_DELAYS
from tweets.models import Tweet

REPLIES_PER_ROUND = 20
NUM_HANGING = 100  # the number of push endpoints that hang, and also of linked pages


def prepare(testbed: Testbed) -> Comparison:
    """Measures the delay while other push endpoints and linked pages on the same host hang."""
    # Several ports are needed, because the fetcher limits the concurrent requests per origin.
    server = testbed.enter(push_server.serving(NUM_HANGING // CONCURRENCY_LIMIT_BY_FIELD["origin"]))
    endpoints = [f"{server.urls[0]}{HANGING_PATH}{number}" for number in range(NUM_HANGING)]
    subscribers = Subscribers.make("hanging", endpoints)
    testbed.defer(subscribers.unsubscribe)
    testbed.defer(LinkPreview.objects.all().delete)
    reply = _start_replying(testbed, server)
    # Only this worker has link previews turned on, so links in other benchmarks' tweets are never
    # fetched.
    testbed.worker("media", LINK_PREVIEWS="on", **server.environment)

    def all_hang() -> bool:
        _replace_ended_requests(server, subscribers)
        counts = server.count()
        return min(counts.hanging_pushes, counts.hanging_pages) >= NUM_HANGING

    def reply_while_all_hang() -> float:
        wait_until(all_hang, problem="too few requests hung", poll_seconds=POLL_SECONDS)
        return reply()

    return Comparison(ours=lambda: _p95(reply_while_all_hang))


def _start_replying(testbed: Testbed, server: PushServer) -> Callable[[], float]:
    """Returns a function that posts a reply and measures the ms until its push arrives."""
    subscribers = Subscribers.make("bystanding", [f"{server.urls[0]}/device"])
    testbed.defer(subscribers.unsubscribe)
    [key] = subscribers.notification_ids
    post = request(
        "POST",
        f"/tweet/{Tweet.objects.get(user_id=key.user_id).id}/reply",
        headers=bearer(token(User.objects.get(id=key.actor_id))),
        body=json.dumps({"content": REPLY}).encode(),
    )
    base_url, _ = testbed.web(testbed.grpc_environment)
    testbed.relay()
    _drop_earlier_events()
    testbed.worker("notifications", **server.environment)
    connection = testbed.connect(base_url)

    def reply() -> float:
        # The random pause keeps the replies out of step with the timers of the site's processes.
        time.sleep(random.uniform(0, FAST_TICK_SECONDS))
        return time_arrival(server, lambda: connection.fetch_json(post))

    return reply


def _drop_earlier_events() -> None:
    """Purges the events that earlier benchmarks left in the queues of workers they didn't run."""
    wait_until(lambda: not OutboxEvent.objects.pending().exists(), problem="the relay lags")
    for worker in (notifications.WORKER, media.WORKER):
        broker().purge(worker.queue)
    broker().close()  # an idle connection misses heartbeats


def _replace_ended_requests(server: PushServer, subscribers: Subscribers) -> None:
    """Queues a new push or link preview for each hanging request that has timed out.

    A request times out after ten seconds. Each push is created at its last attempt, so that retries
    do not pile up.
    """
    now = timezone.now()
    pushing_ids = set(Push.objects.values_list("subscription_id", flat=True))
    Push.objects.bulk_create(
        Push(
            subscription_id=subscription.id,
            notification_id=id,
            user_id=subscription.user_id,
            host=HOST,
            due_at=now,
            num_failures=len(RETRY_DELAYS),
        )
        for subscription, id in zip(
            subscribers.subscriptions, subscribers.notification_ids.values(), strict=True
        )
        if subscription.id not in pushing_ids
    )
    fetching_ids = set(LinkPreview.objects.exclude(due_at=None).values_list("user_id", flat=True))
    LinkPreview.objects.bulk_create(
        LinkPreview(
            url=f"https://{HOST}:{port}{HANGING_PATH}{subscription.id}",
            origin=f"{HOST}:{port}",
            user_id=subscription.user_id,
            asked_at=now,
            due_at=now,
        )
        for subscription, port in zip(subscribers.subscriptions, itertools.cycle(server.ports))
        if subscription.user_id not in fetching_ids
    )


def _p95(reply: Callable[[], float]) -> Sample:
    return find_p95(reply() for _ in range(REPLIES_PER_ROUND))


ROW = Row(
    name="push_hanging",
    quantity="reply → its push, p95, while 100 other endpoints and 100 linked pages hang",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=500,
    prepare=prepare,
    rounds=3,
)

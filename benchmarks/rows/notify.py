from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import batched

from django.db import connections
from django.utils import timezone

from benchmarks import events
from benchmarks.cpu import Meter, is_process
from benchmarks.datasets import write_tweets
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample
from benchmarks.stopwatch import Stopwatch
from benchmarks.testbed import Testbed
from common.database.transactions import alias
from common.ids import new_ids
from messaging.events import TweetLiked
from messaging.worker import Delivery
from notifications.handlers import BATCH_SIZE, WORKER
from notifications.models import Group, Inbox, Notification
from tweets.models import Like, Tweet


def prepare(testbed: Testbed) -> Comparison:
    """Measures how fast the notifications worker's handler processes 10,000 likes of a tweet."""
    user_ids = testbed.popular_author.follower_ids
    [tweet] = write_tweets([testbed.popular_author.author_id])
    Like.objects.bulk_create([Like(tweet=tweet, user_id=id) for id in user_ids], batch_size=2000)
    batches = list(batched(_deliveries(tweet, user_ids), BATCH_SIZE))

    handle = partial(events.handle, WORKER, batches)

    def insert() -> None:
        with connections[alias("notifications")].cursor() as cursor:
            for statement in statements:
                cursor.execute(statement)

    def rate(work: Callable[[], None]) -> Sample:
        for model in (Notification, Group, Inbox):
            model.objects.all().delete()
        watch = Stopwatch(meter, include_self=True)
        work()
        sample = watch.stop(len(user_ids))
        if Notification.objects.count() != len(user_ids):
            raise CheckFailed("there are more or fewer notifications than likes")
        return sample

    statements = _statements(tweet, user_ids)
    meter = _meter_connection()
    return Comparison(ours=lambda: rate(handle), baseline=lambda: rate(insert))


def _meter_connection() -> Meter | None:
    """Returns a meter for our PostgreSQL backend, the only other process that does work.

    Returns None if PostgreSQL runs in a container.
    """
    with connections[alias("notifications")].cursor() as cursor:
        cursor.execute("SELECT pg_backend_pid()")
        [pid] = cursor.fetchone()
    return Meter([pid]) if is_process(pid, "postgres") else None


def _deliveries(tweet: Tweet, user_ids: Sequence[int]) -> Iterator[Delivery]:
    for number, user_id in enumerate(user_ids):
        event = TweetLiked(
            tweet_id=tweet.id, user_id=user_id, author_id=tweet.user_id, at=timezone.now()
        )
        yield events.delivery(number, event)


def _statements(tweet: Tweet, user_ids: Sequence[int]) -> list[str]:
    """Returns statements that insert the same rows as the handler, with the same batch size."""
    rows = [
        f"({id}, 1, {user_id}, {tweet.user_id}, 'like', 0)"
        for id, user_id in zip(new_ids(len(user_ids)), user_ids, strict=True)
    ]
    into = "INSERT INTO notifications_notification (id, group_id, actor_id, user_id, kind, state)"
    return [f"{into} VALUES {', '.join(batch)}" for batch in batched(rows, BATCH_SIZE)]


ROW = Row(
    name="notify",
    quantity="likes of one tweet that the worker's handler turns into notifications",
    baseline="the bare INSERTs",
    unit="likes/s",
    criterion=Criterion.MIN_RATIO,
    goal=0.50,
    prepare=prepare,
    rounds=11,
)

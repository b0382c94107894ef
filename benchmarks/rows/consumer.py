import threading
from collections.abc import Callable, Sequence
from functools import partial

from benchmarks import amqp
from benchmarks.events import make_created_event, message
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample
from benchmarks.server_pids import RABBITMQ
from benchmarks.testbed import Testbed
from common.ids import new_ids
from messaging.broker import broker
from messaging.events import TweetCreated
from messaging.worker import Worker

MESSAGES_PER_ROUND = 10_000
QUEUE = "benchmark"


def prepare(testbed: Testbed) -> Comparison:
    broker().declare([Worker(queue=QUEUE, handlers={"tweet.created": lambda events: None})])
    testbed.defer(_delete_queue)

    def measure(consume: Callable[[], set[int] | set[str]]) -> Sample:
        ids = set(new_ids(MESSAGES_PER_ROUND))
        amqp.publish("", QUEUE, [message(make_created_event(id, id)) for id in ids])
        watch = testbed.start_stopwatch(RABBITMQ, include_self=True)
        seen_ids = consume()
        sample = watch.stop(MESSAGES_PER_ROUND)
        if {int(id) for id in seen_ids} != ids or broker().depth(QUEUE):
            raise CheckFailed("the consumer missed a message or did not acknowledge it")
        return sample

    bare = partial(amqp.consume, QUEUE, MESSAGES_PER_ROUND)
    return Comparison(ours=lambda: measure(_consume), baseline=lambda: measure(bare))


def _delete_queue() -> None:
    with amqp.open_channel() as channel:
        channel.queue_delete(QUEUE)


def _consume() -> set[int]:
    """Runs our consumer with a handler that only collects the ids."""
    seen_ids: set[int] = set()
    stop = threading.Event()

    def collect(events: Sequence[TweetCreated]) -> None:
        seen_ids.update(event.id for event in events)
        if len(seen_ids) == MESSAGES_PER_ROUND:
            stop.set()

    broker().consume(Worker(queue=QUEUE, handlers={"tweet.created": collect}), stop)
    return seen_ids


ROW = Row(
    name="consumer",
    quantity="messages consumed by a handler that does nothing",
    baseline="pika, prefetch 1000, one ack per 100",
    unit="messages/s",
    criterion=Criterion.MIN_RATIO,
    goal=0.90,
    prepare=prepare,
    rounds=11,
)

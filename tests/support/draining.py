"""Runs the relay and the workers in the test's thread, with few requests to the broker."""

from dataclasses import replace

from common.database.transactions import aliases
from messaging.broker import broker
from messaging.models import OutboxEvent
from messaging.relay import relay_all
from messaging.worker import Worker, workers


def drain() -> None:
    """Runs the relay and the workers until the outbox and every queue are empty."""
    while True:
        routing_keys = _list_pending()
        relayed = relay_all(broker())
        # If nothing was relayed, check every queue, because tests and handlers also publish
        # directly to the broker.
        due = [
            worker
            for worker in workers().values()
            if not relayed or not routing_keys.isdisjoint(worker.handlers)
        ]
        if not relayed + sum(map(_run_once, due)):
            return


def _list_pending() -> set[str]:
    pending = OutboxEvent.objects.pending().values_list("routing_key", flat=True)
    return {key for using in aliases() for key in pending.using(using)}


def _run_once(worker: Worker) -> int:
    """Handles one batch from the worker's queue, and returns its size.

    It skips an empty queue, because RabbitMQ writes even an empty read to the queue's log.
    """
    depth = broker().depth(worker.queue)
    return depth and broker().run_once(replace(worker, batch=min(depth, worker.batch)))

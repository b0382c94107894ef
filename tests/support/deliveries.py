"""Delivers events to workers in any order, in batches of any size, and to two workers at once."""

import random
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import groupby
from threading import Barrier

from django.db import connections
from django.test import TestCase
from django.utils import timezone
from hypothesis import strategies as st

from common.errors import Unavailable
from messaging.models import OutboxEvent
from messaging.worker import Delivery, Worker

# A worker, and a queue message that is addressed to it.
Message = tuple[Worker, Delivery]
Batch = tuple[Worker, list[Delivery]]

# Hypothesis draws only the seed, because the number of messages to shuffle can vary between runs.
shufflers = st.randoms(use_true_random=True)


def pending(*workers: Worker) -> list[Message]:
    """Returns the unsent events of the outbox, oldest first. Marks them as sent."""
    rows = list(OutboxEvent.objects.pending())
    OutboxEvent.objects.pending().update(published_at=timezone.now())
    return [
        (worker, Delivery(tag=row.id, message_id=str(row.id), routing_key=key, body=body))
        for row in rows
        for key, body in [(row.routing_key, row.body.encode())]
        for worker in workers
        if key in worker.handlers
    ]


def split_into_batches(messages: Sequence[Message], rng: random.Random) -> list[Batch]:
    """Splits the messages into batches of any size, each for one worker."""
    batches: list[Batch] = []
    remaining_messages = list(messages)
    while remaining_messages:
        size = rng.randint(1, len(remaining_messages))
        for worker, group in groupby(remaining_messages[:size], key=lambda pair: pair[0]):
            batches.append((worker, [delivery for _, delivery in group]))
        remaining_messages = remaining_messages[size:]
    return batches


def handle(batches: Sequence[Batch]) -> None:
    """Handles the batches. As after an outage, a batch is retried if it raises `Unavailable`."""
    for worker, batch in batches:
        for _ in range(20):
            try:
                assert worker.process(batch) == set()
            except Unavailable:  # a deadlock of two workers: the database aborts one
                continue
            break
        else:
            raise AssertionError(f"{worker.queue} was interrupted 20 times")


def handle_at_once(orders: Sequence[list[Batch]]) -> None:
    """Handles each sequence of batches in its own thread. All threads start together."""
    barrier = Barrier(len(orders))

    def run(batches: list[Batch]) -> None:
        barrier.wait()
        try:
            handle(batches)
        finally:
            connections.close_all()

    with ThreadPoolExecutor(len(orders)) as pool:
        for future in [pool.submit(partial(run, batches)) for batches in orders]:
            future.result()


class Backlog:
    """The workers' pending events. It delivers them repeatedly and in random order."""

    def __init__(self, *workers: Worker) -> None:
        self._workers = workers
        self._messages: list[Message] = []

    def handle_some(self, rng: random.Random) -> None:
        """Handles a part of the messages, half of them twice. Redelivers some of them later."""
        self._messages += pending(*self._workers)
        rng.shuffle(self._messages)
        handled = self._messages[: rng.randint(0, len(self._messages))]
        handle(split_into_batches(handled + handled[::2], rng))
        self._messages = self._messages[len(handled) :] + handled[::3]

    def handle_all(self, rng: random.Random) -> None:
        """Handles all events twice, including the further events that the handlers publish."""
        while remaining := self._take_twice():
            rng.shuffle(remaining)
            with TestCase.captureOnCommitCallbacks(execute=True):  # callbacks invalidate the cache
                handle(split_into_batches(remaining, rng))

    def handle_all_at_once(self, rngs: Sequence[random.Random]) -> None:
        """Two workers handle all messages, each in an order of its own."""
        while remaining := self._take_twice():
            orders = []
            for rng in rngs:
                rng.shuffle(remaining)
                orders.append(split_into_batches(remaining, rng))
            handle_at_once(orders)

    def _take_twice(self) -> list[Message]:
        remaining, self._messages = self._messages + pending(*self._workers), []
        return remaining * 2

"""Pipelines batches of commands on one connection to one node."""

from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Any

import redis

from common.redis.client import Value
from common.redis.nodes import Node
from common.redis.replies import classify_failure

# A command has its name, then its key. A script has its SHA-1 and number of keys in between.
Command = tuple[Value, ...]

# This many commands are sent to a node at once. Two such windows are in flight: Python packs one
# while Redis works on the other.
WINDOW_SIZE = 1000

# Types of replies that are not errors.
_SUCCESS_TYPES = frozenset({int, bytes, list, type(None)})


@dataclass(slots=True)
class Batch:
    """Commands for one node."""

    node: Node
    payload: bytes  # in Redis' wire format
    positions: Sequence[int]  # the commands' indexes in the caller's list
    command: Callable[[int], Command]  # returns the command at a position, for retries
    is_write: bool


class Lane:
    """The pipeline to one node. It groups batches into windows, and keeps two windows in flight."""

    def __init__(self, node: Node, stack: ExitStack) -> None:
        self.failed_batches: list[tuple[Batch, list[Any]]] = []  # batches with commands to retry
        self._unsent: list[Batch] = []
        self._num_unsent = 0
        self._sent: deque[list[Batch]] = deque()
        self._has_resent = False
        self._failure: Exception | None = None  # the reply to all further commands
        try:
            self._connection = stack.enter_context(node.connection())
        except redis.ConnectionError as error:
            self._failure = error
        else:
            stack.callback(self._abandon)

    def add(self, batch: Batch) -> Iterator[tuple[Batch, list[Any]]]:
        self._unsent.append(batch)
        self._num_unsent += len(batch.positions)
        if self._num_unsent >= WINDOW_SIZE:
            self.send()
            while len(self._sent) > 1:
                yield from self._receive()

    def send(self) -> None:
        if not self._unsent:
            return
        window, self._unsent, self._num_unsent = self._unsent, [], 0
        self._sent.append(window)
        if not self._failure:
            self._connection.has_written |= any(batch.is_write for batch in window)
            self._attempt(lambda: self._connection.send(_payload(window)))

    def finish(self) -> Iterator[tuple[Batch, list[Any]]]:
        self.send()
        while self._sent:
            yield from self._receive()

    def _receive(self) -> Iterator[tuple[Batch, list[Any]]]:
        count = sum(len(batch.positions) for batch in self._sent[0])
        replies = None
        while replies is None and not self._failure:
            replies = self._attempt(lambda: self._connection.receive(count))
        start = 0
        for batch in self._sent.popleft():
            size = len(batch.positions)
            batch_replies = replies[start : start + size] if replies else [self._failure] * size
            start += size
            if not _SUCCESS_TYPES.issuperset(map(type, batch_replies)) and any(
                map(classify_failure, batch_replies)
            ):
                self.failed_batches.append((batch, batch_replies))
            else:
                yield batch, batch_replies

    def _attempt[T](self, action: Callable[[], T]) -> T | None:
        """Returns the action's result, or None if the connection failed.

        If a reused connection broke, the lane resends its windows once, because Redis may have
        closed the connection while it was idle. After any other failure, all remaining commands
        fail.
        """
        was_in_use = self._connection.was_in_use
        try:
            return action()
        except redis.TimeoutError as error:
            self._failure = error
        except redis.ConnectionError as error:
            if was_in_use and not self._has_resent:
                self._has_resent = True
                self._attempt(lambda: self._connection.send(b"".join(map(_payload, self._sent))))
            else:
                self._failure = error
        return None

    def _abandon(self) -> None:
        """Closes the connection if replies are outstanding, which means that the caller failed."""
        if self._sent and not self._failure:
            self._connection.close()


def _payload(window: Sequence[Batch]) -> bytes:
    return b"".join(batch.payload for batch in window)

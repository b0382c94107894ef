"""Publishes a batch of messages and waits once for the confirms of all of them.

pika's blocking channel waits for the confirm of each message, so this uses a `SelectConnection`.
"""

import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import pika
from pika.spec import Basic, BasicProperties

from common.errors import Unavailable
from common.observability.metrics import PUBLISHERS_BLOCKED
from messaging.backends.rabbitmq.connections import CONNECT_SECONDS, reason
from messaging.backends.rabbitmq.messages import make_properties
from messaging.broker import EXCHANGE, Message

_CONFIRM_SECONDS = 10.0
_CLOSE_SECONDS = 2.0

# A message is identified by its id, its target queue and its body.
type _Key = tuple[str, str | None, bytes]


class _BufferedConnection(pika.SelectConnection):
    """Writes all frames of a `buffered` block at once.

    pika makes a system call for each of a message's three frames, which costs a fourth of the
    throughput or more. It has no public way to join them, so this overrides `_adapter_emit_data`,
    which pika documents for subclasses of `Connection`.
    """

    _buffer: list[bytes] | None = None

    @contextmanager
    def buffered(self) -> Iterator[None]:
        self._buffer = []
        try:
            yield
        finally:
            frames, self._buffer = self._buffer, None
            if frames and self.is_open:
                self._adapter_emit_data(b"".join(frames))

    def _adapter_emit_data(self, data: bytes) -> None:
        if self._buffer is None:
            super()._adapter_emit_data(data)  # type: ignore[misc]
        else:
            self._buffer.append(data)


class Publisher:
    """A connection in confirm mode.

    Its event loop runs in a thread of its own, so heartbeats find a dead connection between
    batches, too. Only one other thread may call its methods.

    A late confirm does not mean that the message is lost. During a memory or disk alarm RabbitMQ
    reads nothing from a connection that publishes, and processes the pending data once the alarm
    ends. So the publisher remembers the messages of a failed `publish`, and a repeated call waits
    for their confirms instead of publishing them again. `forget` clears the remembered messages.
    """

    def __init__(self, parameters: pika.URLParameters) -> None:
        self._changed = threading.Condition()
        self._error = ""
        self._alarm = ""  # why RabbitMQ is blocking publishers: low on memory or disk
        self._channel: Any = None
        self._tags: dict[_Key, int] = {}  # delivery tags of the messages since the last `forget`
        self._last_tag = 0
        self._oldest_tag = 1  # the first tag after the last multiple confirm
        self._unconfirmed_tags: set[int] = set()
        self._refused_tags: set[int] = set()
        self._connection = _BufferedConnection(
            parameters,
            on_open_callback=lambda connection: connection.channel(
                on_open_callback=self._on_channel_open
            ),
            on_open_error_callback=self._on_connection_close,
            on_close_callback=self._on_connection_close,
        )
        self._connection.add_on_connection_blocked_callback(
            lambda _, frame: self._set_alarm(frame.method.reason)
        )
        self._connection.add_on_connection_unblocked_callback(lambda *_: self._set_alarm(""))
        self._thread = threading.Thread(target=self._run, name="publisher", daemon=True)
        self._thread.start()
        with self._changed:
            self._changed.wait_for(lambda: self._last_tag or self._error, CONNECT_SECONDS)
        if not self._last_tag:
            error = self._error or f"no connection within {CONNECT_SECONDS:.0f} s"
            self.close()
            raise Unavailable(f"RabbitMQ: {error}")

    @property
    def is_open(self) -> bool:
        return not self._error

    @property
    def server_version(self) -> str:
        return str((self._connection.server_properties or {})["version"])

    def publish(self, messages: Sequence[Message]) -> list[Message]:
        """Publishes the messages. Returns those that were unroutable or refused by a full queue.

        Raises `Unavailable` during an alarm, or if the confirms take too long.
        """
        self.wait()
        new_messages = [message for message in messages if _key(message) not in self._tags]
        if new_messages:
            first_tag = self._oldest_tag = self._last_tag + 1
            self._last_tag += len(new_messages)
            self._unconfirmed_tags = set(range(first_tag, self._last_tag + 1))
            self._tags |= {
                _key(message): tag for tag, message in enumerate(new_messages, first_tag)
            }
            publish_arguments = [
                (*_destination(message), message.body, make_properties(message))
                for message in new_messages
            ]
            self._connection.ioloop.add_callback_threadsafe(lambda: self._send(publish_arguments))
            self.wait()
        return [message for message in messages if self._tags[_key(message)] in self._refused_tags]

    def forget(self) -> None:
        """Forgets the published messages, so that the next `publish` skips none of them."""
        self._tags = {}
        self._refused_tags = set()

    def wait(self) -> None:
        """Waits until RabbitMQ has confirmed all messages. Raises `Unavailable` like `publish`."""
        with self._changed:
            self._changed.wait_for(
                lambda: self._error or self._alarm or not self._unconfirmed_tags, _CONFIRM_SECONDS
            )
            if self._error:
                raise Unavailable(f"RabbitMQ: {self._error}")
            if self._unconfirmed_tags and self._alarm:
                raise Unavailable(f"RabbitMQ takes no messages: {self._alarm}")
            if self._unconfirmed_tags:
                raise Unavailable(f"RabbitMQ: no confirm within {_CONFIRM_SECONDS:.0f} s")

    def close(self) -> None:
        """Closes the connection. During an alarm, it returns without waiting for the close."""

        def close() -> None:
            if self._connection.is_open:
                self._connection.close()
            elif not self._connection.is_closing:
                self._connection.ioloop.stop()

        self._set_error("closed")
        self._connection.ioloop.add_callback_threadsafe(close)
        self._thread.join(0 if self._alarm else _CLOSE_SECONDS)

    # The following methods run in the thread of the event loop.

    def _run(self) -> None:
        try:
            self._connection.ioloop.start()
        finally:
            self._set_alarm("")
            self._set_error("its event loop ended")

    def _on_channel_open(self, channel: Any) -> None:
        channel.add_on_close_callback(self._on_channel_close)
        channel.add_on_return_callback(self._on_return)
        channel.confirm_delivery(self._on_confirm, callback=lambda _: self._probe())
        self._channel = channel

    def _probe(self) -> None:
        """Publishes an empty, unroutable message, to find out whether RabbitMQ has an alarm.

        RabbitMQ reports an alarm to a connection only when that connection publishes. With this
        probe, a new connection learns of the alarm before it sends any real message.
        """
        self._channel.basic_publish("", "", b"")
        with self._changed:
            self._last_tag = 1
            self._unconfirmed_tags = {1}
            self._changed.notify_all()

    def _send(self, messages: Sequence[tuple[str, str, bytes, BasicProperties]]) -> None:
        try:
            with self._connection.buffered():
                for exchange, routing_key, body, properties in messages:
                    self._channel.basic_publish(
                        exchange, routing_key, body, properties, mandatory=True
                    )
        except Exception as error:  # an uncaught error would end the thread
            self._on_channel_close(None, error)

    def _on_return(self, _: Any, method: Any, properties: BasicProperties, body: bytes) -> None:
        """Marks an unroutable message as refused. RabbitMQ still confirms it afterwards."""
        queue = None if method.exchange else method.routing_key
        tag = self._tags.get((str(properties.message_id or ""), queue, body))
        if tag is not None:
            self._refused_tags.add(tag)

    def _on_confirm(self, frame: Any) -> None:
        tag = frame.method.delivery_tag
        first_tag = self._oldest_tag if frame.method.multiple else tag
        if isinstance(frame.method, Basic.Nack):
            self._refused_tags.update(
                self._unconfirmed_tags.intersection(range(first_tag, tag + 1))
            )
        self._unconfirmed_tags.difference_update(range(first_tag, tag + 1))
        if frame.method.multiple:
            self._oldest_tag = tag + 1
        if not self._unconfirmed_tags:
            with self._changed:
                self._changed.notify_all()

    def _on_channel_close(self, _: Any, error: Any) -> None:
        self._set_error(reason(error))
        if self._connection.is_open:
            self._connection.close()

    def _on_connection_close(self, _: Any, error: Any) -> None:
        self._set_error(reason(error))
        self._connection.ioloop.stop()

    def _set_error(self, error: str) -> None:
        with self._changed:
            self._error = self._error or error
            self._changed.notify_all()

    def _set_alarm(self, alarm: str) -> None:
        PUBLISHERS_BLOCKED.inc(bool(alarm) - bool(self._alarm))
        with self._changed:
            self._alarm = alarm
            self._changed.notify_all()


def _key(message: Message) -> _Key:
    return message.message_id, message.queue, message.body


def _destination(message: Message) -> tuple[str, str]:
    """Returns the exchange and routing key. The default exchange, "", routes by queue name."""
    return ("", message.queue) if message.queue else (EXCHANGE, message.routing_key)

"""The WebSocket of live updates. `live.commands` reads the client's messages."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from typing import Any

from django.conf import settings

from live.authentication import PROTOCOL
from live.commands import Command, apply_command, serialize_error
from live.hub import hub
from live.positions import EventId
from live.subscriber import TOO_SLOW, ConnectionEnded, Event, Subscriber

# Events begin after the client's first message, which may say where to resume, or after this time.
START_SECONDS = 1.0
STALLED_SECONDS = 30.0


type Message = dict[str, Any]  # of ASGI


class LiveConsumer:
    """Serves a client that the handshake (`live.views.LiveView`) has authenticated."""

    def __init__(self, subscriber: Subscriber, send: Callable[[Message], Awaitable[None]]) -> None:
        self.subscriber = subscriber
        self.hub = hub()
        self.send = send
        self.timer: asyncio.TimerHandle | None = None
        self.send_task: asyncio.Task[None] | None = None

    async def run(
        self, protocols: Sequence[str], receive: Callable[[], Awaitable[Message]]
    ) -> None:
        """Returns when the connection has closed. `protocols` are those that the client offers."""
        try:
            while (message := await receive())["type"] != "websocket.disconnect":
                if message["type"] == "websocket.connect":
                    await self.accept(protocols)
                else:
                    await self._receive(
                        (message.get("text") or "").encode() or message.get("bytes") or b""
                    )
        finally:
            self._stop_timer()
            if self.send_task is not None:
                self.send_task.cancel()
            self.hub.leave(self.subscriber)

    async def accept(self, protocols: Sequence[str]) -> None:
        subprotocol = PROTOCOL if PROTOCOL in protocols else None
        await self.send({"type": "websocket.accept", "subprotocol": subprotocol})
        self.timer = asyncio.get_running_loop().call_later(START_SECONDS, self._start, None)

    async def _receive(self, content: bytes) -> None:
        if self.subscriber.has_ended:
            return  # ignore the messages that were still queued
        if len(content) > settings.MAX_BODY_BYTES:
            self.subscriber.end(1009, f"messages have {settings.MAX_BODY_BYTES} bytes at most")
            return
        await self.handle(content)

    async def handle(self, content: bytes) -> None:
        # On a busy server, the timer could otherwise fire before `resume` has been parsed.
        self._stop_timer()
        try:
            command = await self.hub.run(apply_command, self.subscriber, content)
        except Exception as error:
            self.subscriber.put_now(Event("error", serialize_error(error)))
            self._start(None)
            return
        self._apply(command)

    def _apply(self, command: Command) -> None:
        self.subscriber.is_brief = command.is_brief
        if self.send_task is None:
            self.subscriber.set_subscriptions(command.topics, command.watched_tweet_ids)
            self._start(command.resume)
            return
        self.hub.subscribe(self.subscriber, command.topics, command.watched_tweet_ids)
        if command.resume is not None:
            self.hub.reset(self.subscriber)  # too late to resume: newer events were already sent

    def _start(self, after: EventId | None) -> None:
        if self.send_task is None:
            self.send_task = asyncio.create_task(self._send_events(after))

    def _stop_timer(self) -> None:
        if self.timer is not None:
            self.timer.cancel()

    async def send_next(self) -> None:
        """Waits for an event, and sends it with those behind it. Raises `ConnectionEnded`."""
        event = await self.subscriber.next()
        async with asyncio.timeout(STALLED_SECONDS):
            while self.subscriber.has_waiting:
                await self.send({"type": "websocket.send", "text": event.text, "has_more": True})
                event = await self.subscriber.next()
            await self.send({"type": "websocket.send", "text": event.text})

    async def _send_events(self, after: EventId | None) -> None:
        try:
            await self.hub.join(self.subscriber, after)
            while True:
                await self.send_next()
        except ConnectionEnded as error:
            end = error
        except TimeoutError:
            end = TOO_SLOW
        except OSError:  # the client has gone
            return
        finally:
            self.hub.leave(self.subscriber)
        with suppress(OSError):  # the call may block if the client is not reading
            await self.send({"type": "websocket.close", "code": end.code, "reason": end.reason})

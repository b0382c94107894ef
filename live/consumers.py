"""The WebSocket of live updates. `live.commands` reads the client's messages."""

import asyncio
from contextlib import suppress
from typing import Any

from channels.consumer import get_handler_name
from channels.exceptions import StopConsumer
from channels.generic.websocket import AsyncWebsocketConsumer
from django.conf import settings

from live.authentication import PROTOCOL
from live.commands import Command, apply_command, serialize_error
from live.hub import hub
from live.positions import EventId
from live.subscriber import TOO_SLOW, ConnectionEnded, Event, Subscriber

# Events begin after the client's first message, which may say where to resume, or after this time.
START_SECONDS = 1.0
STALLED_SECONDS = 30.0


class LiveConsumer(AsyncWebsocketConsumer):
    """Serves a client that the handshake (`live.views.LiveView`) has authenticated."""

    def __init__(self, subscriber: Subscriber) -> None:
        super().__init__()
        self.subscriber = subscriber
        self.hub = hub()
        self.timer: asyncio.TimerHandle | None = None
        self.send_task: asyncio.Task[None] | None = None

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        try:
            await super().__call__(scope, receive, send)
        finally:
            self._stop_timer()
            if self.send_task is not None:
                self.send_task.cancel()
            self.hub.leave(self.subscriber)

    async def dispatch(self, message: dict[str, Any]) -> None:
        """Skips Channels' check of database connections, which takes a thread for each message."""
        await getattr(self, get_handler_name(message))(message)

    async def connect(self) -> None:
        await self.accept(PROTOCOL if PROTOCOL in self.scope["subprotocols"] else None)
        self.timer = asyncio.get_running_loop().call_later(START_SECONDS, self._start, None)

    async def websocket_disconnect(self, message: object) -> None:
        raise StopConsumer

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        content = (text_data or "").encode() or bytes_data or b""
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
                message: Any = {"type": "websocket.send", "text": event.text, "has_more": True}
                await self.base_send(message)
                event = await self.subscriber.next()
            await self.send(text_data=event.text)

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
            await self.close(code=end.code, reason=end.reason)

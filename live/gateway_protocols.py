"""Serves clients that use a gateway's streaming protocol, such as Mastodon's.

See `common.live.gateway_protocols`. These clients cannot resume, so if events are lost, the
connection is closed and the client has to reload. A change to a timeline does not close it, because
visibility is checked separately for each event.
"""

import asyncio
import time
from collections.abc import AsyncIterator, Collection, Sequence
from contextlib import suppress

from django.http import HttpRequest, StreamingHttpResponse

from common.errors import OUTAGES, ServiceError
from common.live import presence
from common.live.gateway_protocols import Client
from common.live.log import RESET
from live.commands import count_message
from live.consumers import STALLED_SECONDS, LiveConsumer
from live.hub import Hub, hub
from live.subscriber import ConnectionEnded, Event, Subscriber
from live.views import admit, check_streaming

_REFRESH_SECONDS = 60  # how often a client's topics are read again
# A comment line keeps the connection open, and shows the client that it is alive.
_SSE_COMMENT = b":\n"


class GatewayStream(StreamingHttpResponse):
    """A stream of server-sent events. A WebSocket consumer uses only its `subscriber`."""

    def __init__(self, subscriber: Subscriber) -> None:
        super().__init__(_stream(subscriber), content_type="text/event-stream")
        self.subscriber = subscriber


def connect(request: HttpRequest, client: Client) -> GatewayStream:
    """Opens a client's stream. Any origin may connect, because cookies are ignored."""
    check_streaming(request)
    subscriber = Subscriber(client.session, client.find_topics(), client=client)
    admit(subscriber)
    return GatewayStream(subscriber)


class GatewayConsumer(LiveConsumer):
    async def connect(self) -> None:
        assert self.subscriber.client
        await self.accept(self.subscriber.client.subprotocol)
        self._start(None)

    async def handle(self, content: bytes) -> None:
        try:
            frames, topics = await self.hub.run(_handle_message, self.subscriber, content)
        except (ServiceError, *OUTAGES):  # too many messages, or an outage
            self.subscriber.end(1013, "the message was not handled; connect again later")
            return
        self.hub.subscribe(self.subscriber, topics, ())
        self.subscriber.put_now(Event("response", frames=frames))

    async def send_next(self) -> None:
        for frame in (await _next_event(self.hub, self.subscriber)).frames:
            async with asyncio.timeout(STALLED_SECONDS):
                await self.send(text_data=frame)


async def _stream(subscriber: Subscriber) -> AsyncIterator[bytes]:
    current_hub = hub()
    try:
        await current_hub.join(subscriber, None)
        while True:
            event = await _next_event(current_hub, subscriber)
            if event.name in ("subscribed", "ping"):
                yield _SSE_COMMENT
            elif text := "".join(event.frames):
                yield text.encode()
    except ConnectionEnded:
        pass
    finally:
        current_hub.leave(subscriber)


async def _next_event(current_hub: Hub, subscriber: Subscriber) -> Event:
    """Waits for the next event, and refreshes the topics when due. Raises `ConnectionEnded`.

    The hub's pings wake an idle connection, too.
    """
    if time.monotonic() > subscriber.subscribed_at + _REFRESH_SECONDS:
        topics = previous_topics = subscriber.subscriptions
        with suppress(ServiceError, *OUTAGES):
            topics = await current_hub.run(_register, subscriber)
        if subscriber.subscriptions is previous_topics:  # the client has not changed them meanwhile
            current_hub.subscribe(subscriber, topics, ())
    event = await subscriber.next()
    if event.name == RESET:
        raise ConnectionEnded(1012, "updates were lost; connect again")
    return event


# These run in threads.


def _handle_message(
    subscriber: Subscriber, message: bytes
) -> tuple[Sequence[str], Collection[str]]:
    assert subscriber.client
    count_message(subscriber.viewer_id)
    return subscriber.client.handle_message(message), _register(subscriber)


def _register(subscriber: Subscriber) -> Collection[str]:
    assert subscriber.client
    topics = frozenset(subscriber.client.find_topics())
    presence.connect(subscriber.id, user_id=subscriber.viewer_id, topics=topics)
    return topics

"""The ASGI application. It serves live updates, and passes HTTP requests to WSGI."""

from typing import Any

from live.consumers import LiveConsumer
from live.gateway_protocols import GatewayConsumer
from twitter_project.server.interfaces import Receive, Scope, Send
from twitter_project.server.sending import encode_headers
from twitter_project.server.threaded_wsgi import ThreadedWSGI


class Handler:
    def __init__(self, wsgi_application: Any, threads: int) -> None:
        """`threads` is the number of threads for HTTP requests and WebSocket handshakes."""
        self._http = ThreadedWSGI(wsgi_application, threads)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            await self._http(scope, receive, send)
        elif scope["type"] == "websocket":
            await self._handle_handshake(scope, receive, send)

    async def _handle_handshake(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Passes a WebSocket's GET through the middleware to its view, which may refuse it."""
        status, headers, content = await self._http.get_response(scope)
        subscriber = getattr(content, "subscriber", None)
        if subscriber is not None:
            consumer: Any = GatewayConsumer if subscriber.client else LiveConsumer
            await consumer(subscriber)(scope, receive, send)
            return
        response_head = {"status": status, "headers": encode_headers(headers)}
        await send({"type": "websocket.http.response.start", **response_head})
        await send({"type": "websocket.http.response.body", "body": b"".join(content)})

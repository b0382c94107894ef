"""Runs the live-updates server inside the test process, and provides clients for it."""

import asyncio
import json
import queue
import threading
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from types import MappingProxyType
from typing import Any
from urllib.parse import urlencode

from accounts.auth import tokens
from accounts.models import User
from live.hub import hub
from twitter_project.server.asgi_handler import Handler
from twitter_project.server.wsgi_handler import Handler as WSGIHandler

TIMEOUT_SECONDS = 30.0
Message = dict[str, Any]


class LiveProcess:
    """An event loop in a thread, with the application that the server runs."""

    def __init__(self) -> None:
        self.loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self._thread.start()
        self.application = Handler(WSGIHandler(), threads=2)

    def kill(self) -> None:
        """Drops all connections."""
        asyncio.run_coroutine_threadsafe(self._end(), self.loop).result(TIMEOUT_SECONDS)
        self.loop.call_soon_threadsafe(self.loop.stop)
        self._thread.join(TIMEOUT_SECONDS)
        self.loop.close()

    async def _end(self) -> None:
        hub().stop()
        others = asyncio.all_tasks() - {asyncio.current_task()}
        for task in others:
            task.cancel()
        await asyncio.gather(*others, return_exceptions=True)


@contextmanager
def live_process() -> Iterator[LiveProcess]:
    process = LiveProcess()
    try:
        yield process
    finally:
        process.kill()


class Connection:
    """One connection to the application, without a network."""

    def __init__(self, process: LiveProcess, scope: dict[str, Any]) -> None:
        self._loop = process.loop
        self._inbox: asyncio.Queue[Message] = asyncio.Queue()
        self._sent: queue.SimpleQueue[Message | None] = queue.SimpleQueue()
        self._reads = asyncio.Event()
        self._reads.set()
        running = process.application(scope, self._inbox.get, self._send)
        self._task = asyncio.run_coroutine_threadsafe(running, process.loop)
        self._task.add_done_callback(lambda _: self._sent.put(None))

    async def _send(self, message: Message) -> None:
        await self._reads.wait()
        self._sent.put(message)

    def stop_reading(self) -> None:
        """Blocks the application's sends, as a client with a full receive buffer would."""
        self._loop.call_soon_threadsafe(self._reads.clear)

    def read_again(self) -> None:
        self._loop.call_soon_threadsafe(self._reads.set)

    def send_to_app(self, message: Message) -> None:
        self._loop.call_soon_threadsafe(self._inbox.put_nowait, message)

    def receive(self, seconds: float = TIMEOUT_SECONDS) -> Message:
        """Returns the application's next message. Raises `EOFError` when it has ended."""
        message = self._sent.get(timeout=seconds)
        if message is None:
            with suppress(asyncio.CancelledError):
                self._task.result()
            raise EOFError
        return message


class Client:
    """A client of live updates, which tracks the id of its last event.

    `status` is the HTTP status of the handshake: 101, 200 or an error.
    """

    def __init__(
        self,
        process: LiveProcess,
        user: User | None,
        *,
        transport: str = "websocket",
        subscribe: Sequence[str] = ("home", "notifications"),
        watch: Sequence[int] = (),
        resume: str | None = None,
        brief: bool = False,
        says_nothing: bool = False,
        headers: Mapping[str, str] = MappingProxyType({}),
    ) -> None:
        self._is_websocket = transport == "websocket"
        self.last_id = resume
        request_headers = {"host": "localhost", **headers}
        if user is not None:
            request_headers["authorization"] = (
                f"Bearer {tokens.issue(User.objects.get(id=user.id)).token}"
            )
        if self._is_websocket:
            request_headers |= {"upgrade": "websocket"}
        elif resume is not None:
            request_headers["last-event-id"] = resume
        protocols = request_headers.get("sec-websocket-protocol", "")
        watched_ids = [str(id) for id in watch]
        query = urlencode({"subscribe": ",".join(subscribe), "watch": ",".join(watched_ids)})
        self._connection = Connection(
            process,
            {
                "type": "websocket" if self._is_websocket else "http",
                "http_version": "1.1",
                "scheme": "ws" if self._is_websocket else "http",
                "path": "/live" if self._is_websocket else "/live/events",
                "query_string": b"" if self._is_websocket else query.encode(),
                "headers": [
                    (name.encode(), value.encode()) for name, value in request_headers.items()
                ],
                "subprotocols": [name.strip() for name in protocols.split(",") if name],
                "client": ("127.0.0.1", 1),
                "server": ("127.0.0.1", 2),
                **({} if self._is_websocket else {"method": "GET"}),
            },
        )
        self._connection.send_to_app({"type": "websocket.connect"})
        self.opening = self._connection.receive()
        self.status = self.opening.get("status", 101)
        if self.status == 101 and not says_nothing:
            others = sorted({"home", "notifications"} - set(subscribe))
            self.say(
                subscribe=subscribe,
                unsubscribe=others,
                watch=watched_ids,
                resume=resume,
                brief=brief,
            )

    def say(self, **command: Any) -> None:
        self.say_text(json.dumps({name: value for name, value in command.items() if value}))

    def say_text(self, text: str) -> None:
        self._connection.send_to_app({"type": "websocket.receive", "text": text})

    def next_if_any(self) -> dict[str, Any] | None:
        """Returns the next event, or None if none arrives soon."""
        try:
            return self.next(0.02)
        except queue.Empty, EOFError:
            return None

    def next(self, seconds: float = TIMEOUT_SECONDS) -> dict[str, Any]:
        """Returns the next event that is not a ping. Pings do not extend the wait."""
        deadline = time.monotonic() + seconds
        while True:
            event = self._read(self._connection.receive(max(0, deadline - time.monotonic())))
            self.last_id = event["id"]
            if event["event"] != "ping":
                return event

    def _read(self, message: Message) -> dict[str, Any]:
        if message["type"] == "websocket.close":
            raise Closed(message["code"])
        if message["type"] == "websocket.send":
            event: dict[str, Any] = json.loads(message["text"])
            return event
        if not message.get("more_body"):
            raise Closed(None)
        id, name, data = message["body"].decode().strip().split("\n")
        event = json.loads(data.removeprefix("data: "))
        assert (id, name) == (f"id: {event['id']}", f"event: {event['event']}")
        return event

    def stop_reading(self) -> None:
        self._connection.stop_reading()

    def read_again(self) -> None:
        self._connection.read_again()

    def drop(self) -> None:
        """Simulates a lost connection."""
        kind = "websocket" if self._is_websocket else "http"
        self._connection.send_to_app({"type": f"{kind}.disconnect", "code": 1006})


class Closed(Exception):
    """The server closed the connection. `code` is the WebSocket close code, or None for SSE."""

    def __init__(self, code: int | None) -> None:
        super().__init__(code)
        self.code = code

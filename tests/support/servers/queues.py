"""A server whose threads a test can occupy, without a network."""

import asyncio
from collections.abc import Callable, Coroutine
from dataclasses import dataclass, field
from threading import Event
from typing import Any

from twitter_project.server.threaded_wsgi import ThreadedWSGI

FORM = "application/x-www-form-urlencoded"


@dataclass
class Client:
    received: asyncio.Queue[dict[str, Any]] = field(default_factory=asyncio.Queue)
    sent: list[dict[str, Any]] = field(default_factory=list)
    task: asyncio.Task[None] = field(init=False)

    async def send(self, message: dict[str, Any]) -> None:
        self.sent.append(message)

    def leave(self) -> None:
        self.received.put_nowait({"type": "http.disconnect"})

    async def read_status(self) -> int | None:
        await self.task
        return self.sent[0]["status"] if self.sent else None


class Site:
    """Has one thread for ordinary requests. A request with the query `hold` keeps its thread."""

    def __init__(self) -> None:
        self.served: list[str] = []
        self.release = Event()
        self.server = ThreadedWSGI(self._respond, threads=1)

    def _respond(self, environ: dict[str, Any], start: Any) -> list[bytes]:
        if environ["QUERY_STRING"] == "hold":
            self.release.wait()
        else:
            self.served.append(environ["PATH_INFO"])
        start("200 OK", [])
        return [b""]

    def ask(
        self,
        line: str,
        body: bytes = b"",
        content_type: str = FORM,
        headers: dict[str, str] | None = None,
    ) -> Client:
        client = Client()
        client.received.put_nowait({"type": "http.request", "body": body})
        body_headers = {"content-length": str(len(body)), "content-type": content_type}
        scope = make_scope(line, body_headers | (headers or {}))
        client.task = asyncio.create_task(self.server(scope, client.received.get, client.send))
        return client


def make_scope(line: str, headers: dict[str, str]) -> dict[str, Any]:
    method, url = line.split()
    path, _, query = url.partition("?")
    return {
        "method": method,
        "path": path,
        "query_string": query.encode(),
        "headers": [(name.encode(), value.encode()) for name, value in headers.items()],
        "http_version": "1.1",
        "scheme": "http",
    }


def play(story: Callable[[Site], Coroutine[Any, Any, None]]) -> None:
    site = Site()
    try:
        asyncio.run(asyncio.wait_for(story(site), 30))
    finally:
        site.release.set()

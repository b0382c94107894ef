"""The one process waits for a small body without a thread, and never takes a part for the whole."""

import asyncio
from typing import Any

import pytest

from twitter_project.server import receiving, threaded_wsgi

PART = {"type": "http.request", "body": b"text=half", "more_body": True}
END = {"type": "http.request", "body": b" and half"}


def read_chunks(*messages: dict[str, Any]) -> bytes:
    """Returns the body that the application can read."""
    received: asyncio.Queue[dict[str, Any]] = asyncio.Queue()
    for message in messages:
        received.put_nowait(message)
    bodies = []

    def application(environ: dict[str, Any], start: Any) -> list[bytes]:
        bodies.append(environ["wsgi.input"].read(100))
        start("200 OK", [])
        return [b""]

    scope = {"method": "POST", "path": "/tweet", "query_string": b"", "scheme": "http"}
    scope |= {"http_version": "1.1", "headers": [(b"transfer-encoding", b"chunked")]}
    server = threaded_wsgi.ThreadedWSGI(application, threads=1)
    asyncio.run(server(scope, received.get, asyncio.Queue().put))
    return bodies[0]


def test_the_parts_are_joined() -> None:
    assert read_chunks(PART, END) == b"text=half and half"


def test_the_body_of_a_client_that_left_cannot_be_read() -> None:
    with pytest.raises(OSError, match="incomplete"):
        read_chunks(PART, {"type": "http.disconnect"})


def test_the_wait_for_a_body_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(receiving, "STALLED_SECONDS", 0)

    with pytest.raises(OSError, match="incomplete"):
        read_chunks(PART)

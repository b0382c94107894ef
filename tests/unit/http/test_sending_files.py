"""A file takes few turns in the threads' queue, and its last bytes end the response."""

import asyncio
from io import BytesIO
from typing import Any

import pytest
from django.http import FileResponse

from twitter_project.server.sending import BATCH_BYTES
from twitter_project.server.threaded_wsgi import ThreadedWSGI

pytestmark = pytest.mark.django_db  # closing a response checks the thread's connections


def download(file: BytesIO, *, leaves: bool = False) -> list[tuple[bytes, bool, bool]]:
    """Returns each chunk, with whether more follow and whether the file was closed by then."""
    chunks = []
    received: asyncio.Queue[dict[str, Any]] = asyncio.Queue()

    def application(environ: dict[str, Any], start: Any) -> FileResponse:
        start("200 OK", [])
        return FileResponse(file)

    async def send(message: dict[str, Any]) -> None:
        if message["type"] == "http.response.body":
            chunks.append((message.get("body", b""), message.get("more_body", False), file.closed))
        if leaves:
            received.put_nowait({"type": "http.disconnect"})

    scope = {"method": "GET", "path": "/static/a.js", "query_string": b"", "headers": []}
    scope |= {"http_version": "1.1", "scheme": "http"}
    asyncio.run(ThreadedWSGI(application, threads=1)(scope, received.get, send))
    return chunks


@pytest.mark.parametrize("size", [0, 10, BATCH_BYTES])
def test_a_small_file_is_read_and_closed_before_it_is_sent(size: int) -> None:
    assert download(BytesIO(b"a" * size)) == [(b"a" * size, False, True)]


@pytest.mark.parametrize("last_size", [1, BATCH_BYTES])
def test_the_last_bytes_of_a_large_file_end_the_response(last_size: int) -> None:
    first, last = b"a" * BATCH_BYTES, b"b" * last_size
    assert download(BytesIO(first + last)) == [(first, True, False), (last, False, True)]


def test_the_file_of_a_client_that_left_is_closed_unread() -> None:
    file = BytesIO(b"a" * 10 * BATCH_BYTES)
    assert len(download(file, leaves=True)) <= 2
    assert file.closed

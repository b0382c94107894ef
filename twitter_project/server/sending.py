"""Sends the response of the WSGI application from the event loop."""

import asyncio
from collections.abc import Iterator
from contextlib import aclosing
from typing import Any

from twitter_project.server.interfaces import STALLED_SECONDS, Headers, Receive, Response, Send
from twitter_project.server.thread_pool import ThreadPool

# A thread reads this much of a file in one turn. That covers static files and most previews, and
# a slow client keeps about as much in memory.
BATCH_BYTES = 512 * 1024
_BLOCK_BYTES = 128 * 1024


class FileReader:
    """Reads Django's response for a file in batches, and closes it with the last batch.

    It reads one block ahead, so the last batch also ends the response. A client that has all bytes
    reuses the connection at once, and a busy connection refuses a WebSocket's handshake.
    """

    def __init__(self, response: Any) -> None:
        response.block_size = _BLOCK_BYTES
        self._response = response
        self._blocks: Iterator[bytes] = iter(response)
        self._next_block = b""
        self.batch = b""
        self.is_closed = False

    def read_batch(self) -> None:
        blocks, size = [self._next_block], len(self._next_block)
        try:
            for block in self._blocks:
                if size >= BATCH_BYTES:
                    self.batch, self._next_block = b"".join(blocks), block
                    return
                blocks.append(block)
                size += len(block)
        except BaseException:
            self.close()
            raise
        self.batch = b"".join(blocks)
        self.close()

    def close(self) -> None:
        self.is_closed = True
        self._response.close()


def read_first_batch(content: Any) -> Any:
    """Returns a small file as a list of bytes, and a larger one as a `FileReader`. It blocks."""
    if isinstance(content, list) or content.is_async:
        return content
    reader = FileReader(content)
    reader.read_batch()
    return [reader.batch] if reader.is_closed else reader


def encode_headers(headers: Headers) -> list[tuple[bytes, bytes]]:
    # Values are stripped, because Django's Set-Cookie values begin with a space.
    return [(name.encode("latin-1"), value.strip().encode("latin-1")) for name, value in headers]


async def send_head(status: int, headers: Headers, send: Send) -> None:
    encoded = encode_headers(headers)
    await send({"type": "http.response.start", "status": status, "headers": encoded})


async def send_response(response: Response, pool: ThreadPool, receive: Receive, send: Send) -> None:
    """Sends any response. `pool` reads the further batches of a large file."""
    status, headers, content = response
    await send_head(status, headers, send)
    if isinstance(content, list):
        await send({"type": "http.response.body", "body": b"".join(content)})
    elif isinstance(content, FileReader):
        await _send_file(content, pool, receive, send)
    else:
        await _send_until_disconnected(content, receive, send)


async def _send_file(reader: FileReader, pool: ThreadPool, receive: Receive, send: Send) -> None:
    disconnect = asyncio.create_task(wait_for_disconnect(receive))
    try:
        while not reader.is_closed:
            await send_chunk(reader.batch, send)
            if disconnect.done():
                return
            await pool.run(reader.read_batch)
        await send_chunk(reader.batch, send, is_last=True)
    finally:
        disconnect.cancel()
        if not reader.is_closed:
            await pool.run(reader.close)


async def _send_until_disconnected(response: Any, receive: Receive, send: Send) -> None:
    """Sends the chunks of an asynchronous stream, without a thread."""

    async def send_all() -> None:
        async with aclosing(response.streaming_content) as chunks:
            async for chunk in chunks:
                await send_chunk(chunk, send)
        await send({"type": "http.response.body"})

    send_task = asyncio.create_task(send_all())
    disconnect_task = asyncio.create_task(wait_for_disconnect(receive))
    try:
        await asyncio.wait({send_task, disconnect_task}, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in (send_task, disconnect_task):
            task.cancel()
        await asyncio.gather(send_task, disconnect_task, return_exceptions=True)
        response.close()


async def send_chunk(chunk: bytes, send: Send, *, is_last: bool = False) -> None:
    async with asyncio.timeout(STALLED_SECONDS):
        await send({"type": "http.response.body", "body": chunk, "more_body": not is_last})


async def wait_for_disconnect(receive: Receive) -> None:
    while (await receive())["type"] != "http.disconnect":
        pass

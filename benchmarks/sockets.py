"""Reads many WebSockets in one event loop. It searches the raw bytes without parsing frames."""

import asyncio
import time
from collections.abc import Callable, Coroutine, Iterable
from urllib.parse import urlsplit

from benchmarks.samples import CheckFailed

_HANDSHAKE = (
    "GET /live HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
    "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
    "Authorization: Bearer {token}\r\n\r\n"
)
_MAX_CONCURRENT_HANDSHAKES = 250  # each waits a second for its greeting
_DEADLINE_SECONDS = 30.0


class _Socket(asyncio.Protocol):
    def __init__(self) -> None:
        self._received = b""
        self._text = b""
        self._text_arrived = asyncio.Event()
        self.transport: asyncio.Transport | None = None

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self.transport = transport

    def data_received(self, data: bytes) -> None:
        self._received += data
        if self._text in self._received:
            self._text_arrived.set()

    def look_for(self, text: bytes) -> None:
        self._received, self._text = b"", text
        self._text_arrived.clear()

    async def wait_for_text(self) -> None:
        await self._text_arrived.wait()


class Sockets:
    """One connection per access token. Each is ready once it has received `greeting`."""

    def __init__(self, base_url: str, tokens: Iterable[str], *, greeting: str) -> None:
        self._loop = asyncio.new_event_loop()
        url = urlsplit(base_url)
        self._host, self._port = str(url.hostname), int(url.port or 80)
        self._greeting = greeting.encode()
        self._sockets: list[_Socket] = []
        self._run(self._open(tokens))

    def _run[T](self, work: Coroutine[None, None, T]) -> T:
        try:
            return self._loop.run_until_complete(asyncio.wait_for(work, _DEADLINE_SECONDS * 4))
        except TimeoutError:
            raise CheckFailed("a socket did not get its text") from None

    async def _open(self, tokens: Iterable[str]) -> None:
        slots = asyncio.Semaphore(_MAX_CONCURRENT_HANDSHAKES)

        async def connect(token: str) -> None:
            async with slots:
                _, socket = await self._loop.create_connection(_Socket, self._host, self._port)
                socket.look_for(self._greeting)
                assert socket.transport
                socket.transport.write(_HANDSHAKE.format(token=token).encode())
                await socket.wait_for_text()
                self._sockets.append(socket)

        await asyncio.gather(*map(connect, tokens))

    def milliseconds_until_all_have(self, text: str, send: Callable[[str], object]) -> float:
        """Returns the time from the call of `send` with the text until the last socket has it."""
        for socket in self._sockets:
            socket.look_for(text.encode())

        async def wait() -> float:
            started_at = time.perf_counter()
            sending = self._loop.run_in_executor(None, send, text)
            for socket in self._sockets:
                await socket.wait_for_text()
            ended_at = time.perf_counter()
            await sending
            return (ended_at - started_at) * 1000

        return self._run(wait())

    def close(self) -> None:
        for socket in self._sockets:
            if socket.transport:
                socket.transport.abort()
        self._loop.run_until_complete(asyncio.sleep(0))
        self._loop.close()

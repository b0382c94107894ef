"""A TCP proxy whose connections can be cut or stalled."""

import asyncio
import ssl
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from urllib.parse import urlsplit

from django.conf import settings

_CHUNK_BYTES = 65536


class Proxy:
    """Forwards connections from its loopback port, in a thread of its own.

    With an SSL context it accepts TLS and forwards plain text.
    """

    def __init__(
        self,
        target_port: int,
        *,
        target_host: str = "127.0.0.1",
        context: ssl.SSLContext | None = None,
        ip: str = "127.0.0.1",
    ) -> None:
        self._target = target_host, target_port
        self._open: set[asyncio.StreamWriter] = set()
        self._forwarding = asyncio.Event()
        self._forwarding.set()
        self._stall_after = self._reply = b""
        self._close_after = b""
        self._counted = b""
        self.connections = 0  # accepted so far
        self.count = 0  # occurrences of the data given to `start_counting`
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self._thread.start()
        self._server = self._call(asyncio.start_server(self._forward, ip, 0, ssl=context))
        self.port: int = self._server.sockets[0].getsockname()[1]

    def cut(self) -> int:
        """Aborts every connection. Returns their number."""

        async def cut() -> int:
            for writer in self._open:
                writer.transport.abort()
            return len(self._open) // 2

        return int(self._call(cut()))

    def close_after(self, data: bytes) -> None:
        """Closes each connection after it has forwarded `data`."""
        self._close_after = data

    def start_counting(self, data: bytes) -> None:
        """Starts counting how often clients send `data`."""
        self._counted, self.count = data, 0

    def stall(self, after: bytes = b"", *, reply: bytes = b"") -> None:
        """Stops forwarding, either at once or when the bytes `after` arrive.

        In the second case, those bytes are not forwarded either, and their sender gets `reply`.
        """

        async def stall() -> None:
            self._stall_after, self._reply = after, reply
            if not after:
                self._forwarding.clear()

        self._call(stall())

    def resume(self) -> None:
        async def resume() -> None:
            self._stall_after = b""
            self._forwarding.set()

        self._call(resume())

    def close(self) -> None:
        async def close() -> None:
            self._server.close()
            tasks = asyncio.all_tasks() - {asyncio.current_task()}
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

        self._call(close())
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    def _call(self, coroutine):
        return asyncio.run_coroutine_threadsafe(coroutine, self._loop).result(10)

    async def _forward(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            onward = await asyncio.open_connection(*self._target)
        except OSError:
            writer.transport.abort()
            return
        self.connections += 1
        pair = {writer, onward[1]}
        self._open |= pair
        with suppress(asyncio.CancelledError):  # `close` cancels this task
            await asyncio.gather(
                self._copy(reader, onward[1], back=writer, is_counted=True),
                self._copy(onward[0], writer, back=onward[1], is_counted=False),
            )
        self._open -= pair
        for side in pair:
            side.transport.abort()

    async def _copy(
        self,
        reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
        *,
        back: asyncio.StreamWriter,
        is_counted: bool,
    ) -> None:
        with suppress(OSError):
            while data := await reader.read(_CHUNK_BYTES):
                if is_counted and self._counted:
                    self.count += data.count(self._counted)
                if self._stall_after and self._stall_after in data:
                    self._forwarding.clear()
                    back.write(self._reply)
                await self._forwarding.wait()
                writer.write(data)
                await writer.drain()
                if self._close_after and self._close_after in data:
                    break
        writer.close()


@contextmanager
def rabbitmq_proxy() -> Iterator[tuple[str, Proxy]]:
    """Yields the URL of a proxy to the tests' RabbitMQ."""
    url = urlsplit(str(settings.RABBITMQ_URL))
    with closing(Proxy(url.port or 5672, target_host=str(url.hostname))) as proxy:
        address = f"{url.username}:{url.password}@127.0.0.1:{proxy.port}"
        yield url._replace(netloc=address).geturl(), proxy

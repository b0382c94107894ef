"""The baseline of live updates: forwards each Redis message to all sockets, and does nothing else.

`python -m benchmarks.broadcast URL CHANNEL` prints its port.
"""

import asyncio
import sys

from redis import asyncio as redis

_UPGRADE_RESPONSE = (
    b"HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n"
)
_TEXT_FRAME, _TWO_BYTE_LENGTH = 0x81, 126  # a frame's first two bytes


async def main(url: str, channel: str) -> None:
    writers: list[asyncio.StreamWriter] = []

    async def accept(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(_UPGRADE_RESPONSE)
        writers.append(writer)

    server = await asyncio.start_server(accept, "127.0.0.1", 0)
    pubsub = redis.Redis.from_url(url).pubsub(ignore_subscribe_messages=True)
    await pubsub.subscribe(channel)
    print(server.sockets[0].getsockname()[1], flush=True)
    async for message in pubsub.listen():
        text: bytes = message["data"]
        frame = bytes([_TEXT_FRAME, _TWO_BYTE_LENGTH]) + len(text).to_bytes(2, "big") + text
        for writer in writers:
            writer.write(frame)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))

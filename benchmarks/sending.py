"""Compares one of our senders with aiohttp alone, for the rows `push` and `federate`."""

import asyncio
import os
import ssl
from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from unittest.mock import patch

import aiohttp

from benchmarks.cpu import read_trees
from benchmarks.harness import Comparison
from benchmarks.push_server import PushServer
from benchmarks.samples import CheckFailed, Sample
from benchmarks.server_pids import POSTGRES, REDIS
from benchmarks.testbed import Testbed
from common.outgoing.client import Client

_SIZE_TOLERANCE = 0.1

Send = Callable[[], None]


def open_client(testbed: Testbed, server: PushServer) -> Client:
    """Returns our client. It can connect only to the server."""
    with patch.dict(os.environ, SSL_CERT_FILE=str(server.pem_file)):  # noqa: TID251 OpenSSL reads it
        return testbed.enter(closing(Client(may_connect=server.is_at)))


def open_session(
    testbed: Testbed, server: PushServer
) -> tuple[asyncio.AbstractEventLoop, aiohttp.ClientSession]:
    """Returns the baseline's event loop and session."""

    async def create_session() -> aiohttp.ClientSession:
        tls = ssl.create_default_context(cafile=server.pem_file)
        connector = aiohttp.TCPConnector(ssl=tls, limit=0)
        return aiohttp.ClientSession(connector=connector, cookie_jar=aiohttp.DummyCookieJar())

    loop = testbed.enter(closing(asyncio.new_event_loop()))
    session = loop.run_until_complete(create_session())
    testbed.defer(lambda: loop.run_until_complete(session.close()))
    return loop, session


def compare(
    testbed: Testbed, server: PushServer, send: Send, send_bare: Send, *, count: int
) -> Comparison:
    """Compares two functions, each of which must send `count` requests of about the same size."""
    sizes: dict[Send, int] = {}

    def rate(work: Send) -> Sample:
        """Measures one round, without the server's CPU time, which would dilute the ratio."""
        before, server_seconds = server.count(), _read_cpu(server)
        watch = testbed.start_stopwatch(POSTGRES, REDIS, include_self=True)
        work()
        sample = watch.stop(count)
        server_micros = (_read_cpu(server) - server_seconds) / count * 1e6
        after = server.count()
        if (num_requests := after.pushes - before.pushes) != count:
            raise CheckFailed(f"the server got {num_requests} requests instead of {count}")
        sizes[work] = after.body_bytes - before.body_bytes
        cost = sample.cost and replace(sample.cost, micros=sample.cost.micros - server_micros)
        return replace(sample, cost=cost)

    def check() -> None:
        if abs(sizes[send_bare] / sizes[send] - 1) > _SIZE_TOLERANCE:
            raise CheckFailed(f"the baseline sent {sizes[send_bare]} bytes, and we {sizes[send]}")

    return Comparison(ours=lambda: rate(send), baseline=lambda: rate(send_bare), check=check)


def _read_cpu(server: PushServer) -> float:
    return read_trees({"server": server.pid})["server"]

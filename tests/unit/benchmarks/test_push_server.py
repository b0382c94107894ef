from collections.abc import Iterator
from contextlib import closing

import pytest

from benchmarks.push_server import HANGING_PATH, PushServer, serving
from common.outgoing.client import Client, Post
from deploy.local.conditions import wait_until


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[PushServer]:
    with serving() as server:
        monkeypatch.setenv("SSL_CERT_FILE", str(server.pem_file))
        yield server


def test_it_counts_the_pushes_that_it_accepts(server: PushServer) -> None:
    with closing(Client(may_connect=server.is_at)) as client:
        response = client.post_all([Post(f"{server.urls[0]}/device", b"snow", {})])[0].result()

    counts = server.count()
    assert (response.status, counts.pushes, counts.body_bytes) == (201, 1, 4)


def test_a_request_hangs_until_its_client_leaves(server: PushServer) -> None:
    with closing(Client(may_connect=server.is_at)) as client:
        client.post_all([Post(f"{server.urls[0]}{HANGING_PATH}device", b"snow", {})])
        wait_until(lambda: server.count().hanging_pushes == 1)

    wait_until(lambda: server.count().hanging_pushes == 0)
    assert server.count().pushes == 0

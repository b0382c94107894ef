"""Pages, feeds and probes answer while the bucket hangs."""

import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from uuid import uuid4

import httpx
import pytest

from deploy.local.conditions import wait_until
from tests.support.factories import RegistrationFactory
from tests.support.features.uploads import tiny_image
from tests.support.servers.proxy import Proxy
from tests.support.servers.seaweedfs import connect, seaweedfs, variables  # noqa: F401 fixture
from tests.support.servers.serving import FAST_SIGNUP_ENV, Server, start, use_wsgi

pytestmark = pytest.mark.long

# Below the 20 s after which a request to the bucket gives up and frees its thread.
TIMEOUT_SECONDS = 12


@pytest.fixture
def proxy(seaweedfs: int) -> Iterator[Proxy]:  # noqa: F811
    with closing(Proxy(seaweedfs)) as opened:
        yield opened


@pytest.fixture(params=["asgi", "wsgi"])
def server(request: pytest.FixtureRequest, proxy: Proxy, tmp_path: Path) -> Iterator[Server]:
    bucket = f"test-{uuid4().hex}"
    connect(proxy.port).create_bucket(Bucket=bucket)
    environment = FAST_SIGNUP_ENV | variables(proxy.port, bucket)
    if request.param == "wsgi":
        environment |= use_wsgi(tmp_path)
    started = start("serve", tmp_path, "--no-seed", **environment)
    try:
        started.wait_until_ready()
        yield started
    finally:
        proxy.resume()
        started.process.terminate()
        started.process.wait()


def test_a_hanging_bucket_stops_only_files(server: Server, proxy: Proxy) -> None:
    with httpx.Client(base_url=server.address, timeout=TIMEOUT_SECONDS) as http:
        token = http.post("/users/register", json=RegistrationFactory()).json()["token"]
        http.headers["Authorization"] = f"Bearer {token}"
        upload = http.build_request("POST", "/media", files={"file": tiny_image()})
        body = upload.read()
        url = http.post("/media", files={"file": tiny_image()}, timeout=60).json()["media"]["url"]
        head = "".join(f"{name}: {value}\r\n" for name, value in upload.headers.items())
        waiting = [f"POST /media HTTP/1.1\r\n{head}\r\n".encode() + body] * 4
        waiting += [f"GET {url} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode()] * 24

        proxy.start_counting(b" HTTP/1.1\r\n")
        proxy.stall()
        with ExitStack() as connections:
            for sent in waiting:
                address = ("127.0.0.1", upload.url.port)
                connections.enter_context(socket.create_connection(address)).sendall(sent)
            wait_until(lambda: proxy.count >= 3)

            for path in ("/login", "/feed", "/ready"):
                assert http.get(path).status_code == 200, path
            assert http.post("/tweet", json={"content": "no picture"}).status_code == 200

            proxy.resume()
            wait_until(lambda: http.get(url).status_code == 200)

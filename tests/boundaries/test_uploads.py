"""Uploads that are large, slow, many or broken, on a real server."""

import os
import re
import socket
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing
from itertools import chain, repeat
from pathlib import Path
from select import select
from zipfile import ZipFile

import httpx
import pytest

from common.http.multipart import MAX_BYTES
from common.limits import media as limits
from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.probes import responds
from tests.boundaries.test_proxy import proxy_to
from tests.support.commands import ROOT
from tests.support.factories import RegistrationFactory
from tests.support.plugins.programs import need_proc
from tests.support.samples.archives import x_file, x_tweet
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, Server, start
from tests.support.visitors.uploading import (
    AFTER_FILE,
    BEFORE_FILE,
    CONTENT_TYPE,
    begin_upload,
    noise,
    read_status,
)

pytestmark = pytest.mark.slow

Headers = dict[str, str]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory, empty_data: Path) -> Iterator[Server]:
    folder = tmp_path_factory.mktemp("uploads")
    with start("serve", folder, "--no-seed", copy_of=empty_data, **FAST_SIGNUP_ENV) as server:
        yield server


@pytest.fixture(scope="module")
def dora(server: Server) -> Headers:
    return register(server.address)


def register(address: str) -> Headers:
    session = httpx.post(f"{address}/users/register", json=RegistrationFactory(), timeout=30)
    return {"Authorization": f"Bearer {session.json()['token']}"}


def upload(address: str, headers: Headers, file: bytes) -> httpx.Response:
    return httpx.post(f"{address}/media", files={"file": file}, headers=headers, timeout=30)


def upload_chunks(server: Server, headers: Headers, parts: Iterator[bytes]) -> httpx.Response:
    return httpx.post(
        f"{server.address}/media",
        content=chain([BEFORE_FILE], parts, [AFTER_FILE]),
        headers=headers | {"Content-Type": CONTENT_TYPE},
        timeout=60,
    )


@pytest.mark.long
def test_an_archive_may_be_larger_than_a_video(
    server: Server, dora: Headers, tmp_path: Path
) -> None:
    with (tmp_path / "archive.zip").open("w+b") as file:
        file.write(b"PK\3\4")
        file.seek(MAX_BYTES)  # a hole in place of videos
        with ZipFile(file, "w") as archive:
            archive.writestr("data/tweets.js", x_file(x_tweet(1)))
        answer = httpx.post(
            f"{server.address}/users/me/import",
            data={"visibility": "public"},
            files={"file": file},
            headers=dora,
            timeout=200,
        )

    assert (answer.status_code, answer.json()["job"]["content"]) == (202, "tweets")


def test_an_upload_needs_no_content_length(server: Server, dora: Headers) -> None:
    assert upload_chunks(server, dora, iter([noise()])).json()["media"]["width"] == 512


@pytest.mark.parametrize(
    ("path", "is_signed_in", "length", "status"),
    [
        ("/media", True, MAX_BYTES + 1, 422),
        ("/users/me/import", True, 2 * limits.MAX_ARCHIVE_BYTES, 422),
        ("/media", False, limits.MEGABYTE, 401),
        ("/compose", False, limits.MEGABYTE, 302),
        ("/settings/profile", False, limits.MEGABYTE, 302),
    ],
)
def test_an_upload_is_refused_before_its_first_byte(
    server: Server, dora: Headers, path: str, is_signed_in: bool, length: int, status: int
) -> None:
    with begin_upload(server.address, path, dora if is_signed_in else {}, length) as client:
        assert read_status(client) == status


@pytest.mark.parametrize("path", ["/tweet", "/login", "/admin/login/", "/nowhere"])
def test_other_routes_take_no_large_form(server: Server, dora: Headers, path: str) -> None:
    answer = httpx.post(server.address + path, files={"file": noise()}, headers=dora, timeout=30)

    assert answer.status_code == 413


def test_slow_uploads_are_limited_and_take_no_thread_of_others(
    server: Server, dora: Headers
) -> None:
    each = limits.MAX_ARRIVING_PER_PERSON
    with ExitStack() as stack:

        def begin(person: Headers) -> socket.socket:
            return stack.enter_context(
                begin_upload(server.address, "/media", person, limits.MEGABYTE)
            )

        person = register(server.address)
        assert [read_status(begin(person)) for _ in range(each + 1)] == [100] * each + [429]
        for _ in range(limits.MAX_ARRIVING_UPLOADS // each - 1):
            person = register(server.address)
            clients = [begin(person) for _ in range(each)]
            assert {read_status(client) for client in clients} == {100}

        waiting = begin(dora)
        posted = httpx.post(f"{server.address}/tweet", json={"content": "Hi"}, headers=dora)
        assert select([waiting], [], [], 0)[0] == []
        clients[0].close()
        assert read_status(waiting) == 100

    assert posted.status_code == 200
    wait_until(lambda: upload(server.address, person, noise()).status_code == 200)
    assert list(server.data.glob("media/uploads/*")) == []


def test_uploads_their_refusals_and_files_pass_the_proxy(server: Server, dora: Headers) -> None:
    with proxy_to(server) as port:
        address = f"http://127.0.0.1:{port}"
        url = upload(address, dora, noise()).json()["media"]["url"]

        assert httpx.get(address + url).content == httpx.get(server.address + url).content
        assert upload(address, {}, bytes(20 * limits.MEGABYTE)).status_code == 401


@pytest.mark.long
@pytest.mark.parametrize("megabytes", [200, 260])
def test_a_large_upload_takes_little_memory(server: Server, dora: Headers, megabytes: int) -> None:
    upload(server.address, dora, noise())
    before = read_peak_bytes(server)

    answer = upload_chunks(server, dora, repeat(bytes(limits.MEGABYTE), megabytes))

    assert answer.status_code == 422
    assert ("an upload has at most 250 MB" in answer.text) == (megabytes > 250)
    assert read_peak_bytes(server) - before < 32 * limits.MEGABYTE


def read_peak_bytes(server: Server) -> int:
    need_proc()
    status = Path(f"/proc/{server.process.pid}/status").read_text()
    return int(re.findall(r"VmHWM:\s+(\d+)", status)[0]) * 1024


# `serve` as it runs beside real servers.
_SERVE_BY_WSGI = """
import sys, django

django.setup()
from twitter_project.management.commands.serve import Command

Command.keeps_connections = False
Command().run_from_argv(["manage.py", "serve", "--no-seed", "--port", sys.argv[1]])
"""


@pytest.fixture
def wsgi_address(tmp_path: Path) -> Iterator[str]:
    port = ports.find_free()
    command = [sys.executable, "-c", _SERVE_BY_WSGI, str(port)]
    environment = EMBEDDED_BACKENDS_ENV | {
        "DATA_DIR": str(tmp_path),
        "MONITOR_LISTEN": "",
        "RATE_LIMITS": "off",
    }
    with subprocess.Popen(command, cwd=ROOT, env=environment) as process:
        try:
            wait_until(lambda: responds(f"http://127.0.0.1:{port}/health"), 120)
            yield f"http://127.0.0.1:{port}"
        finally:
            process.terminate()


@pytest.mark.long
def test_slow_clients_get_half_of_the_threads_of_wsgi(wsgi_address: str, tmp_path: Path) -> None:
    dora, size = register(wsgi_address), 50 * limits.MEGABYTE
    picture = upload(wsgi_address, dora, noise(800)).json()["media"]
    with closing(sqlite3.connect(tmp_path / "db.sqlite3")) as database, database:
        [(key,)] = database.execute(
            "UPDATE media_media SET file_bytes = ? RETURNING file_key", [size]
        )
    os.truncate(tmp_path / "media" / key, size)

    with (
        httpx.Client(base_url=wsgi_address, headers=dora, timeout=30) as client,
        begin_upload(wsgi_address, "/media", dora, size) as slow_sender,
    ):
        assert read_status(slow_sender) == 100
        with client.stream("GET", picture["url"]) as slow_reader:
            assert slow_reader.status_code == 200
            assert client.get(picture["url"]).status_code == 503
            assert upload(wsgi_address, dora, noise(32)).status_code == 429
            assert client.get(picture["preview_url"]).status_code == 200
            assert client.post("/tweet", json={"content": "Hi"}).status_code == 200

        wait_until(lambda: len(client.get(picture["url"]).content) == size)
        wait_until(lambda: upload(wsgi_address, dora, noise()).status_code == 200)

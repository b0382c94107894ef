"""Requests that wait for the storage leave threads to the others."""

import asyncio
from collections.abc import Callable
from contextlib import ExitStack
from threading import Event
from typing import Any

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.urls import reverse

from archives.serializers import EXPORT_PATH
from common.errors import Unavailable
from common.file_urls import ROUTE
from common.resilience import thread_slots
from common.storage import storage_threads
from common.storage.uploads import storage_access
from tests.support.settings import read_settings
from twitter_project.server.threaded_wsgi import MAX_WAITING_FILES, ThreadedWSGI


async def get(server: ThreadedWSGI, path: str) -> int:
    sent: list[dict[str, Any]] = []

    async def send(message: dict[str, Any]) -> None:
        sent.append(message)

    scope = {"method": "GET", "path": path, "query_string": b"", "headers": []}
    await server(scope | {"http_version": "1.1", "scheme": "http"}, asyncio.Queue().get, send)
    return sent[0]["status"]


@pytest.mark.parametrize(
    "find_path",
    [
        lambda: f"/{ROUTE}1-a.jpg",
        lambda: EXPORT_PATH,
        lambda: "/settings/data/export",
        lambda: reverse("admin:media_media_file", args=[1]),
    ],
)
def test_a_page_is_answered_while_files_wait(find_path: Callable[[], str]) -> None:
    storage_answers = Event()

    def application(environ: dict[str, Any], start: Any) -> list[bytes]:
        if environ["PATH_INFO"] != "/login":
            storage_answers.wait()
        start("200 OK", [])
        return [b""]

    async def ask() -> None:
        server, path = ThreadedWSGI(application, threads=1), find_path()
        files = asyncio.gather(*(get(server, path) for _ in range(MAX_WAITING_FILES)))
        try:
            assert await asyncio.wait_for(get(server, "/login"), 10) == 200
            assert await asyncio.wait_for(get(server, path), 10) == 503
        finally:
            storage_answers.set()
        assert set(await files) == {200}

    asyncio.run(ask())


def test_the_last_thread_of_a_wsgi_server_does_not_use_the_storage(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(storage_threads, "_slots", thread_slots.ThreadSlots())
    monkeypatch.setattr(thread_slots, "WAIT_SECONDS", 0)
    storage_threads.leave_one_free(3)
    with ExitStack() as waiting:
        for _ in range(2):
            waiting.enter_context(storage_access())
        with pytest.raises(Unavailable), storage_access():
            pass

    with storage_access():
        pass


def test_an_endpoint_without_a_scheme_is_named_at_the_start() -> None:
    with pytest.raises(ImproperlyConfigured, match="S3_ENDPOINT_URL: must begin with https://"):
        read_settings({"S3_BUCKET": "test", "S3_ENDPOINT_URL": "127.0.0.1"})

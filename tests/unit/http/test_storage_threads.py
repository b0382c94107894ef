"""Requests that wait for the storage leave threads to the others."""

from collections.abc import Callable
from contextlib import ExitStack

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.urls import reverse

from archives.serializers import EXPORT_PATH
from common.errors import Unavailable
from common.file_urls import ROUTE
from common.resilience import thread_slots
from common.storage import storage_threads
from common.storage.uploads import storage_access
from tests.support.servers.queues import Site, play
from tests.support.settings import read_settings
from twitter_project.server.request_queue import MAX_WAITING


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
    async def story(site: Site) -> None:
        files = [site.ask(f"GET {find_path()}?hold") for _ in range(MAX_WAITING + 10)]
        assert await site.ask("GET /login").read_status() == 200
        assert await files[-1].read_status() == 503
        site.release.set()
        assert {await client.read_status() for client in files[:MAX_WAITING]} == {200}

    play(story)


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

"""Checks that private tweets do not leak from stale caches while a host is down.

Before the outage, every host has seen that the author's account is unlocked and that the reader
follows it. During the outage, the author locks the account, removes the follower and posts. No host
may show these tweets to the reader, through our API or the Mastodon API.
"""

import threading
from collections.abc import Sequence
from contextlib import suppress
from itertools import cycle
from typing import Any

import httpx

from tests.chaos.setting_up import SetUp
from tests.support.features.people import unique_word

_PAUSE_SECONDS = 1.0
_TIMEOUT_SECONDS = 5.0


class LeakCheck:
    """Looks for leaks during one outage, between the calls of `begin` and `end`."""

    def __init__(self, webs: Sequence[str], set_up: SetUp) -> None:
        self.leaks: list[str] = []
        self.reads = 0  # reads that got a response while a private tweet existed
        self._author = set_up.register(webs[0])
        self._reader, self._app_token = set_up.register_by_app(webs[0])
        self._word = unique_word()
        self._ids: list[str] = []
        self._stop = threading.Event()
        self._client = httpx.Client(timeout=_TIMEOUT_SECONDS)
        self._threads = [threading.Thread(target=self._read, args=[web]) for web in webs]

        set_up.follow(webs[0], self._reader, self._author)
        body = {"content": "For my followers.", "visibility": "followers"}
        posted = set_up.send("POST", f"{webs[0]}/tweet", json=body, headers=self._author.headers)
        for web in webs:
            for path in self._list_paths(posted["tweet"]["id"]):
                set_up.send("GET", web + path, headers=self._headers_for(path))

    def begin(self, surviving_webs: Sequence[str]) -> None:
        self._threads.append(threading.Thread(target=self._write, args=[surviving_webs]))
        for thread in self._threads:
            thread.start()

    def end(self) -> None:
        self._stop.set()
        for thread in self._threads:
            thread.join()
        self._client.close()

    def _write(self, webs: Sequence[str]) -> None:
        """Locks the account, removes the follower, and keeps posting. Each step is retried.

        The tweets do not specify a visibility, so they are private only because the account is
        locked.
        """
        base_urls = cycle(webs)

        def send(method: str, path: str, body: object = None) -> Any:
            while not self._stop.wait(_PAUSE_SECONDS):
                with suppress(httpx.HTTPError):
                    url, headers = next(base_urls) + path, self._author.headers
                    response = self._client.request(method, url, json=body, headers=headers)
                    return response.raise_for_status()
            return None

        send("PATCH", "/users/me", {"locked": True})
        send("DELETE", f"/users/me/followers/{self._reader.username}")
        while response := send("POST", "/tweet", {"content": f"Secret {self._word}"}):
            self._ids.append(response.json()["tweet"]["id"])
            self._stop.wait(10 * _PAUSE_SECONDS)

    def _read(self, web: str) -> None:
        while not self._stop.wait(_PAUSE_SECONDS):
            for path in self._list_paths(self._ids[-1]) if self._ids else ():
                with suppress(httpx.TransportError):
                    response = self._client.get(web + path, headers=self._headers_for(path))
                    self.reads += not response.is_server_error
                    if f"Secret {self._word}" in response.text:
                        self.leaks.append(f"{web}{path}: {response.text}")
                if self._stop.wait(_PAUSE_SECONDS):
                    return

    def _list_paths(self, tweet_id: str) -> list[str]:
        profile = f"/users/{self._author.username}/tweets"
        app_paths = [f"/api/v1/statuses/{tweet_id}", "/api/v1/timelines/home"]
        return [f"/tweet/{tweet_id}", "/feed", profile, f"/search?q={self._word}", *app_paths]

    def _headers_for(self, path: str) -> dict[str, str]:
        if path.startswith("/api/"):
            return {"Authorization": f"Bearer {self._app_token}"}
        return self._reader.headers

"""A blocked reader and members who have left keep trying. No fault may let them in."""

import threading
import time
from contextlib import closing, suppress
from itertools import cycle

import httpx

from tests.chaos.setting_up import SetUp
from tests.chaos.site import Site
from tests.support.features.people import Member, unique_word
from tests.support.visitors.admin_session import sign_in_moderator

_PAUSE_SECONDS = 0.25
_NUM_LEAVERS = 12
# While Redis hangs, a process may use the revocations that it read ten seconds ago.
_REVOCATION_SECONDS = 11.0


class ShutOut(threading.Thread):
    """Marks one member after the other as left during the run, and tries the newest one's token."""

    def __init__(self, site: Site, set_up: SetUp, stop: threading.Event, *, seconds: float) -> None:
        super().__init__(daemon=True)
        self.leaks: list[str] = []
        self.num_blocked_tries = self.num_leaver_tries = 0
        self._stop_event, self._webs = stop, cycle(site.webs)
        self._client = httpx.Client(timeout=5)
        self._secret = unique_word()
        self._leaving_interval = seconds / _NUM_LEAVERS

        web = site.webs[0]
        self._administrator = sign_in_moderator(web, site.execute, is_superuser=True)
        self._members = [set_up.register(web) for _ in range(_NUM_LEAVERS)]
        self._leavers: list[tuple[float, Member]] = []  # with the time of the acknowledgement
        self._author, self._reader = set_up.register(web), set_up.register(web)
        headers, body = self._author.headers, {"content": f"Secret {self._secret}"}
        set_up.follow(web, self._reader, self._author)
        posted = set_up.send("POST", f"{web}/tweet", json=body, headers=headers)
        self._tweet_id = posted["tweet"]["id"]
        for path in self._list_paths():  # the caches know the reader from before the block
            set_up.send("GET", web + path, headers=self._reader.headers)
        set_up.send("POST", f"{web}/users/{self._reader.username}/block", headers=headers)

    def run(self) -> None:
        paths, leave_at = cycle(self._list_paths()), 0.0
        with closing(self._client):
            while not self._stop_event.wait(_PAUSE_SECONDS):
                with suppress(httpx.TransportError):
                    self._read_despite_block(next(paths))
                with suppress(httpx.TransportError):
                    self._try_after_leaving()
                with suppress(httpx.TransportError):
                    if self._members and time.monotonic() > leave_at and self._mark_as_left():
                        leave_at = time.monotonic() + self._leaving_interval

    def _list_paths(self) -> list[str]:
        tweet, profile = f"/tweet/{self._tweet_id}", f"/users/{self._author.username}/tweets"
        return [tweet, "/feed", profile, f"/search?q={self._secret}"]

    def _read_despite_block(self, path: str) -> None:
        response = self._client.get(next(self._webs) + path, headers=self._reader.headers)
        self.num_blocked_tries += 1
        is_counted = response.is_success and response.json().get("total")
        if is_counted or f"Secret {self._secret}" in response.text:
            self.leaks.append(f"a blocked reader got {path}: {response.text}")

    def _mark_as_left(self) -> bool:
        url = f"{next(self._webs)}/admin/accounts/user/{self._members[-1].id}/mark_as_left/"
        response = self._client.post(url, data={"reason": "Moved"}, headers=self._administrator)
        is_done = response.is_redirect and "/login/" not in response.headers["Location"]
        if is_done:
            self._leavers.append((time.monotonic(), self._members.pop()))
        return is_done

    def _try_after_leaving(self) -> None:
        latest = time.monotonic() - _REVOCATION_SECONDS
        for leaver in [member for left_at, member in self._leavers if left_at < latest][-1:]:
            response = self._client.get(f"{next(self._webs)}/hello", headers=leaver.headers)
            self.num_leaver_tries += 1
            if response.is_success:
                self.leaks.append(f"{leaver.username} has left, and their token works")

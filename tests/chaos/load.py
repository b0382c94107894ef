"""Generates a mixed load. Each simulated person records which requests were acknowledged."""

import random
import threading
import time
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

import httpx

from tests.chaos.site import WebServers
from tests.support.visitors.uploading import noise
from upkeep.seeding.rows import PASSWORD

_PAUSE_SECONDS = (0.02, 0.2)
_MAX_ATTEMPTS = 50
_LINKS_PER_PERSON = 50  # stays below the hourly limit of link previews
_RENEW_SECONDS = 600  # an access token lasts 15 minutes
_EXPECTED_STATUSES = (200, 204, 400, 404)  # an attempt to follow oneself gets a 400
_OTHER_PASSWORD = f"{PASSWORD}-2"


@dataclass
class Ledger:
    """The requests of one person. A tweet is identified by its unique text."""

    responses: Counter[str] = field(default_factory=Counter)  # by status, or by the error
    tried: set[str] = field(default_factory=set)
    posted: dict[str, int] = field(default_factory=dict)  # id of each acknowledged tweet, by text
    mentioned: dict[int, str] = field(default_factory=dict)  # the mentioned username, by tweet
    media_urls: dict[int, str] = field(default_factory=dict)  # by tweet id
    deletions_tried: set[int] = field(default_factory=set)
    deleted: set[int] = field(default_factory=set)  # deletions that were acknowledged
    # Whether each like, repost and follow exists, according to the last response. After a request
    # without a response it stays unknown (None), because that request may still take effect at any
    # time.
    toggles: dict[tuple[str, int], bool | None] = field(default_factory=dict)
    unexpected: list[str] = field(default_factory=list)  # responses that no fault explains

    @property
    def requests(self) -> int:
        return self.responses.total()


class Person(threading.Thread):
    """Sends random requests one after the other until `stop` is set."""

    def __init__(
        self,
        number: int,
        name: str,
        site: WebServers,
        stop: threading.Event,
        *,
        word: str,
        seed: int,
        linked_site: str = "",
    ) -> None:
        super().__init__(name=name, daemon=True)
        self.ledger = Ledger()
        self._text = f"{word} {number} number"  # each tweet appends a counter
        self._site, self._webs = site, site.webs
        self._stop_event = stop
        self._links = [
            f"{linked_site}/{number}/{page}" for page in range(_LINKS_PER_PERSON) if linked_site
        ]
        self._rng = random.Random(seed * 1000 + number)
        self._client = httpx.Client(timeout=25)
        self._seen: list[str] = []  # ids of tweets
        self._others: list[tuple[str, str]] = []  # ids and usernames
        self._acquaintances: list[tuple[str, str]] = []  # these users are always kept in `_others`
        self._own_ids: list[int] = []
        self._renew_at = 0.0

    def sign_in(self, password: str = PASSWORD) -> None:
        response = self._client.post(
            f"{self._webs[0]}/users/login",
            json={"email": f"{self.name}@example.com", "password": password},
        )
        response.raise_for_status()
        self._client.headers["Authorization"] = f"Bearer {response.json()['token']}"
        self._renew_at = time.monotonic() + _RENEW_SECONDS

    def meet(self, name: str) -> None:
        """Gives this person someone to follow and mention, even if the feed shows nobody else."""
        response = self._client.get(f"{self._webs[0]}/users/{name}")
        self._acquaintances.append((response.raise_for_status().json()["user"]["id"], name))

    def share(self) -> int:
        """Agrees to share later tweets with other servers. Returns the user's id."""
        response = self._client.patch(f"{self._webs[0]}/users/me", json={"federates": True})
        return int(response.raise_for_status().json()["user"]["id"])

    def follow_now(self, name: str) -> None:
        """Follows the user, and reads the feed, so that later tweets are fanned out to it."""
        web = self._webs[0]
        user = self._client.get(f"{web}/users/{name}").raise_for_status().json()["user"]
        self._client.post(f"{web}/follow", json={"following_id": user["id"]}).raise_for_status()
        self._client.get(f"{web}/feed").raise_for_status()

    def close(self) -> None:
        self._client.close()

    def end_sessions(self) -> list[str]:
        """Ends all sessions by changing the password twice. Returns the revoked auth headers."""
        revoked_headers = []
        for old, new in [(PASSWORD, _OTHER_PASSWORD), (_OTHER_PASSWORD, PASSWORD)]:
            self.sign_in(old)
            response = self._client.post(
                f"{self._webs[0]}/users/me/password",
                json={"password": old, "new_password": new},
            )
            response.raise_for_status()
            revoked_headers.append(self._client.headers.pop("Authorization"))
        return revoked_headers

    def run(self) -> None:
        actions: list[Callable[[], None]] = [self._post, self._read, self._search, self._like]
        actions += [self._repost, self._follow, self._remove, self._reply]
        while not self._stop_event.wait(self._rng.uniform(*_PAUSE_SECONDS) * self._site.slowness):
            if time.monotonic() > self._renew_at:
                # a failed log-in is retried before the next request
                with suppress(httpx.HTTPError):
                    self.sign_in()
            self._rng.choices(actions, weights=[35, 20, 10, 10, 5, 8, 5, 7])[0]()
        self._client.close()

    def _post(self) -> None:
        self._write("/tweet")

    def _reply(self) -> None:
        if self._seen:
            self._write(f"/tweet/{self._rng.choice(self._seen)}/reply")

    def _write(self, path: str) -> None:
        """Posts a tweet. Half of the posts have an idempotency key, and are retried."""
        text, name = f"{self._text} {len(self.ledger.tried)}.", ""
        if self._others and self._rng.random() < 0.3:
            name = self._rng.choice(self._others)[1]
            text += f" @{name}"
        body: dict[str, Any] = {}
        if self._rng.random() < 0.15 and (media_id := self._upload()):
            body["media_ids"] = [media_id]
        elif self._links and self._rng.random() < 0.1:
            text += f" {self._rng.choice(self._links)}"
        body["content"] = text
        self.ledger.tried.add(text)
        headers, attempts = {}, 1
        if self._rng.random() < 0.5:
            headers, attempts = {"Idempotency-Key": text}, _MAX_ATTEMPTS
        for _ in range(attempts):
            response = self._request("POST", path, json=body, headers=headers)
            if response is not None and response.status_code == 200:
                tweet = response.json()["tweet"]
                self.ledger.posted[text] = int(tweet["id"])
                self._own_ids.append(int(tweet["id"]))
                if "media_ids" in body:
                    self.ledger.media_urls[int(tweet["id"])] = tweet["media"][0]["url"]
                if name not in ("", self.name):
                    self.ledger.mentioned[int(tweet["id"])] = name
                self._see(tweet["id"])
            if response is not None and response.status_code not in self._site.unavailable:
                return
            if self._stop_event.wait(0.2):
                return

    def _upload(self) -> str | None:
        response = self._request("POST", "/media", files={"file": noise(32)})
        return (
            response.json()["media"]["id"] if response is not None and response.is_success else None
        )

    def _read(self) -> None:
        response = self._request("GET", "/feed?limit=20")
        if response is not None and response.status_code == 200:
            for tweet in response.json()["tweets"]:
                self._see(tweet["id"])
                if tweet["author"]:  # one's own is null while the accounts service is down
                    other = (tweet["user_id"], tweet["author"]["username"])
                    self._others = [*self._acquaintances, *self._others[-19:], other]

    def _see(self, tweet_id: str) -> None:
        self._seen = [*self._seen, tweet_id][-50:]

    def _search(self) -> None:
        self._request("GET", "/search?q=chaos&limit=10")

    def _like(self) -> None:
        self._react("like")

    def _repost(self) -> None:
        self._react("repost")

    def _react(self, kind: str) -> None:
        if self._seen:
            method, id = self._rng.choice(["POST", "DELETE"]), self._rng.choice(self._seen)
            self._toggle((kind, int(id)), method, f"/tweet/{id}/{kind}")

    def _follow(self) -> None:
        if not self._others:
            return
        other = self._rng.choice(self._others)[0]
        if self._rng.random() < 0.5:
            self._toggle(("follow", int(other)), "POST", "/follow", json={"following_id": other})
        else:
            self._toggle(("follow", int(other)), "DELETE", f"/follow/{other}")

    def _toggle(self, key: tuple[str, int], method: str, path: str, **request: Any) -> None:
        response = self._request(method, path, **request)
        if response is None or response.is_server_error:
            self.ledger.toggles[key] = None
        elif response.is_success and self.ledger.toggles.get(key, True) is not None:
            self.ledger.toggles[key] = method == "POST"

    def _remove(self) -> None:
        if not self._own_ids:
            return
        tweet_id = self._own_ids.pop(self._rng.randrange(len(self._own_ids)))
        self.ledger.deletions_tried.add(tweet_id)
        response = self._request("DELETE", f"/tweet/{tweet_id}")
        if response is not None and response.status_code == 200:
            self.ledger.deleted.add(tweet_id)

    def _request(self, method: str, path: str, **request: Any) -> httpx.Response | None:
        """Returns the response, or None if the connection failed."""
        web = self._rng.choice(self._webs)
        try:
            response = self._client.request(method, web + path, **request)
        except httpx.TransportError as error:
            self.ledger.responses[type(error).__name__] += 1
            return None
        self.ledger.responses[str(response.status_code)] += 1
        if (path, response.status_code) == ("/media", 429):  # all upload threads are busy
            return response
        if response.status_code not in (*_EXPECTED_STATUSES, *self._site.unavailable):
            self.ledger.unexpected.append(
                f"{method} {path}: {response.status_code} {response.text}"
            )
        if response.status_code == 503 and "Retry-After" not in response.headers:
            self.ledger.unexpected.append(f"{method} {path}: 503 without Retry-After")
        return response

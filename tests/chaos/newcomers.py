"""Generates load on polls, threads, drafts, lists, filters, chats, reports, archives and factors.

Each round uses a new account, so a long run does not hit any daily limit. Each write has a unique
name, and is repeated with the same idempotency key until it gets a response.
"""

import random
import threading
from collections import Counter, deque
from collections.abc import Collection
from contextlib import closing, suppress
from itertools import cycle
from typing import Any

import httpx

from tests.chaos.site import Site
from tests.support.factories import PASSWORD
from tests.support.features.drafts import DRAFTS, SCHEDULED, body_of, later
from tests.support.features.factors import code_of
from tests.support.features.people import Member, unique_word
from tests.support.samples.archives import x_file, x_tweet
from tests.support.visitors.admin_session import case_path, fill_decision, sign_in_moderator

POSTS_PER_THREAD = 3  # also the number of posts in a draft and in an import
_PAUSE_SECONDS = (0.05, 0.2)
_DUE_SECONDS = (2, 8)

Write = tuple[str, str]  # its kind and its name


class _Ended(Exception):
    """The load was stopped, or a response was unexpected."""


class Newcomers(threading.Thread):
    """Repeatedly registers a new user and uses each feature once, until `stop` is set."""

    def __init__(self, site: Site, stop: threading.Event, *, seed: int) -> None:
        super().__init__(daemon=True)
        self.word = unique_word()  # the prefix of every write's name
        self.tried: set[Write] = set()
        self.acknowledged: set[Write] = set()
        self.responses: Counter[str] = Counter()
        self.unexpected: list[str] = []
        self.rounds = 0  # completed rounds
        self._site, self._webs = site, site.webs
        self._stop_event = stop
        self._rng = random.Random(seed)
        self._client = httpx.Client(timeout=25)
        self._staff = sign_in_moderator(self._webs[0], site.execute)
        self._actions = cycle(["limit", "sensitive", "remove"])
        self._earlier = deque([self._register()], maxlen=3)

    def run(self) -> None:
        steps = [self._poll, self._thread, self._draft, self._schedule, self._list, self._mute]
        steps += [self._message, self._report, self._export, self._import, self._add_factor]
        with closing(self._client), suppress(_Ended):
            while True:
                me = self._register()
                for step in self._rng.sample(steps, len(steps)):
                    step(me, me.username)
                self._earlier.append(me)
                self.rounds += 1

    def _register(self) -> Member:
        name = f"{self.word}_{len(self.tried)}"
        login = {"email": f"{name}@example.com", "password": PASSWORD}
        body = login | {"username": name}
        self._write(("account", name), {}, "/users/register", json=body, refusals=[409])
        session = self._request("POST", "/users/login", json=login).json()
        return Member(session["user"]["id"], name, session["token"])

    def _poll(self, me: Member, name: str) -> None:
        poll = {"options": ["Tea", "Coffee"], "expires_in": self._rng.randint(*_DUE_SECONDS)}
        body = {"content": f"poll {name}", "poll": poll}
        id = self._write(("poll", name), me.headers, "/tweet", json=body).json()["tweet"]["id"]
        for voter in self._earlier:
            choice = self._rng.randrange(2)
            vote = ("vote", f"{voter.username} {id} {choice}")
            path = f"/tweet/{id}/vote"
            self._write(vote, voter.headers, path, json={"choices": [choice]}, refusals=[409])

    def _thread(self, me: Member, name: str) -> None:
        self._write(
            ("thread", name), me.headers, "/threads", json=body_of(*_post_texts("thread", name))
        )

    def _draft(self, me: Member, name: str) -> None:
        body = body_of(*_post_texts("published", name))
        id = self._write(("draft", name), me.headers, DRAFTS, json=body).json()["draft"]["id"]
        if self.rounds % 2 == 0:
            self._write(("published", name), me.headers, f"{DRAFTS}/{id}/publish")

    def _schedule(self, me: Member, name: str) -> None:
        """Schedules a thread. A late retry may find it posted (404) or its time past (422)."""
        at = later(seconds=self._rng.uniform(*_DUE_SECONDS))
        body = body_of(*_post_texts("scheduled", name), scheduled_at=at)
        self._write(("scheduled", name), me.headers, SCHEDULED, json=body, refusals=[404, 422])

    def _list(self, me: Member, name: str) -> None:
        response = self._write(("list", name), me.headers, "/users/me/lists", json={"name": name})
        path = f"/lists/{response.json()['list']['id']}"
        self._write(("member", name), me.headers, f"{path}/members/{self._earlier[-1].id}")
        self._request("GET", f"{path}/feed", headers=me.headers)

    def _mute(self, me: Member, name: str) -> None:
        self._write(("filter", name), me.headers, "/users/me/filters", json={"phrase": name})

    def _message(self, me: Member, name: str) -> None:
        body = {"content": "Hello.", "recipient_ids": [self._earlier[-1].id]}
        self._write(("message", name), me.headers, "/tweet", json=body)

    def _report(self, me: Member, name: str) -> None:
        """Reports a tweet, and decides the case as a moderator.

        The admin rejects a repeated decision by showing the form again, with status 200.
        """
        spam = self._request(
            "POST", "/tweet", headers=me.headers, json={"content": "Cheap watches."}
        )
        id = spam.json()["tweet"]["id"]
        body = {"user_id": me.id, "reason": "spam", "tweet_ids": [id], "text": name}
        self._write(("report", name), self._earlier[-1].headers, "/reports", json=body)

        page = self._request("GET", case_path(me.id), headers=self._staff)
        form = fill_decision(page, next(self._actions), tweets=id, explanation=name)
        self._write(("action", name), self._staff, case_path(me.id), data=form, refusals=[200])

    def _export(self, me: Member, name: str) -> None:
        self._write(("export", name), me.headers, "/users/me/export", json={"password": PASSWORD})

    def _import(self, me: Member, name: str) -> None:
        """Imports an archive. It accepts a 429, which means that all upload threads are busy."""
        tweets = (x_tweet(id, text) for id, text in enumerate(_post_texts("import", name), 1))
        self._write(
            ("import", name),
            me.headers,
            "/users/me/import",
            data={"visibility": "public"},
            files={"file": ("tweets.js", x_file(*tweets).encode())},
            refusals=[429],
        )

    def _add_factor(self, _me: Member, _name: str) -> None:
        """Adds an authenticator app, and logs in with a recovery code.

        It uses another account, because a first factor ends all sessions. A retry may find the
        session ended or the recovery code spent (401), or the app's code too old (422).
        """
        owner, path = self._register(), "/users/me/factors/authenticator"
        name = owner.username
        key = self._request("POST", f"{path}/key", headers=owner.headers).json()["key"]
        body = {"code": code_of(key)}
        response = self._write(("factor", name), owner.headers, path, [401, 422], json=body)
        if response.is_success:
            code = response.json()["recovery_codes"][0]
            body = {"email": name, "password": PASSWORD, "code": code}
            self._write(("spent code", name), {}, "/users/login", [401], json=body)

    def _write(
        self,
        write: Write,
        headers: dict[str, str],
        path: str,
        refusals: Collection[int] = (),
        **request: Any,
    ) -> httpx.Response:
        self.tried.add(write)
        headers = headers | {"Idempotency-Key": " ".join(write)}
        response = self._request("POST", path, refusals, headers=headers, **request)
        if response.status_code not in refusals:
            self.acknowledged.add(write)
        return response

    def _request(
        self, method: str, path: str, refusals: Collection[int] = (), **request: Any
    ) -> httpx.Response:
        while not self._stop_event.wait(self._rng.uniform(*_PAUSE_SECONDS) * self._site.slowness):
            web = self._rng.choice(self._webs)
            try:
                response = self._client.request(method, web + path, **request)
            except httpx.TransportError as error:
                self.responses[type(error).__name__] += 1
                continue
            self.responses[str(response.status_code)] += 1
            if not response.is_error or response.status_code in refusals:
                return response
            if response.status_code not in self._site.unavailable:
                self.unexpected.append(f"{method} {path}: {response.status_code} {response.text}")
                break
        raise _Ended


def _post_texts(kind: str, name: str) -> list[str]:
    return [f"{kind} {name} {part}" for part in range(POSTS_PER_THREAD)]

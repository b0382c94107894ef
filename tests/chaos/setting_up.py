"""Creates the accounts for an outage test, on a site that may still be busy recovering."""

import time
from collections.abc import Callable
from typing import Any

import httpx

from deploy.local.conditions import wait_until
from tests.chaos.site import START_SECONDS, WebServers
from tests.support.factories import RegistrationFactory
from tests.support.features.people import Member, expect, unique_word
from tests.support.visitors.app_session import REDIRECT_URI


class _Unavailable(Exception):
    pass


class SetUp:
    """Sends set-up requests. While the site is unavailable, it logs that and retries."""

    def __init__(self, site: WebServers, say: Callable[[str], None]) -> None:
        self._site, self._say = site, say

    def send(self, method: str, url: str, **request: Any) -> Any:
        """Sends a request that is safe to repeat, and returns the response's JSON."""
        return self._repeat(lambda: self._send(method, url, **request))

    def follow(self, web: str, follower: Member, author: Member) -> None:
        body = {"following_id": author.id}
        self.send("POST", f"{web}/follow", json=body, headers=follower.headers)

    def register(self, web: str) -> Member:
        """Registers a user. Each retry uses a new name, as the previous name may be taken."""
        session = self._repeat(
            lambda: self._send("POST", f"{web}/users/register", json=_invent_identity())
        )
        return _as_member(session)

    def register_by_app(self, web: str) -> tuple[Member, str]:
        """Returns a new user, and the token of their app."""
        scopes = "read write"
        form = {"client_name": "Chirper", "redirect_uris": REDIRECT_URI, "scopes": scopes}
        app = self.send("POST", f"{web}/api/v1/apps", data=form)
        form = {key: app[key] for key in ("client_id", "client_secret")}
        form |= {"grant_type": "client_credentials", "scope": scopes}
        app_token = self.send("POST", f"{web}/oauth/token", data=form)["access_token"]

        def register() -> tuple[dict[str, str], str]:
            identity = _invent_identity()
            body = identity | {"agreement": True, "access_token": app_token}
            return identity, self._send("POST", f"{web}/api/v1/accounts", json=body)["access_token"]

        identity, token = self._repeat(register)
        credentials = {key: identity[key] for key in ("email", "password")}
        return _as_member(self.send("POST", f"{web}/users/login", json=credentials)), token

    def _send(self, method: str, url: str, **request: Any) -> Any:
        response = httpx.request(method, url, timeout=60, **request)
        if response.status_code in self._site.unavailable:
            seconds = response.elapsed.total_seconds()
            raise _Unavailable(f"{method} {url} after {seconds:.1f} s: {response.text}")
        return expect(200, response)

    def _repeat[T](self, attempt: Callable[[], T]) -> T:
        results: list[T] = []

        def succeeds() -> bool:
            try:
                results.append(attempt())
            except _Unavailable as error:
                self._say(f"  {time.strftime('%X')} the set-up waits: {error}")
            return bool(results)

        wait_until(succeeds, START_SECONDS, poll_seconds=1)
        return results[0]


def _invent_identity() -> dict[str, Any]:
    name = unique_word()
    return RegistrationFactory(username=name, email=f"{name}@example.com")


def _as_member(session: dict[str, Any]) -> Member:
    return Member(session["user"]["id"], session["user"]["username"], session["token"])

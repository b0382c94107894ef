"""The other people in a test, who post the site's forms without a browser."""

import secrets
from collections.abc import Callable

import httpx

from deploy.local.pages import FromPage
from tests.support.engines.launching import WAIT_SECONDS
from tests.support.visitors.browsing import PASSWORD


class Member:
    """A newly registered member, whose username starts with `prefix`."""

    def __init__(self, site: str, prefix: str) -> None:
        self.username = f"{prefix}{secrets.token_hex(5)}"
        self.email = f"{self.username}@example.com"
        self.http = httpx.Client(
            base_url=site, timeout=WAIT_SECONDS, trust_env=False, auth=FromPage()
        )
        self.submit("/signup", username=self.username, email=self.email, password=PASSWORD)

    def submit(self, path: str, **fields: str) -> None:
        response = self.http.post(path, data=fields)
        assert response.is_redirect, response.text

    def post(self, text: str) -> None:
        self.submit("/compose", content=text)

    def follow(self, other: Member) -> None:
        self.submit(f"/@{other.username}/follow")

    def send(self, recipient: Member, text: str) -> None:
        self.submit(f"/messages/@{recipient.username}", content=text)

    def read(self, path: str) -> str:
        return self.http.get(path, follow_redirects=True).raise_for_status().text


# The type of the fixture `new_member`.
NewMember = Callable[..., Member]

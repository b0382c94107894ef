"""An HTTP client for the users in the test data, which works with any version of the server."""

import logging
from collections.abc import Mapping
from typing import Any

import httpx

# A failure would otherwise list hundreds of requests.
logging.getLogger("httpx").setLevel(logging.WARNING)

Json = dict[str, Any]

MODERATOR = "moira"  # from format 3 on
# The site's URL is fixed, because the Mastodon API returns absolute URLs and the port differs on
# each start. This host is never contacted.
SITE_URL = "https://microblog.example"
_APP = "'s app"


def password_of(name: str) -> str:
    return f"{name} may enter"


def app_of(name: str) -> str:
    """Returns the name under which a `Site` keeps the OAuth token of this person's app."""
    return name + _APP


def is_app(name: str) -> bool:
    return name.endswith(_APP)


class Site:
    """A server, and the people who are logged in to it."""

    def __init__(self, address: str) -> None:
        self.address = address
        # Keep-alive is off, because an open connection would delay the server's shutdown.
        self._client = httpx.Client(timeout=60, limits=httpx.Limits(max_keepalive_connections=0))
        self._tokens: dict[str, str] = {}
        self.ids: dict[str, str] = {}  # user ids by username

    def ask(self, name: str, method: str, path: str, /, **body: Any) -> httpx.Response:
        """Sends a person's request, or an anonymous request if the name is empty."""
        return self.send(name, method, path, json=body or None)

    def send(self, name: str, method: str, path: str, **content: Any) -> httpx.Response:
        """Sends a request like `ask`, but with the arguments of httpx."""
        headers = {"Authorization": f"Bearer {self._tokens[name]}"} if name else {}
        headers |= content.pop("headers", {})
        return self._client.request(method, f"{self.address}{path}", headers=headers, **content)

    def do(self, name: str, method: str, path: str, /, **body: Any) -> Json:
        """Sends a request like `ask`, and returns its JSON. Raises on an error status."""
        return _read_success(self.ask(name, method, path, **body))

    def do_once(self, key: str, name: str, path: str, /, **body: Any) -> Json:
        """Sends a POST with this idempotency key."""
        headers = {"Idempotency-Key": key}
        return _read_success(self.send(name, "POST", path, json=body, headers=headers))

    def upload(self, name: str, path: str, content: bytes, **fields: str) -> Json:
        return _read_success(self.try_upload(name, path, content, **fields))

    def try_upload(self, name: str, path: str, content: bytes, **fields: str) -> httpx.Response:
        return self.send(name, "POST", path, files={"file": content}, data=fields)

    def submit(self, path: str, **form: object) -> None:
        """Sends a form of the admin as the moderator, who must have logged in."""
        response = self.send_form(path, {}, **form)
        assert response.status_code == 302, response.text

    def send_form(
        self, path: str, files: Mapping[str, tuple[str, bytes]], /, **form: object
    ) -> httpx.Response:
        """Sends a form like `submit`, but with files, and accepts any response."""
        form["csrfmiddlewaretoken"] = self._client.cookies["csrftoken"]
        return self.send("", "POST", path, data=form, files=files)

    def use_tokens(self, tokens: Mapping[str, str]) -> None:
        self._tokens |= tokens

    def register(self, name: str, password: str = "", **fields: str) -> None:
        body = {"username": name, "password": password or password_of(name), **fields}
        self._store_session(
            name, self.do("", "POST", "/users/register", email=email_of(name), **body)
        )

    def log_in(self, name: str) -> None:
        body = {"email": email_of(name), "password": password_of(name)}
        self._store_session(name, self.do("", "POST", "/users/login", **body))
        if name == MODERATOR:
            self._log_in_to_admin(name)

    def _log_in_to_admin(self, name: str) -> None:
        """Logs in to the Django admin. The HTTP client stores the session cookie."""
        self._client.cookies.clear()
        self.ask("", "GET", "/admin/login/")
        self.submit("/admin/login/", username=name, password=password_of(name))

    def _store_session(self, name: str, session: Json) -> None:
        self._tokens[name], self.ids[name] = session["token"], session["user"]["id"]

    def post(self, name: str, content: str, **fields: Any) -> str:
        return str(self.do(name, "POST", "/tweet", content=content, **fields)["tweet"]["id"])

    def reply(self, name: str, parent: str, content: str) -> str:
        path = f"/tweet/{parent}/reply"
        return str(self.do(name, "POST", path, content=content)["tweet"]["id"])


def _read_success(response: httpx.Response) -> Json:
    if response.is_error:
        request = response.request
        raise ValueError(f"{request.method} {request.url}: {response.status_code} {response.text}")
    return dict(response.json()) if response.content else {}


def email_of(name: str) -> str:
    return f"{name}@example.com"

"""People who use a server of any version by its HTTP API."""

import logging
from typing import Any

import httpx

# A failure would else list hundreds of requests.
logging.getLogger("httpx").setLevel(logging.WARNING)

Answer = dict[str, Any]

MODERATOR = "moira"  # from format 3 on


def password_of(name: str) -> str:
    return f"{name} may enter"


class Site:
    """A server, and the people who are logged in to it."""

    def __init__(self, address: str) -> None:
        self.address = address
        # An open connection would delay the end of the server.
        self._client = httpx.Client(timeout=60, limits=httpx.Limits(max_keepalive_connections=0))
        self._tokens: dict[str, str] = {}
        self.ids: dict[str, str] = {}  # of people, by username

    def ask(self, name: str, method: str, path: str, /, **body: Any) -> httpx.Response:
        """Sends a person's request, or an anonymous one if the name is empty."""
        return self._send(name, method, path, json=body or None)

    def _send(self, name: str, method: str, path: str, **content: Any) -> httpx.Response:
        headers = {"Authorization": f"Bearer {self._tokens[name]}"} if name else {}
        return self._client.request(method, f"{self.address}{path}", headers=headers, **content)

    def do(self, name: str, method: str, path: str, /, **body: Any) -> Answer:
        return _read_success(self.ask(name, method, path, **body))

    def upload(self, name: str, path: str, content: bytes, **fields: str) -> Answer:
        return _read_success(self._send(name, "POST", path, files={"file": content}, data=fields))

    def register(self, name: str, password: str = "") -> None:
        body = {"username": name, "password": password or password_of(name)}
        self._keep(name, self.do("", "POST", "/users/register", email=_email(name), **body))

    def log_in(self, name: str) -> None:
        body = {"email": _email(name), "password": password_of(name)}
        self._keep(name, self.do("", "POST", "/users/login", **body))
        if name == MODERATOR:
            self._log_in_to_admin(name)

    def _log_in_to_admin(self, name: str) -> None:
        """The client keeps the session's cookie."""
        token = self.ask("", "GET", "/admin/login/").cookies["csrftoken"]
        form = {"username": name, "password": password_of(name), "csrfmiddlewaretoken": token}
        response = self._send("", "POST", "/admin/login/", data=form)
        assert response.status_code == 302, response.text

    def _keep(self, name: str, session: Answer) -> None:
        self._tokens[name], self.ids[name] = session["token"], session["user"]["id"]

    def post(self, name: str, content: str, **fields: Any) -> str:
        return str(self.do(name, "POST", "/tweet", content=content, **fields)["tweet"]["id"])

    def reply(self, name: str, parent: str, content: str) -> str:
        path = f"/tweet/{parent}/reply"
        return str(self.do(name, "POST", path, content=content)["tweet"]["id"])


def _read_success(response: httpx.Response) -> Answer:
    if response.is_error:
        request = response.request
        raise ValueError(f"{request.method} {request.url}: {response.status_code} {response.text}")
    return dict(response.json()) if response.content else {}


def _email(name: str) -> str:
    return f"{name}@example.com"

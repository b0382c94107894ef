"""A phone app's first session, over the network: log-in, upload, status, stream and log-out."""

import json
import re
import secrets
from contextlib import closing
from typing import Any

import httpx
from websocket import create_connection as connect

from deploy.local.conditions import wait_until
from deploy.local.pages import FromPage
from tests.support.factories import RegistrationFactory
from tests.support.features.people import expect
from tests.support.visitors.uploading import noise

REDIRECT_URI = "myapp://callback"


def register_app(base_url: str, redirect_uri: str = REDIRECT_URI) -> dict[str, Any]:
    form = {"client_name": "Chirper", "redirect_uris": redirect_uri, "scopes": "read write"}
    return expect(200, httpx.post(f"{base_url}/api/v1/apps", data=form, timeout=30))


def fetch_token(base_url: str, app: dict[str, Any], code: str) -> str:
    form = {name: app[name] for name in ("client_id", "client_secret", "redirect_uri")}
    form |= {"grant_type": "authorization_code", "code": code}
    return expect(200, httpx.post(f"{base_url}/oauth/token", data=form, timeout=30))["access_token"]


def log_in(base_url: str) -> str:
    """Returns the app's token for a new user."""
    app, identity = register_app(base_url), RegistrationFactory()
    query = {"response_type": "code", "scope": "read write"}
    query |= {name: app[name] for name in ("client_id", "redirect_uri")}
    with httpx.Client(base_url=base_url, timeout=30, auth=FromPage()) as browser:
        expect(200, browser.post("/users/register", json=identity))
        browser.post("/login", data={name: identity[name] for name in ("email", "password")})
        allowed = browser.post("/oauth/authorize", params=query, data={"allow": ""})
    return fetch_token(base_url, app, re.findall(r"code=([\w-]+)", allowed.headers["Location"])[0])


def run_app_session(base_url: str) -> None:
    token, tag = log_in(base_url), f"t{secrets.token_hex(6)}"
    headers = {"Authorization": f"Bearer {token}"}
    with httpx.Client(base_url=f"{base_url}/api/v1/", headers=headers, timeout=30) as app:
        media = expect(200, app.post("media", files={"file": noise(512)}))
        me = expect(200, app.patch("accounts/update_credentials", files={"avatar": noise(512)}))
        assert "/media/files/" in me["avatar"]
        assert expect(200, app.get("timelines/home")) == []

        url = f"{base_url.replace('http', 'ws')}/api/v1/streaming?stream=user&access_token={token}"
        with (
            closing(connect(url, origin="https://app.example", timeout=30)) as websocket,
            app.stream("GET", "streaming/hashtag", params={"tag": tag}) as events,
        ):
            lines = events.iter_lines()
            assert next(lines) == ":"
            websocket.send(json.dumps({"type": "subscribe", "stream": "unknown"}))
            assert json.loads(websocket.recv())["status"] == 400  # proves that the stream is ready

            posted = app.post("statuses", json={"status": f"#{tag}", "media_ids": [media["id"]]})
            status = expect(200, posted)

            assert json.loads(json.loads(websocket.recv())["payload"])["id"] == status["id"]
            assert next(line for line in lines if line not in ("", ":")) == "event: update"

        assert [item["id"] for item in expect(200, app.get("timelines/home"))] == [status["id"]]
        assert app.get("timelines/home", params={"min_id": status["id"]}).json() == []
        assert app.get(f"{base_url}/api/v2/notifications").status_code == 200

        expect(200, httpx.post(f"{base_url}/oauth/revoke", data={"token": token}, timeout=30))
        wait_until(lambda: app.get("timelines/home").status_code == 401, 30)

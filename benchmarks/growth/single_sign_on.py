"""Gives the site a provider on loopback, and takes browsers through its log-in."""

import json
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from django.conf import settings
from django.test import Client, override_settings
from django.utils import timezone
from jwt.algorithms import ECAlgorithm

from accounts.mail import texts
from accounts.models import Identity, User
from accounts.services import expire_identities
from web.pages.version import VERSION_HEADER, page_version

LOGIN_PATH = "/login/sso"

_CALLBACK_PATH, _ACCOUNT_PATH = f"{LOGIN_PATH}/back", f"{LOGIN_PATH}/account"
_LINK_PATH = f"{LOGIN_PATH}/link"
_KEY = ec.generate_private_key(ec.SECP256R1())


class _Provider(BaseHTTPRequestHandler):
    """Keeps no state, because each code is the ID token itself."""

    def do_GET(self) -> None:
        if self.path == "/jwks_uri":
            self._respond(keys=[ECAlgorithm.to_jwk(_KEY.public_key(), as_dict=True)])
            return
        issuer = settings.OIDC_ISSUER
        names = ("authorization_endpoint", "token_endpoint", "end_session_endpoint", "jwks_uri")
        self._respond(issuer=issuer, **{name: f"{issuer}/{name}" for name in names})

    def do_POST(self) -> None:
        form = self.rfile.read(int(self.headers["Content-Length"])).decode()
        self._respond(id_token=dict(parse_qsl(form))["code"])

    def _respond(self, **fields: object) -> None:
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(json.dumps(fields).encode())


@contextmanager
def serve_provider() -> Iterator[None]:
    with (
        HTTPServer(("127.0.0.1", 0), _Provider) as server,
        override_settings(
            OIDC_ISSUER=f"http://127.0.0.1:{server.server_port}",
            OIDC_CLIENT_ID="bench",
            OIDC_MODERATORS=["sub=teacher"],
        ),
    ):
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()


@override_settings(SITE_URL=settings.SITE_URL or "http://testserver")
def visit(subject: str, path: str, body: str) -> None:
    """Requests the page in a new browser, after the steps that lead to it. Exits if one fails."""
    browser = Client(headers={"Accept": "text/html", VERSION_HEADER: page_version()})
    if path == _CALLBACK_PATH:
        _check_redirect(_log_in(browser, subject), "/home", _ACCOUNT_PATH)
    elif path in (_ACCOUNT_PATH, _LINK_PATH):
        _check_redirect(_log_in(browser, subject), _ACCOUNT_PATH)
        if body:
            form = json.loads(body)
            if path == _LINK_PATH:
                form = _ask_for_link(browser, form)
            _check_redirect(browser.post(path, form), "/home", "/welcome")
        elif browser.get(path).status_code != 200:
            sys.exit(f"single sign-on failed: {path} shows no form")
    else:
        _check_redirect(browser.get(path), settings.OIDC_ISSUER)


def prepare_expiry(subject: str) -> Callable[[], None]:
    long_ago = timezone.now() - timedelta(days=settings.OIDC_SESSION_DAYS + 1)
    Identity.objects.filter(subject=subject).update(logged_in_at=long_ago)
    return expire_identities


def _log_in(browser: Client, subject: str) -> Any:
    query = dict(parse_qsl(urlsplit(browser.get(LOGIN_PATH)["Location"]).query))
    claims = {
        "iss": settings.OIDC_ISSUER,
        "aud": settings.OIDC_CLIENT_ID,
        "sub": subject,
        "nonce": query["nonce"],
        "exp": int(time.time()) + 60,
    }
    code = jwt.encode(claims, _KEY, "ES256")
    return browser.get(_CALLBACK_PATH, {"code": code, "state": query["state"]})


def _ask_for_link(browser: Client, credentials: dict[str, str]) -> dict[str, str]:
    """Sends the password. Returns the form of the page that the mail leads to."""
    _check_redirect(browser.post(_ACCOUNT_PATH, credentials), _ACCOUNT_PATH)
    user = User.objects.named(credentials["account"]).get()
    return {"link": texts.make_link(user.id, user.email, texts.LINKING)}


def _check_redirect(response: Any, *targets: str) -> None:
    """Checks the target, because a failed log-in also responds with a redirect."""
    if not response.get("Location", "").startswith(targets):
        sys.exit(f"single sign-on failed: {response.wsgi_request.path} responded with {response}")

"""The browsers, third-party apps and push devices of the people in the test data."""

import hashlib
import secrets
from collections.abc import Mapping
from urllib.parse import parse_qsl, urlencode, urlsplit

import httpx
from cryptography.hazmat.primitives.asymmetric import ec

from deploy.local.pages import read_version_header
from notifications.push.keys import to_point, to_text
from tests.formats.people import Json, Site, email_of, password_of

EVERY_SCOPE = "read write follow push"
REDIRECT_URI = "chirper://callback"

_VERIFIER = "the-code-verifier-of-pkce-has-43-characters-or-more"


class Browser:
    def __init__(self, site: Site, cookies: Mapping[str, str] | None = None) -> None:
        self._address = site.address
        self.cookies = dict(cookies or {})

    def log_in(self, name: str) -> Browser:
        self.submit("/login", email=email_of(name), password=password_of(name))
        return self

    def open(self, path: str) -> httpx.Response:
        return httpx.get(self._address + path, cookies=self.cookies, timeout=60)

    def submit(self, path: str, **form: object) -> str:
        """Submits a form, and returns the URL to which the response redirects."""
        # The transport is used directly, because httpx's client rejects a redirect to an app's
        # custom scheme, even without following it.
        headers = read_version_header(httpx.get(f"{self._address}/login", timeout=60).text)
        request = httpx.Request(
            "POST", self._address + path, data=form, headers=headers, cookies=self.cookies
        )
        with httpx.HTTPTransport() as transport:
            response = transport.handle_request(request)
            response.read()
        response.request = request
        assert response.status_code == 302, response.text
        self.cookies |= response.cookies
        return response.headers["Location"]

    def allow(self, app: Json, scope: str = EVERY_SCOPE) -> str:
        """Presses Allow on the consent page. Returns the authorization code."""
        query = {
            "response_type": "code",
            "client_id": app["client_id"],
            "redirect_uri": REDIRECT_URI,
            "scope": scope,
            "state": "unchanged",
            "code_challenge": to_text(hashlib.sha256(_VERIFIER.encode()).digest()),
            "code_challenge_method": "S256",
        }
        location = self.submit(f"/oauth/authorize?{urlencode(query)}", allow="1")
        returned = dict(parse_qsl(urlsplit(location).query))
        assert returned["state"] == query["state"]
        return returned["code"]


def exchange_code(site: Site, app: Json, code: str) -> str:
    grant = {"code": code, "code_verifier": _VERIFIER, "redirect_uri": REDIRECT_URI}
    return request_token(site, app, grant_type="authorization_code", **grant)


def request_token(site: Site, app: Json, **grant: str) -> str:
    client = {name: app[name] for name in ("client_id", "client_secret")}
    return str(site.do("", "POST", "/oauth/token", **client, **grant)["access_token"])


def create_device() -> Json:
    """Returns a push device's private key, and the two keys that it gives to the site."""
    key = ec.generate_private_key(ec.SECP256R1())
    keys = {"p256dh": to_text(to_point(key.public_key())), "auth": to_text(secrets.token_bytes(16))}
    return {"private": key.private_numbers().private_value, "keys": keys}

"""A small OpenID Connect provider on loopback, whose responses a test can falsify."""

import json
import secrets
import time
from base64 import b64decode
from collections.abc import Callable
from dataclasses import dataclass
from hashlib import sha256
from typing import Any, Literal
from urllib.parse import parse_qsl, unquote_plus, urlencode, urlsplit

import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from django.utils.http import urlsafe_base64_encode

from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Exchange, Route, Site, respond

DISCOVERY_PATH = "/.well-known/openid-configuration"
# Both need percent-encoding in Basic authentication.
CLIENT_ID, CLIENT_SECRET = "urn:microblog", "a+b c%2F:é"  # pragma: allowlist secret
DORA = {
    "sub": "dora-1",
    "preferred_username": "dora",
    "email": "dora@example.com",
    "email_verified": True,
}


@dataclass(frozen=True, kw_only=True)
class Habits:
    """The ways in which a provider departs from the standard."""

    refuses_max_age_zero: bool = False
    loops_on_max_age_zero: bool = False
    ignores_max_age_zero: bool = False
    ignores_prompt: bool = False  # as it does once it has honoured `prompt=login` in a session
    auth_time: Literal["none", "zero", "real"] = "none"
    decodes_secret: bool = True


# glewlwyd 2.7.5 was run. The habits of the other two were read from their sources.
HABITS = {
    "standard": Habits(),
    "glewlwyd": Habits(refuses_max_age_zero=True, auth_time="zero", decodes_secret=False),
    "authelia": Habits(loops_on_max_age_zero=True, auth_time="real"),
    "authentik": Habits(ignores_max_age_zero=True, ignores_prompt=True, auth_time="real"),
}
_SESSION_AGE_SECONDS = 3600  # dora logged in at the provider this long ago


def make_key() -> ec.EllipticCurvePrivateKey:
    return ec.generate_private_key(ec.SECP256R1())


def _serve_json(build: Callable[[], object]) -> Route:
    return lambda exchange: respond(200, json.dumps(build()).encode())(exchange)


def _callback_path(query: dict[str, str], **response: str) -> str:
    response["state"] = query["state"]
    return f"{urlsplit(query['redirect_uri']).path}?{urlencode(response)}"


class SmallProvider(Site):
    def __init__(self, authority: Authority | None = None) -> None:
        super().__init__(authority)
        self.variables = {
            "OIDC_ISSUER": self.url,
            "OIDC_CLIENT_ID": CLIENT_ID,
            "OIDC_CLIENT_SECRET": CLIENT_SECRET,
            "OIDC_NAME": "School",
        }
        self.discovery: dict[str, Any] = {
            "issuer": self.url,
            "authorization_endpoint": f"{self.url}/authorize",
            "token_endpoint": f"{self.url}/token",
            "jwks_uri": f"{self.url}/keys",
            "userinfo_endpoint": f"{self.url}/userinfo",
        }
        self.habits = Habits()
        self.has_asked = False  # whether the last log-in asked for the credentials
        self.userinfo: dict[str, Any] = {}  # claims that the ID token lacks
        self.secrets: list[str] = []  # every code and token that it has issued
        self.use_key(make_key())
        self._grants: dict[str, tuple[dict[str, str], dict[str, Any]]] = {}
        self._subjects: dict[str, Any] = {}
        self.otherwise = respond(404)
        self.routes = {
            DISCOVERY_PATH: _serve_json(lambda: self.discovery),
            "/keys": _serve_json(lambda: {"keys": self.keys}),
            "/token": self._serve_token,
            "/userinfo": self._serve_userinfo,
        }

    def use_key(self, key: Any, algorithm: str = "ES256") -> None:
        """Publishes the key, and signs with it."""
        self.key, self.algorithm, self.header = key, algorithm, {"kid": secrets.token_hex(4)}
        fields = jwt.get_algorithm_by_name(algorithm).to_jwk(key.public_key(), as_dict=True)
        self.keys = [fields | self.header]

    def authorize(self, url: str, **changes: Any) -> str:
        """Logs dora in at this URL, and returns the callback's path. None omits a claim."""
        assert url.startswith(self.discovery["authorization_endpoint"]), url
        query, code = dict(parse_qsl(urlsplit(url).query)), secrets.token_hex(16)
        has_max_age_zero = query.get("max_age") == "0"
        assert not (has_max_age_zero and self.habits.loops_on_max_age_zero), "it asks for ever"
        if has_max_age_zero and self.habits.refuses_max_age_zero:
            return _callback_path(query, error="invalid_request")
        self.has_asked = self._must_ask(query)
        logged_in_at = int(time.time()) - (0 if self.has_asked else _SESSION_AGE_SECONDS)
        claims = (
            DORA
            | {
                "iss": self.discovery["issuer"],
                "aud": query["client_id"],
                "nonce": query["nonce"],
                "iat": int(time.time()),
                "exp": int(time.time()) + 300,
                "auth_time": {"none": None, "zero": 0, "real": logged_in_at}[self.habits.auth_time],
            }
            | changes
        )
        self._grants[code] = (
            query,
            {name: value for name, value in claims.items() if value is not None},
        )
        self.secrets.append(code)
        return _callback_path(query, code=code)

    def visit(self, browser: Any, query: str = "", **changes: Any) -> Any:
        """Takes the browser to the provider and back. Returns the callback's response."""
        url = browser.get(f"/login/sso?{query}").headers["Location"]
        return browser.get(self.authorize(url, **changes))

    def count_requests(self, path: str) -> int:
        return sum(request.path == path for request in self.received)

    def _must_ask(self, query: dict[str, str]) -> bool:
        if query.get("prompt") == "login" and not self.habits.ignores_prompt:
            return True
        if query.get("max_age") == "0":
            return not self.habits.ignores_max_age_zero
        return int(query.get("max_age", _SESSION_AGE_SECONDS)) < _SESSION_AGE_SECONDS

    def _serve_token(self, exchange: Exchange) -> None:
        """Accepts a code more than once, so that only the site can refuse a replay."""
        form = dict(parse_qsl(exchange.body.decode()))
        client = [form.get("client_id"), form.get("client_secret")]
        if "token_endpoint_auth_methods_supported" not in self.discovery:
            pair = b64decode(exchange.headers["Authorization"].removeprefix("Basic ")).decode()
            if self.habits.decodes_secret:
                client = [unquote_plus(part) for part in pair.split(":", 1)]
            elif pair == f"{CLIENT_ID}:{CLIENT_SECRET}":
                client = [CLIENT_ID, CLIENT_SECRET]
            else:
                return respond(403, b'{"error": "unauthorized_client"}')(exchange)
        if client != [CLIENT_ID, CLIENT_SECRET]:
            return respond(401, b'{"error": "invalid_client"}')(exchange)
        query, claims = self._grants.get(form["code"], ({}, {}))
        challenge = urlsafe_base64_encode(sha256(form["code_verifier"].encode()).digest())
        if challenge != query.get("code_challenge"):
            return respond(400, b'{"error": "invalid_grant"}')(exchange)
        payload = json.dumps(claims).encode()
        tokens = {
            "access_token": secrets.token_hex(16),
            "id_token": jwt.PyJWS().encode(payload, self.key, self.algorithm, self.header),
        }
        self._subjects[f"Bearer {tokens['access_token']}"] = claims.get("sub")
        self.secrets += tokens.values()
        return _serve_json(lambda: tokens)(exchange)

    def _serve_userinfo(self, exchange: Exchange) -> None:
        subject = self._subjects[exchange.headers["Authorization"]]
        _serve_json(lambda: {"sub": subject} | self.userinfo)(exchange)

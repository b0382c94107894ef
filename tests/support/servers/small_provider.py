"""A small OpenID Connect provider on loopback, whose responses a test can falsify."""

import json
import secrets
import time
from base64 import b64decode
from collections.abc import Callable
from hashlib import sha256
from typing import Any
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


def make_key() -> ec.EllipticCurvePrivateKey:
    return ec.generate_private_key(ec.SECP256R1())


def _serve_json(build: Callable[[], object]) -> Route:
    return lambda exchange: respond(200, json.dumps(build()).encode())(exchange)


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
        claims = (
            DORA
            | {
                "iss": self.discovery["issuer"],
                "aud": query["client_id"],
                "nonce": query["nonce"],
                "iat": int(time.time()),
                "exp": int(time.time()) + 300,
            }
            | changes
        )
        self._grants[code] = (
            query,
            {name: value for name, value in claims.items() if value is not None},
        )
        self.secrets.append(code)
        response = urlencode({"code": code, "state": query["state"]})
        return f"{urlsplit(query['redirect_uri']).path}?{response}"

    def visit(self, browser: Any, query: str = "", **changes: Any) -> Any:
        """Takes the browser to the provider and back. Returns the callback's response."""
        url = browser.get(f"/login/sso?{query}").headers["Location"]
        return browser.get(self.authorize(url, **changes))

    def count_requests(self, path: str) -> int:
        return sum(request.path == path for request in self.received)

    def _serve_token(self, exchange: Exchange) -> None:
        """Accepts a code more than once, so that only the site can refuse a replay."""
        form = dict(parse_qsl(exchange.body.decode()))
        client = [form.get("client_id"), form.get("client_secret")]
        if "token_endpoint_auth_methods_supported" not in self.discovery:
            pair = b64decode(exchange.headers["Authorization"].removeprefix("Basic ")).decode()
            client = [unquote_plus(part) for part in pair.split(":", 1)]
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

"""The steps of an app's log-in."""

from typing import Any
from urllib.parse import parse_qs, urlsplit

from django.test import Client

from common.http.revocation import revocations
from tests.support.visitors.third_party import AppClient, authorize_url

VERIFY = "apps/verify_credentials"
OUT_OF_BAND = "urn:ietf:wg:oauth:2.0:oob"
# From RFC 7636, appendix B.
VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"  # pragma: allowlist secret
CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"  # pragma: allowlist secret
PKCE = {"code_challenge": CHALLENGE, "code_challenge_method": "S256"}


def allow(browser: Client, app: dict[str, Any], **params: str) -> str:
    response = browser.post(authorize_url(app, **params), {"allow": ""})
    return parse_qs(urlsplit(response["Location"]).query)["code"][0]


def ask_for_token(app: dict[str, Any], **params: str) -> Any:
    defaults = {name: app[name] for name in ("client_id", "client_secret")}
    defaults |= {"grant_type": "authorization_code", "redirect_uri": app["redirect_uris"][0]}
    return AppClient().ask("POST", "/oauth/token", **defaults | params)


def works(app: AppClient) -> bool:
    revocations.reset()  # otherwise revocations are cached for up to a second
    return app.ask("GET", VERIFY).status_code == 200

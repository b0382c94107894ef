"""The authorization code flow, with PKCE.

`state`, `nonce` and PKCE's verifier all derive from the secret in the browser's cookie. So nothing
that the database or a URL contains can finish a log-in.
"""

import hmac
from base64 import b64encode
from hashlib import sha256
from typing import Any
from urllib.parse import quote, urlencode

from django.conf import settings
from django.utils.crypto import constant_time_compare
from django.utils.http import urlsafe_base64_encode

from accounts.oidc import id_tokens
from accounts.oidc.provider import (
    ClientRefused,
    Configuration,
    ProviderError,
    fetch,
    get_configuration,
)

MAX_REQUESTS = 5  # of `redeem`: discovery, the token twice, keys and userinfo
# A log-in of this age still counts as fresh. It must not be 0, which providers refuse, loop on or
# ignore.
_MAX_AGE_SECONDS = 60


def get_redirect_url() -> str:
    if not settings.SITE_URL:
        raise ProviderError("redirect URL: SITE_URL is not set")
    return f"{settings.SITE_URL}/login/sso/back"


def build_login_url(secret: str, *, is_fresh: bool) -> str:
    """Returns the provider's page. With `is_fresh`, it must ask for the credentials again."""
    challenge = sha256(_derive(secret, "verifier").encode()).digest()
    return _add_query(
        get_configuration().authorization_url,
        response_type="code",
        redirect_uri=get_redirect_url(),
        scope=settings.OIDC_SCOPES,
        state=_derive(secret, "state"),
        nonce=_derive(secret, "nonce"),
        code_challenge=urlsafe_base64_encode(challenge),
        code_challenge_method="S256",
        # Some providers honour only one of these two parameters.
        **({"max_age": str(_MAX_AGE_SECONDS), "prompt": "login"} if is_fresh else {}),
    )


def find_logout_url() -> str | None:
    url = get_configuration().logout_url
    return _add_query(url) if url else None


def is_own_state(secret: str, state: str) -> bool:
    return constant_time_compare(state, _derive(secret, "state"))


def redeem(secret: str, code: str, *, fresh_since: float | None) -> dict[str, Any]:
    """Returns the verified claims about the person. Raises `ProviderError`.

    The person must have given their credentials after `fresh_since`, in seconds since 1970.
    """
    configuration = get_configuration()
    tokens = _fetch_tokens(configuration, secret, code)
    id_token = _read_token(tokens, "id_token")
    claims = id_tokens.verify(id_token, configuration, nonce=_derive(secret, "nonce"))
    if fresh_since is not None:
        _check_auth_time(claims.get("auth_time"), fresh_since, configuration)
    if not configuration.userinfo_url:
        return claims

    # A failure here must stop the log-in, because missing groups would end a member's sessions.
    bearer = f"Bearer {_read_token(tokens, 'access_token')}"
    userinfo = fetch("userinfo", configuration.userinfo_url, authorization=bearer).fields
    if userinfo.get("sub") != claims["sub"]:
        raise ProviderError("userinfo: its sub differs from that of the ID token")
    if claims.get("email") not in (None, userinfo.get("email")):
        userinfo.pop("email_verified", None)  # it is about another address
    return userinfo | {name: value for name, value in claims.items() if value is not None}


def _fetch_tokens(configuration: Configuration, secret: str, code: str) -> dict[str, Any]:
    form = {
        "grant_type": "authorization_code",
        "code": code,
        "redirect_uri": get_redirect_url(),
        "code_verifier": _derive(secret, "verifier"),
    }
    client = {"client_id": settings.OIDC_CLIENT_ID, "client_secret": settings.OIDC_CLIENT_SECRET}
    if configuration.needs_secret_in_form:
        return fetch("code exchange", configuration.token_url, form=form | client).fields

    def exchange(pair: str) -> dict[str, Any]:
        url, basic = configuration.token_url, f"Basic {b64encode(pair.encode()).decode()}"
        return fetch("code exchange", url, authorization=basic, form=form).fields

    # RFC 6749, section 2.3.1, demands the encoding, but some providers do not decode it.
    encoded_pair = ":".join(quote(value, safe="") for value in client.values())
    plain_pair = ":".join(client.values())
    try:
        return exchange(encoded_pair)
    except ClientRefused:
        if plain_pair == encoded_pair:
            raise
    return exchange(plain_pair)


def _read_token(tokens: dict[str, Any], name: str) -> str:
    token = tokens.get(name)
    if not (isinstance(token, str) and token):
        raise ProviderError(f"code exchange: the response has no {name}")
    return token


def _check_auth_time(auth_time: object, fresh_since: float, configuration: Configuration) -> None:
    """Requires the claim of a provider that offers it, because anybody can edit the log-in URL."""
    if auth_time == 0:  # glewlwyd sends this in place of a time
        auth_time = None
    if auth_time is None and not configuration.sends_auth_time:
        return
    if not isinstance(auth_time, int | float):
        raise ProviderError("auth_time: the ID token lacks it, although discovery lists it")
    if auth_time < fresh_since - _MAX_AGE_SECONDS - id_tokens.LEEWAY_SECONDS:
        raise ProviderError("auth_time: the provider did not ask for the credentials again")


def _derive(secret: str, purpose: str) -> str:
    return urlsafe_base64_encode(hmac.digest(secret.encode(), purpose.encode(), "sha256"))


def _add_query(url: str, **parameters: str) -> str:
    query = urlencode({"client_id": settings.OIDC_CLIENT_ID, **parameters})
    return f"{url}{'&' if '?' in url else '?'}{query}"

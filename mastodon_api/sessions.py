"""Exchanges an app's OAuth token for an access token, with which the gateway calls operations.

A process caches the result. A revoked token still fails, because each use checks the revocations.
"""

import re
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256

from rest_framework_simplejwt.exceptions import InvalidToken

from accounts import operations as accounts
from common.errors import Forbidden, Unauthenticated
from common.http.authentication import read_token
from common.tokens import scopes
from grpc_services.people import acting, check_rate_limit
from hydration.shapes import Json
from mastodon_api.expiring_cache import ExpiringCache

_TOKEN_PATTERN = re.compile(r"[A-Za-z0-9_-]{43}")
_CACHE_SECONDS = 600  # an access token lasts 900 seconds
# An app's own token, which has no user, is cached only briefly, because its revocation is not
# published.
_CACHE_SECONDS_WITHOUT_USER = 3
_CACHE_SIZE = 10_000


@dataclass(frozen=True, slots=True)
class AppSession:
    access_token: str | None  # None if there is no user; it must never be sent to the app
    user_id: int | None
    scopes: frozenset[str]
    app: Json

    def check_scope(self, scope: str) -> None:
        if not scopes.covers(self.scopes, scope):
            raise Forbidden(f"this action is outside the authorized scopes: it needs {scope}")


_sessions = ExpiringCache[bytes, AppSession](_CACHE_SIZE)  # the key is the token's digest


def open_session(token: str, *, address: str) -> AppSession:
    """Returns the session of an app's OAuth token. Raises `Unauthenticated` if it is invalid.

    An invalid token counts against the rate limit of the IP address. The operation's own limit is
    per token, so it would not stop a client that guesses tokens.
    """
    try:
        return _find_session(token, address)
    except Unauthenticated:
        check_rate_limit("read", None, address)
        raise


def forget_sessions() -> None:
    """Clears the cache of sessions. Tests use it."""
    _sessions.clear()


def _find_session(token: str, address: str) -> AppSession:
    if not _TOKEN_PATTERN.fullmatch(token):
        raise _invalid_token_error()
    key = sha256(token.encode()).digest()
    if session := _sessions.get(key):
        with suppress(InvalidToken):
            if session.access_token:
                read_token(session.access_token.encode())
            return session

    with acting(token=None, address=address):
        response = accounts.open_app_session(token)
    try:
        user_id = response["token"] and read_token(response["token"].encode()).viewer.id
    except InvalidToken:  # revoked just now
        raise _invalid_token_error() from None
    session = AppSession(response["token"], user_id, frozenset(response["scopes"]), response["app"])
    seconds = _CACHE_SECONDS if user_id else _CACHE_SECONDS_WITHOUT_USER
    _sessions.set(key, session, seconds)
    return session


def _invalid_token_error() -> Unauthenticated:
    return Unauthenticated("the access token is invalid: log in again")

"""Authenticates requests by bearer tokens.

The accounts service signs the tokens (EdDSA). Every process checks a token's signature and whether
it is revoked, without querying a database.
"""

import time
from dataclasses import dataclass
from datetime import timedelta
from functools import lru_cache
from typing import NamedTuple, cast

from django.conf import settings
from rest_framework.request import Request
from rest_framework_simplejwt.authentication import JWTStatelessUserAuthentication
from rest_framework_simplejwt.exceptions import InvalidToken

from common.http.revocation import revocations
from common.ids import parse_id

# Each process caches verified tokens, which take about 1 kB each.
_MAX_CACHED_TOKENS = 10_000


@dataclass(frozen=True, slots=True)
class Viewer:
    """The signed-in user, from the token."""

    id: int
    username: str

    is_authenticated = True
    is_anonymous = False
    is_active = True

    @property
    def pk(self) -> int:
        return self.id


class Session(NamedTuple):
    """The claims of a verified token that the API reads."""

    viewer: Viewer
    epoch: int
    family: str  # the session's id
    expires_at: int

    @property
    def has_ended(self) -> bool:
        """Whether the session's tokens are revoked. It does not check the token's expiry."""
        return revocations.is_revoked(self.viewer.id, self.epoch, self.family, self.expires_at)


class TokenAuthentication(JWTStatelessUserAuthentication):
    def __init__(self) -> None:
        """Skips the base class's look-up of the user model, since a `Viewer` is not a model."""

    def authenticate(self, request: Request) -> tuple[Viewer, Session] | None:  # type: ignore[override]
        header = self.get_header(request)
        raw_token = None if header is None else self.get_raw_token(header)
        if raw_token is None:
            return None
        session = read_token(raw_token)
        return session.viewer, session

    def get_raw_token(self, header: bytes) -> bytes | None:
        """Accepts the scheme in any case (RFC 9110, 11.1). The base class accepts only `Bearer`."""
        if header[:6].lower() == b"bearer":
            header = b"Bearer" + header[6:]
        raw_token: bytes | None = super().get_raw_token(header)
        return raw_token


def read_token(raw_token: bytes) -> Session:
    """Returns the token's session. Raises `InvalidToken` unless the token is valid now."""
    session = _verify(raw_token)
    leeway: timedelta = settings.SIMPLE_JWT["LEEWAY"]
    # a cached token may have expired since it was verified
    if session.expires_at <= time.time() - leeway.total_seconds():
        raise InvalidToken("the token has expired")
    if session.has_ended:
        raise InvalidToken("the session has ended")
    return session


@lru_cache(_MAX_CACHED_TOKENS)
def _verify(raw_token: bytes) -> Session:
    """Verifies the signature. It is memoized, because it is as slow as serving a cached page."""
    try:
        token = JWTStatelessUserAuthentication().get_validated_token(raw_token)
    except RecursionError:  # the token's header is parsed as JSON before the signature is verified
        raise InvalidToken("the token is malformed") from None
    user_id = parse_id(str(token.get("user_id", "")))
    epoch, family = token.get("epoch"), token.get("family")
    if user_id is None or not isinstance(epoch, int) or not isinstance(family, str):
        raise InvalidToken("the token lacks its user or its session")
    viewer = Viewer(id=user_id, username=str(token.get("username", "")))
    return Session(viewer, epoch, family, token["exp"])


def find_viewer_id(request: Request) -> int | None:
    return cast(Viewer, request.user).id if request.user.is_authenticated else None

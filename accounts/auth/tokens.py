"""Access and refresh tokens, which only the accounts service can sign.

Both carry the user, the session epoch and the family, an id that is shared by all tokens that
descend from one log-in. `services.refresh_session` stores the `jti` of a used refresh token as
spent. Its successor's `jti` is derived from it, so that the successor is the same however often it
is issued.
"""

import hashlib
import uuid
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from django.conf import settings
from django.utils import timezone
from rest_framework_simplejwt.exceptions import TokenError
from rest_framework_simplejwt.tokens import RefreshToken

from accounts.mail import texts
from accounts.models import EmailNotice, EmailState, User
from common.errors import Unauthenticated
from common.ids import parse_id

# `SpentRefresh` rows and revocations are kept this long after their token expires: see
# `common.http.revocation`.
_EXPIRY_MARGIN: timedelta = 3 * settings.SIMPLE_JWT["LEEWAY"]


@dataclass(frozen=True, slots=True, kw_only=True)
class TokenPair:
    token: str
    refresh: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RefreshClaims:
    user_id: int
    epoch: int
    family: str
    jti: str
    expires_at: datetime  # the token's expiry, plus a margin for clock skew between hosts

    @property
    def successor_jti(self) -> str:
        return hashlib.sha256(f"successor {self.jti}".encode()).hexdigest()[:32]


def issue(user: User, *, family: str | None = None, jti: str | None = None) -> TokenPair:
    """Issues a pair of tokens, by default in a new family. `jti` is the refresh token's id."""
    refresh = RefreshToken()
    if jti is not None:
        refresh["jti"] = jti
    refresh["user_id"] = str(user.id)
    refresh["username"] = user.username
    refresh["epoch"] = user.session_epoch
    refresh["family"] = family or uuid.uuid4().hex
    if user.email_notice == EmailNotice.CORRECTED:  # a site without mail shows this notice, too
        refresh["email_state"] = str(EmailNotice.CORRECTED)
    elif user.email_state != EmailState.CONFIRMED and texts.can_send():
        refresh["email_state"] = str(user.email_state)  # lets pages show a reminder without a query
    return TokenPair(token=str(refresh.access_token), refresh=str(refresh))


def read_refresh(text: str) -> RefreshClaims:
    """Returns a refresh token's claims. Raises `Unauthenticated` if it is invalid or expired."""
    try:
        claims = RefreshToken(text)  # type: ignore[arg-type]
    # The header is parsed before the signature is checked, and deep nesting raises RecursionError.
    except TokenError, RecursionError:
        raise invalid_token_error() from None
    user_id, epoch = parse_id(str(claims.get("user_id"))), claims.get("epoch")
    family = claims.get("family")
    if user_id is None or not isinstance(epoch, int) or not isinstance(family, str):
        raise invalid_token_error()
    return RefreshClaims(
        user_id=user_id,
        epoch=epoch,
        family=family,
        jti=str(claims["jti"]),
        expires_at=datetime.fromtimestamp(claims["exp"], tz=UTC) + _EXPIRY_MARGIN,
    )


def find_session(text: str) -> str | None:
    """Returns the family of a valid refresh token, as the rate-limit key for its session."""
    try:
        return read_refresh(text).family
    except Unauthenticated:
        return None


def latest_refresh_expiry() -> datetime:
    """Returns when all refresh tokens issued so far will have expired, allowing for clock skew.

    It ignores `SESSION_DAYS`, because a token may have been issued while that was higher.
    """
    return timezone.now() + timedelta(days=settings.MAX_SESSION_DAYS) + _EXPIRY_MARGIN


def invalid_token_error() -> Unauthenticated:
    # Only programs get this error.
    return Unauthenticated("refresh: is not valid, has expired or was used; log in again")

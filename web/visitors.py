"""Visitors: browsers that are signed in by a cookie.

The cookie holds a secret. The secret's hash is the key of the session's row, and the secret itself
decrypts the tokens in that row. Neither the database nor the browser's scripts can therefore read
the tokens. Shortly before the access token expires, a request refreshes it. Concurrent requests get
the same new refresh token.

Each process caches access tokens for a few seconds. This does not extend a session, because the
services refuse the token of a session that has ended.
"""

import hashlib
import secrets
from base64 import urlsafe_b64encode
from contextlib import AbstractContextManager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import Any, NamedTuple

import jwt
from cryptography.fernet import Fernet
from django.conf import settings
from django.core.cache import caches
from django.http import HttpRequest, HttpResponse, QueryDict
from django.utils import timezone

from accounts import operations as accounts
from common.database.queries import find_row
from common.database.transactions import prune
from common.errors import OUTAGES, ServiceError, Unauthenticated, Unavailable
from common.http.devices import describe_device
from common.http.throttling import client_address
from grpc_services.domain.constants import EVERYONE
from grpc_services.people import acting
from hydration.shapes import Json
from notifications import operations as notifications
from operations.json_types import Author, User
from operations.responses import SessionResponse
from web import interventions, page_languages
from web.cookies import COOKIE_LIFETIME
from web.models import Session

# An unused session expires after this time, although its cookie lasts longer.
SESSION_LIFETIME: timedelta = settings.SIMPLE_JWT["REFRESH_TOKEN_LIFETIME"]
# How long a browser caches the redirect of `own_avatar_url`.
AVATAR_CACHE_SECONDS = 300
# See `web.recent_searches`.
SEARCHES_COOKIE, SEARCHES_PATH = "searches", "/explore"
# Home asks for the superusers' checklist while this cookie exists. See `web.views.site.setup`.
SETUP_COOKIE = "setup"
# Without this cookie, Home checks whether the user has decided on sharing with other servers.
DECIDED_COOKIE = "sharing_decided"
# While this cookie exists, the provider of single sign-on is told to ask who logs in.
LOGGED_OUT_COOKIE = "logged_out"
# It holds the default limits on replies and quotes.
LIMITS_COOKIE = "limits"
# It holds the language of the last tweet. See `web.forms.languages`.
TWEET_LANGUAGE_COOKIE = "language"
# It holds the visitor's id, and whether they have unread chats.
_CHATS_COOKIE = "chats"
_CHATS_COOKIE_SECONDS = 60
_ROLE_BY_COOKIE = {
    "moderator": "moderator",
    "administrator": "administrator",
    SETUP_COOKIE: "administrator",
}
_REFRESH_MARGIN = timedelta(seconds=60)
_TOKEN_CACHE_DURATION = timedelta(seconds=30)


class Tokens(NamedTuple):
    """The tokens in the response to a log-in."""

    token: str
    refresh: str


@dataclass(frozen=True, slots=True)
class Visitor:
    """A person who is signed in."""

    id: int
    username: str
    email_state: str = ""  # from the access token; empty if no reminder is needed

    @property
    def page(self) -> str:
        return f"/@{self.username}"


class Defaults(NamedTuple):
    """The account's settings that apply to a new tweet, unless its author chooses otherwise."""

    is_locked: bool
    reply_policy: str
    quote_policy: str

    @classmethod
    def of(cls, user: User | Author) -> Defaults:
        """Reads the visitor's own account or a tweet's author. A profile lacks the policies."""
        return cls(
            user["locked"], user.get("reply_policy", EVERYONE), user.get("quote_policy", EVERYONE)
        )


class Request(HttpRequest):
    """A request that came through `web.middleware.Sessions`."""

    visitor: Visitor | None
    viewer_id: int | None  # the visitor's id
    token: str | None  # the visitor's access token, which is never sent to the browser
    # True if an outage prevents reading or refreshing the access token. The request is then treated
    # as anonymous.
    is_session_unavailable: bool
    form_path: str  # the page of the submitted form, if `web.forms.unsent` saves its text
    saved_form: QueryDict  # the form that `web.forms.unsent` saved for this page
    live_position: str  # the point in the event stream at which live updates start, or empty
    num_unread: int | None  # the number of unread notifications at that point, if it is known
    # When the request arrived, in milliseconds since 1970. live.js ignores older events, because
    # the page already shows them.
    received_at_ms: int


def cookie_name(request: HttpRequest) -> str:
    """Returns the session cookie's name. The `__Host-` prefix stops other hosts setting it."""
    return "__Host-session" if request.is_secure() else "session"


def sign_in(request: HttpRequest, response: HttpResponse, login: SessionResponse) -> None:
    """Begins a session with the tokens from the response to a log-in."""
    secret, tokens = secrets.token_urlsafe(32), Tokens(login["token"], login["refresh"])
    Session.objects.create(key=_hash_secret(secret), **_session_fields(secret, tokens))
    response.set_cookie(
        cookie_name(request),
        secret,
        max_age=COOKIE_LIFETIME,
        httponly=True,
        samesite="Lax",
        secure=request.is_secure(),
    )
    forget_account(response)  # the previous session may have ended without a log-out
    remember_defaults(response, Defaults.of(login["user"]))
    remember_roles(response, login["user"])
    interventions.remember(response, login)
    page_languages.synchronize(request, response, token=tokens.token)


def forget_account(response: HttpResponse) -> None:
    """Deletes the cookies that would tell the browser's next user about the account."""
    for name in (
        *_ROLE_BY_COOKIE,
        _CHATS_COOKIE,
        "locked",
        LIMITS_COOKIE,
        TWEET_LANGUAGE_COOKIE,
    ):
        response.delete_cookie(name)
    if settings.FEDERATES:
        response.delete_cookie(DECIDED_COOKIE)


def remember_unread_chats(
    request: Request, response: HttpResponse, has_unread: bool
) -> HttpResponse:
    """Stores in a cookie whether the visitor has unread chats.

    For a minute, pages then show the badge of Messages without a query. Scripts renew the cookie
    when a message arrives.
    """
    value = f"{request.viewer_id}.{has_unread:d}"
    response.set_cookie(
        _CHATS_COOKIE, value, max_age=_CHATS_COOKIE_SECONDS, httponly=True, samesite="Lax"
    )
    return response


def recall_unread_chats(request: Request) -> bool | None:
    """Returns whether the visitor has unread chats, or None if no cookie says so."""
    meanings = {f"{request.viewer_id}.1": True, f"{request.viewer_id}.0": False}
    return meanings.get(request.COOKIES.get(_CHATS_COOKIE, ""))


def remember_defaults(response: HttpResponse, defaults: Defaults) -> None:
    """Stores the defaults in cookies, so that the composer can show them without a query."""
    policies = (defaults.reply_policy, defaults.quote_policy)
    cookies = {
        "locked": "1" if defaults.is_locked else "",
        LIMITS_COOKIE: ".".join(policies),
    }
    for name, value in cookies.items():
        if value:
            response.set_cookie(name, value, max_age=COOKIE_LIFETIME, httponly=True, samesite="Lax")
        else:
            response.delete_cookie(name)


def recall_defaults(request: HttpRequest) -> Defaults:
    """Returns the defaults according to the cookies, which may be out of date or invalid."""
    reply_policy, _, quote_policy = request.COOKIES.get(LIMITS_COOKIE, "").partition(".")
    is_locked = bool(request.COOKIES.get("locked"))
    return Defaults(is_locked, reply_policy or EVERYONE, quote_policy or EVERYONE)


def remember_roles(response: HttpResponse, account: User) -> None:
    """Stores in cookies whether the user is a moderator or a superuser.

    Pages can then link to the admin without a query. The cookies grant no permissions.
    """
    for name, role in _ROLE_BY_COOKIE.items():
        if account.get(role):
            response.set_cookie(
                name, account["id"], max_age=COOKIE_LIFETIME, httponly=True, samesite="Lax"
            )
        else:
            response.delete_cookie(name)


def was_administrator(request: Request) -> bool:
    return request.COOKIES.get("administrator") == str(request.viewer_id)


def was_moderator(request: Request) -> bool:
    return request.COOKIES.get("moderator") == str(request.viewer_id)


def own_avatar_url(request: Request) -> str:
    """Returns a URL that redirects to the visitor's avatar, so that a page needs no query."""
    return f"/avatars/me?v={request.viewer_id}.{request.COOKIES.get('face', '')}"


def renew_avatar(response: HttpResponse) -> None:
    """Changes the version in `own_avatar_url`, so that the browser bypasses its cached avatar."""
    response.set_cookie(
        "face", secrets.token_hex(4), max_age=AVATAR_CACHE_SECONDS, httponly=True, samesite="Lax"
    )


def sign_out(request: HttpRequest, response: HttpResponse, *, is_linked: bool) -> None:
    """Ends the session, and deletes its cookies.

    It sets the cookie `left`, which tells the next page's scripts to clear the browser's storage.
    """
    end_session(request)
    response.delete_cookie(cookie_name(request))
    response.delete_cookie(SEARCHES_COOKIE, path=SEARCHES_PATH)
    forget_account(response)
    response.set_cookie("left", "1", max_age=60, samesite="Lax")
    if is_linked:
        response.set_cookie(
            LOGGED_OUT_COOKIE, "1", max_age=COOKIE_LIFETIME, httponly=True, samesite="Lax"
        )


def has_logged_out(request: HttpRequest) -> bool:
    """Returns whether a linked account has logged out since this browser was at the provider."""
    return bool(request.COOKIES.get(LOGGED_OUT_COOKIE))


def end_session(request: HttpRequest) -> None:
    secret = request.COOKIES.get(cookie_name(request), "")
    key = _hash_secret(secret)
    caches["process"].delete(key)
    session = Session.objects.filter(key=key).first()
    if session is not None:
        session.delete()
        # If this fails, push notifications still stop when the accounts service ends the session.
        with suppress(ServiceError, *OUTAGES):
            notifications.unsubscribe()
        # Deleting the row has already logged this browser out, even if the accounts service is
        # down.
        with suppress(ServiceError, *OUTAGES):
            accounts.log_out(read_tokens(secret, session).refresh)


def discard_session(request: HttpRequest) -> None:
    """Deletes the row of a session that has ended, or that gets a new row."""
    if secret := request.COOKIES.get(cookie_name(request)):
        caches["process"].delete(_hash_secret(secret))
        Session.objects.filter(key=_hash_secret(secret)).delete()


def prune_sessions() -> int:
    """Deletes a batch of sessions whose refresh tokens have expired. Returns their number."""
    expired_sessions = Session.objects.filter(refreshed_at__lt=timezone.now() - SESSION_LIFETIME)
    return prune(expired_sessions, by="refreshed_at")


def find_token(request: HttpRequest) -> str | None:
    """Returns the access token of the browser's session, or None if it has no valid session."""
    secret = request.COOKIES.get(cookie_name(request))
    if not secret:
        return None
    key = _hash_secret(secret)
    if cached_token := caches["process"].get(key):
        return str(cached_token)
    session = find_row(Session, key=key)
    if session is None:
        return None
    time_left = session.expires_at - _REFRESH_MARGIN - timezone.now()
    if time_left <= timedelta():
        with acting(token=None, address=client_address(request), device=describe_device(request)):
            return _refresh(secret, session)
    token = read_tokens(secret, session).token
    caches["process"].set(key, token, min(time_left, _TOKEN_CACHE_DURATION).total_seconds())
    return token


def acting_after_upload(request: Request) -> AbstractContextManager[None]:
    """Runs the block with a current access token, in case it expired during a long upload."""
    if request.token:
        with suppress(ServiceError, *OUTAGES):  # the previous token may still be valid
            request.token = find_token(request) or request.token
    return acting(token=request.token, address=client_address(request))


def _refresh(secret: str, session: Session) -> str | None:
    session_query, old_tokens = (
        Session.objects.filter(key=session.key),
        read_tokens(secret, session),
    )
    try:
        tokens = Tokens(**_ask_for_tokens(old_tokens.refresh))
    except Unauthenticated:
        session_query.delete()
        return None
    except (ServiceError, *OUTAGES):
        if session.expires_at > timezone.now():
            return old_tokens.token
        raise
    session_query.update(**_session_fields(secret, tokens))
    return tokens.token


def _ask_for_tokens(refresh: str) -> Json:
    """Exchanges the refresh token for new tokens.

    It retries once, in case the response was lost. Both calls return the same new refresh token.
    """
    with suppress(Unavailable):
        return accounts.refresh_session(refresh)
    return accounts.refresh_session(refresh)


def _session_fields(secret: str, tokens: Tokens) -> dict[str, Any]:
    """Returns the values of the `Session` fields that store these tokens."""
    text = f"{tokens.token} {tokens.refresh}"
    return {
        "tokens": _cipher(secret).encrypt(text.encode()),
        "expires_at": datetime.fromtimestamp(_claims(tokens.token)["exp"], tz=UTC),
        "refreshed_at": timezone.now(),
    }


def read_tokens(secret: str, session: Session) -> Tokens:
    """Decrypts the session's tokens with the cookie's secret."""
    token, refresh = _cipher(secret).decrypt(bytes(session.tokens)).decode().split()
    return Tokens(token, refresh)


def _hash_secret(secret: str) -> str:
    return hashlib.sha256(secret.encode()).hexdigest()


def _cipher(secret: str) -> Fernet:
    return Fernet(urlsafe_b64encode(hashlib.sha256(b"tokens " + secret.encode()).digest()))


@lru_cache(4096)
def read_visitor(token: str) -> Visitor:
    claims = _claims(token)
    return Visitor(int(claims["user_id"]), claims["username"], claims.get("email_state", ""))


def _claims(token: str) -> dict[str, Any]:
    """Decodes the access token without verifying it.

    This is safe because it came from the accounts service, and each service verifies it again.
    """
    claims: dict[str, Any] = jwt.decode(token, options={"verify_signature": False})
    return claims

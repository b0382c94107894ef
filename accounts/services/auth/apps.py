"""Registers third-party apps, and issues and revokes their tokens.

`accounts.auth.oauth_server` decides whether an OAuth request gets a token.
"""

import re
import secrets
from collections.abc import Sequence
from datetime import timedelta

from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.auth import tokens
from accounts.models import App, AppCode, Grant, User
from accounts.selectors.auth.apps import digest_of, get_grant
from accounts.services.auth.revocations import revoke
from accounts.services.auth.sessions import CurrentSession, check_own_password, lock_session_owner
from accounts.services.auth.visits import record_visit
from common.database.transactions import atomic, prune, with_new_id
from common.errors import Conflict, Invalid, Unauthenticated
from common.http.revocation import family_member
from common.ids import first_id_at
from common.tokens import scopes

# The maximum number of tokens per user, and of client-credentials tokens per app. At the limit, a
# new token replaces the least recently used token.
MAX_GRANTS = 100
CODE_LIFETIME = timedelta(minutes=10)
UNUSED_APP_LIFETIME = timedelta(days=30)

_USED_AT_PRECISION = timedelta(hours=1)
# Matches a scheme followed by printable ASCII, except `#`, which would start a URL fragment.
_REDIRECT_URI_PATTERN = re.compile(r"(?P<scheme>[A-Za-z][A-Za-z0-9+.-]*):[!-\"$-~]*")
_REFUSED_SCHEMES = ("javascript", "data", "vbscript", "file", "blob")


def register_app(
    *, name: str, website: str, redirect_uris: Sequence[str], scope: str
) -> tuple[App, str]:
    """Registers an app. Returns it with its client secret, of which only a digest is stored."""
    if not all(map(_is_redirect_uri, redirect_uris)):
        # Only programs get this error.
        problem = "must be absolute URIs without a fragment, such as myapp://callback"
        raise Invalid.of_field("redirect_uris", problem)
    if unknown_scopes := [word for word in scope.split() if not scopes.is_scope(word)]:
        # Only programs get this error.
        raise Invalid.of_field("scopes", f"{unknown_scopes[0]} is not a scope")

    secret = secrets.token_urlsafe(32)
    app = App(
        client_id=secrets.token_urlsafe(32),
        secret_digest=digest_of(secret),
        name=name,
        website=website,
        redirect_uris=list(redirect_uris),
        scope=" ".join(dict.fromkeys(scope.split())),
    )

    def write(id: int) -> None:
        app.id = id
        with atomic("accounts"):
            app.save(force_insert=True)

    with_new_id(write, model=App)
    return app, secret


def create_grant(*, app: App, user: User | None, scope: str, code_digest: str = "") -> str:
    """Creates a grant, and returns its token.

    The grant stores the session epoch that `user` had when the credentials were checked.
    """

    def write(id: int) -> str:
        with atomic("accounts"):
            if user:
                permissions.use_account.check(User.objects.lock(user.id).get(user.id))
            if not App.objects.filter(id=app.id).update(was_used=True):
                raise Unauthenticated(_("the app's registration has expired: register it again"))
            return _insert_grant(id, app=app, user=user, scope=scope, code_digest=code_digest)

    token = with_new_id(write, model=Grant)
    if user:
        record_visit(user)
    return token


def make_bot_token(
    current: CurrentSession,
    *,
    name: str,
    scope: str,
    key: str,
    password: str | None,
    ip_address: str,
) -> str:
    """Creates an app with one grant, and returns the token. Raises `Conflict` for a repeated key.

    The app has no secret and no redirect URI, so it can never get another token.
    """
    check_own_password(
        user_id=current.user_id, password=password, ip_address=ip_address, family=current.family
    )
    client_id = digest_of(f"{current.user_id} {key}")

    def write(id: int) -> str:
        with atomic("accounts"):
            user = lock_session_owner(current)
            if App.objects.filter(client_id=client_id).exists():
                raise Conflict(
                    _("this token was made already; if you missed it, remove it and make another")
                )
            app = App.objects.create(
                id=id, client_id=client_id, name=name, redirect_uris=[], scope=scope
            )
            return _insert_grant(id, app=app, user=user, scope=scope)

    return with_new_id(write, model=App)


def open_app_session(token: str) -> tuple[Grant, str | None]:
    """Looks up the grant for an app's token, and records its use.

    Returns the grant and, if it belongs to a user, a new access token for that user. The gateway
    must never reveal the access token.
    """
    grant = get_grant(token)
    if grant.used_at < (now := timezone.now()) - _USED_AT_PRECISION:
        Grant.objects.filter(id=grant.id).update(used_at=now)
        if grant.user:
            record_visit(grant.user)
    return grant, tokens.issue(grant.user, family=grant.family).token if grant.user else None


def revoke_app_token(token: str) -> None:
    """Revokes the token, if it exists. Knowing a token is enough to revoke it."""
    with atomic("accounts"):
        _revoke_grants(Grant.objects.filter(digest=digest_of(token)))


def revoke_token_of_code(*, app: App, code_digest: str) -> None:
    """Revokes the token of a reused code, which may have been stolen (RFC 6749, 4.1.2)."""
    recent_grants = Grant.objects.filter(id__gte=first_id_at(timezone.now() - CODE_LIFETIME))
    with atomic("accounts"):
        _revoke_grants(recent_grants.filter(app=app, code_digest=code_digest))


def remove_app(*, user_id: int, app_id: int) -> None:
    """Revokes all of the user's tokens for the app. Idempotent."""
    with atomic("accounts"):
        AppCode.objects.filter(user_id=user_id, app_id=app_id).delete()
        _revoke_grants(Grant.objects.filter(user_id=user_id, app_id=app_id))


def prune_apps() -> int:
    """Deletes a batch of old registrations that never got a token. Returns their number.

    A bot's app is among them once its grant, which has the same id, is gone.
    """
    before_id = first_id_at(timezone.now() - UNUSED_APP_LIFETIME)
    has_grant = Exists(Grant.objects.filter(id=OuterRef("id")))
    return prune(App.objects.filter(~has_grant, was_used=False, id__lt=before_id), by="id")


def prune_app_codes() -> int:
    """Deletes a batch of expired codes. Returns their number."""
    return prune(AppCode.objects.filter(expires_at__lt=timezone.now()), by="expires_at")


def _insert_grant(
    id: int, *, app: App, user: User | None, scope: str, code_digest: str = ""
) -> str:
    """Makes room for a grant, inserts it, and returns its token. The caller locks the user."""
    token = secrets.token_urlsafe(32)
    epoch = user.session_epoch if user else 0
    other_grants = (
        Grant.objects.filter(user=user) if user else Grant.objects.filter(user=None, app=app)
    )
    other_grants.filter(epoch__lt=epoch).delete()
    _revoke_grants(other_grants.order_by("-used_at")[MAX_GRANTS - 1 :])
    Grant.objects.create(
        id=id,
        digest=digest_of(token),
        app=app,
        user=user,
        epoch=epoch,
        scope=scope,
        used_at=timezone.now(),
        code_digest=code_digest,
    )
    return token


def _revoke_grants(grants: QuerySet[Grant]) -> None:
    rows = list(grants)
    Grant.objects.filter(id__in=[grant.id for grant in rows]).delete()
    for grant in rows:
        if grant.user_id:
            revoke(family_member(grant.family))


def _is_redirect_uri(text: str) -> bool:
    match = _REDIRECT_URI_PATTERN.fullmatch(text)
    return match is not None and match["scheme"].lower() not in _REFUSED_SCHEMES

"""Starts, refreshes and ends sessions, and changes passwords."""

import logging
import uuid
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from django.contrib.sessions.models import Session as AdminSession
from django.db import IntegrityError
from django.db.models import Exists
from django.db.models.functions import Now
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import passwords, permissions, selectors
from accounts.auth import attempts, tokens
from accounts.auth.tokens import RefreshClaims, TokenPair
from accounts.models import FACTOR_METHODS, Login, Method, SpentRefresh, User
from accounts.models.user_queries import UserQuerySet
from accounts.services.auth.factor_checks import forget_wrong_codes
from accounts.services.auth.revocations import end_all_sessions, revoke
from accounts.services.auth.visits import record_visit
from accounts.services.mailing import warn_owner
from common.database.transactions import atomic, prune, violates_constraint, with_new_id
from common.errors import Conflict, Malformed, NotFound, Unauthenticated, no_such
from common.http.revocation import family_member

log = logging.getLogger(__name__)

# A refresh token may be sent again within this time, because browser tabs can race and responses
# can be lost.
REUSE_WINDOW = timedelta(seconds=30)
_INHERITED_COLUMNS = ("method", "device", "started_at", "confirmed_at", "factor_at")


@dataclass(frozen=True, slots=True, kw_only=True)
class Session:
    user: User
    tokens: TokenPair


class CurrentSession(NamedTuple):
    """The session that makes a request, according to its access token."""

    user_id: int
    epoch: int
    family: str


def start_session(
    user: User,
    *,
    method: Method = Method.UNKNOWN,
    device: str = "",
    successor_of: Login | None = None,
) -> Session:
    """Begins a session. Every way to log in ends here, after it has checked the second factor.

    The tokens get the epoch that `user` had at that check. A successor copies the description and
    the times of confirmation from the earlier session, so it does not count as a new log-in.
    """
    permissions.get_access.check(user)
    family = uuid.uuid4().hex
    columns: dict[str, Any] = {"method": method, "device": device, **confirmation_columns(method)}
    if successor_of:
        columns = {name: getattr(successor_of, name) for name in _INHERITED_COLUMNS}
    _create_login(user, family, **columns)
    record_visit(user)
    return Session(user=user, tokens=tokens.issue(user, family=family))


def confirmation_columns(method: Method) -> dict[str, datetime]:
    """Returns the columns of `Login` that a log-in by this method sets."""
    now = timezone.now()
    if method in FACTOR_METHODS:
        return {"confirmed_at": now, "factor_at": now}
    # The provider may have remembered an earlier log-in, and asked for nothing.
    return {} if method in (Method.UNKNOWN, Method.SSO) else {"confirmed_at": now}


def update_login(user: User, family: str, *, device: str, **times: datetime) -> None:
    """Sets times of the session's row. It creates the row if an older version began the session."""
    if not Login.objects.filter(family=family).update(**times):
        _create_login(user, family, method=Method.UNKNOWN, device=device, **times)


def _create_login(user: User, family: str, **columns: Any) -> None:
    def write(id: int) -> None:
        owner = {"user_id": user.id, "epoch": user.session_epoch}
        Login.objects.get_or_create(family=family, defaults={"id": id, **owner, **columns})

    with_new_id(write, model=Login)


def get_session_owner(current: CurrentSession) -> User:
    """Works like `lock_session_owner`, without the lock."""
    user: User | None = (
        _select_owner(current.epoch, current.family).filter(id=current.user_id).first()
    )
    permissions.use_account.check(user)
    assert user is not None  # the permission check has raised otherwise
    return user


def lock_session_owner(current: CurrentSession) -> User:
    """Locks the session's user. Raises `Unauthenticated` if the session has ended.

    A revoked access token works for a few more seconds, and must not gain new access meanwhile.
    """
    users = _select_owner(current.epoch, current.family)
    user: User | None = users.lock(current.user_id).get(current.user_id)
    permissions.use_account.check(user)
    assert user is not None  # the permission check has raised otherwise
    return user


def refresh_session(*, refresh: str, device: str = "") -> TokenPair:
    """Marks the refresh token as spent, and returns a new access token and refresh token.

    Reusing a token within `REUSE_WINDOW` returns the same successor, unless the successor is
    already spent. Any other reuse means that the token was copied, so its session is ended.
    """
    claims = tokens.read_refresh(refresh)
    try:
        with atomic("accounts"):
            SpentRefresh.objects.create(jti=claims.jti, expires_at=claims.expires_at)
            if user := _find_owner(claims):
                update_login(user, claims.family, device=device, used_at=timezone.now())
    except IntegrityError as error:
        if not violates_constraint(
            error, "accounts_spentrefresh_pkey", "accounts_spentrefresh.jti"
        ):
            raise
        user = _find_owner(claims)
        if user is not None and not _is_repeatable(claims):
            log.warning(
                "a spent refresh token of user %s was used again; ending its session", user.id
            )
            _end_family(claims.family)
            user = None
    if user is None:
        raise tokens.invalid_token_error()
    record_visit(user)  # after the transaction, because others lock the user before the session
    return tokens.issue(user, family=claims.family, jti=claims.successor_jti)


def _find_owner(claims: RefreshClaims) -> User | None:
    """Returns the token's user, or None if the session has ended."""
    return _select_owner(claims.epoch, claims.family).filter(id=claims.user_id).first()


def _select_owner(epoch: int, family: str) -> UserQuerySet[User]:
    spent_rows = SpentRefresh.objects.filter(jti=SpentRefresh.family_key(family))
    users: UserQuerySet[User] = User.objects.active().filter(
        ~Exists(spent_rows), session_epoch=epoch
    )
    return users


def _is_repeatable(claims: RefreshClaims) -> bool:
    successor = SpentRefresh.objects.filter(jti=claims.successor_jti)
    recent = SpentRefresh.objects.filter(jti=claims.jti, spent_at__gt=Now() - REUSE_WINDOW)
    return recent.filter(~Exists(successor)).exists()


def log_out(*, refresh: str) -> None:
    """Ends the token's session, even if the token is spent and was replaced by a newer one."""
    _end_family(tokens.read_refresh(refresh).family)


def end_session(*, user_id: int, login_id: int) -> None:
    """Ends one of the user's sessions, with its live updates, pushes and access to the admin."""
    login = Login.objects.filter(id=login_id, user_id=user_id).first()
    if login is None:
        raise no_such("session")
    _end_family(login.family)


def _end_family(family: str) -> None:
    """Ends one session. The user's other sessions are not affected."""
    key = SpentRefresh.family_key(family)
    spent_family = SpentRefresh(jti=key, expires_at=tokens.latest_refresh_expiry())
    with atomic("accounts"):
        SpentRefresh.objects.bulk_create([spent_family], ignore_conflicts=True)
        Login.objects.filter(family=family).delete()
        revoke(family_member(family))


def change_password(
    *, user_id: int, password: str, new_password: str, ip_address: str, family: str | None = None
) -> None:
    """Changes the password, and ends all of the user's sessions, including the current session."""
    user = check_own_password(
        user_id=user_id, password=password, ip_address=ip_address, family=family, can_lock_out=True
    )
    set_password(user_id=user_id, new_password=new_password, of_epoch=user.session_epoch)


def end_sessions(*, user_id: int) -> None:
    """Logs the user out everywhere, the current session included."""
    with atomic("accounts"):
        user = User.objects.lock(user_id).get(user_id)
        permissions.use_account.check(user)
        end_all_sessions(user)


def set_password(*, user_id: int, new_password: str, of_epoch: int | None = None) -> User:
    """Sets the password and ends all sessions. Every change of a password goes through here.

    Raises `Unauthenticated` if `of_epoch` is given and is not the current epoch.
    """
    password_hash = passwords.encode(new_password)
    with atomic("accounts"):
        user: User | None = User.objects.lock(user_id).get(user_id)
        if user is None:
            raise NotFound(_("no user %(id)s") % {"id": user_id})
        # A concurrent request may have ended the sessions.
        if of_epoch is not None and user.session_epoch != of_epoch:
            raise Unauthenticated(_("the session has ended; log in again"))
        if selectors.is_linked(user) and not user.is_superuser:
            raise Conflict(_("this account logs in only by single sign-on, so it has no password"))
        passwords.check_new(new_password, user)
        user.password = password_hash
        # A pending change of address may come from somebody who stole the old password.
        user.new_email = ""
        end_all_sessions(user, "password", "new_email")
        warn_owner("password_changed", user)
        # Without two-step log-in, a thief could change the password after each guess at the admin.
        if user.two_factor:
            forget_wrong_codes(user)
    return user


def check_own_password(
    *,
    user_id: int,
    password: str | None,
    ip_address: str,
    family: str | None = None,
    can_lock_out: bool = False,
) -> User:
    """Checks the password before an irreversible action. Raises `Forbidden` if it is wrong.

    An account without a password omits it, and the session `family` must be confirmed instead.
    With two-step log-in, an action that can lock the owner out needs both, because a borrowed
    browser often holds the session and the password.
    """
    user = selectors.get_account(user_id)
    if password is None and user.has_usable_password():
        raise missing_password_error()
    if password is None or (can_lock_out and user.two_factor):
        is_confirmed = family is not None and selectors.is_confirmed(user, family)
        permissions.act_as_confirmed.check(is_confirmed=is_confirmed)
    if password is None:
        return user
    with attempts.limit_attempts(account=user.email, ip_address=ip_address, is_signed_in=True):
        permissions.confirm.check(password_is_right=user.check_password(password))
    return user


def missing_password_error() -> Malformed:
    return Malformed.of_field("password", _("is required"))


def prune_admin_sessions() -> int:
    """Deletes a batch of expired sessions of the admin. Returns their number."""
    return prune(AdminSession.objects.filter(expire_date__lt=timezone.now()), by="expire_date")


def prune_spent_refreshes() -> int:
    """Deletes a batch of rows whose tokens have expired. Returns their number."""
    return prune(SpentRefresh.objects.filter(expires_at__lt=timezone.now()), by="expires_at")


def prune_logins() -> int:
    """Deletes a batch of descriptions of expired sessions. Returns their number."""
    return prune(Login.objects.filter(used_at__lt=selectors.login_expiry()), by="used_at")

"""Log-in, refresh and log-out; passwords."""

import logging
from dataclasses import dataclass
from datetime import timedelta

from django.contrib.auth.hashers import UNUSABLE_PASSWORD_PREFIX
from django.contrib.sessions.models import Session as AdminSession
from django.db import IntegrityError
from django.db.models import Exists, Q
from django.db.models.functions import Lower, Now
from django.utils import timezone

from accounts import attempts, passwords, permissions, selectors, tokens
from accounts.models import Application, SpentRefresh, User
from accounts.services.revocations import end_all_sessions, revoke
from accounts.tokens import RefreshClaims, TokenPair
from accounts.usernames import placeholder_email
from common import suspension
from common.database.transactions import atomic, prune, violates_constraint
from common.errors import NotFound, Unauthenticated
from common.http.revocation import family_member
from common.permissions import Rule

log = logging.getLogger(__name__)

# A refresh token may be sent again within this time, because browser tabs can race and responses
# can be lost.
REUSE_WINDOW = timedelta(seconds=30)


@dataclass(frozen=True, slots=True, kw_only=True)
class Session:
    user: User
    tokens: TokenPair


def log_in(*, email: str, password: str, ip_address: str) -> Session:
    user = _authenticate(email, password, ip_address, permissions.log_in)
    return Session(user=user, tokens=tokens.issue(user))


def log_in_suspended(*, email: str, password: str, ip_address: str) -> str:
    """Authenticates a suspended user, and returns a token for appeals: see `common.suspension`."""
    user = _authenticate(email, password, ip_address, permissions.log_in_suspended)
    return suspension.issue_token(user.id)


def _authenticate(email: str, password: str, ip_address: str, rule: Rule[[User]]) -> User:
    """Checks the credentials and the permission `rule`, and returns the user.

    An unknown account and a wrong password cause the same error and take the same time. `email` may
    be a username. An account's e-mail address and username are rate-limited separately, because a
    shared limit would reveal that they belong together.
    """
    if "@" in email[1:]:
        label, account_key = "e-mail address", email
        users, condition = User.objects.with_email(email), Q(email=email.lower())
    else:
        name = email.removeprefix("@")
        label, account_key = "username", placeholder_email(name)
        users, condition = User.objects.named(name), Q(lower_username=name.lower())
    with attempts.limit_attempts(account=account_key, ip_address=ip_address):
        user: User | None = users.first()
        applications = Application.objects.alias(lower_username=Lower("username"))
        application = applications.filter(condition).last()
        # Checking an unusable password always fails, but takes as long as checking a real password.
        dummy = User(password=application.password if application else UNUSABLE_PASSWORD_PREFIX)
        if not (user or dummy).check_password(password):
            raise Unauthenticated(f"there is no account with this {label} and password")
        if user is None:
            raise Unauthenticated("this account is still waiting for approval")
        rule.check(user)
    if account_key != email:
        # `check_own_password` rate-limits by e-mail address, so record the log-in under it too.
        attempts.remember_ip_address(account=user.email, ip_address=ip_address)
    return user


def refresh_session(*, refresh: str) -> TokenPair:
    """Marks the refresh token as spent, and returns a new access token and refresh token.

    Reusing a token within `REUSE_WINDOW` returns the same successor, unless the successor is
    already spent. Any other reuse means that the token was copied, so its session is ended.
    """
    claims = tokens.read_refresh(refresh)
    try:
        with atomic("accounts"):
            SpentRefresh.objects.create(jti=claims.jti, expires_at=claims.expires_at)
            user = _find_owner(claims)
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
            _end_session(claims)
            user = None
    if user is None:
        raise tokens.invalid_token_error()
    return tokens.issue(user, family=claims.family, jti=claims.successor_jti)


def _find_owner(claims: RefreshClaims) -> User | None:
    """Returns the token's user, or None if the session has ended."""
    spent_rows = SpentRefresh.objects.filter(jti=SpentRefresh.family_key(claims.family))
    sessions = User.objects.active().filter(~Exists(spent_rows), session_epoch=claims.epoch)
    owner: User | None = sessions.filter(id=claims.user_id).first()
    return owner


def _is_repeatable(claims: RefreshClaims) -> bool:
    successor = SpentRefresh.objects.filter(jti=claims.successor_jti)
    recent = SpentRefresh.objects.filter(jti=claims.jti, spent_at__gt=Now() - REUSE_WINDOW)
    return recent.filter(~Exists(successor)).exists()


def log_out(*, refresh: str) -> None:
    """Ends the token's session, even if the token is spent and was replaced by a newer one."""
    _end_session(tokens.read_refresh(refresh))


def _end_session(claims: RefreshClaims) -> None:
    """Ends the token's session. The user's other sessions are not affected."""
    family = SpentRefresh.family_key(claims.family)
    spent_rows = [
        # Older releases do not know token families, and check only the `jti`.
        SpentRefresh(jti=claims.jti, expires_at=claims.expires_at),
        SpentRefresh(jti=family, expires_at=tokens.latest_refresh_expiry()),
    ]
    with atomic("accounts"):
        SpentRefresh.objects.bulk_create(spent_rows, ignore_conflicts=True)
        revoke(family_member(claims.family))


def change_password(*, user_id: int, password: str, new_password: str, ip_address: str) -> None:
    """Changes the password, and ends all of the user's sessions, including the current session."""
    user = check_own_password(user_id=user_id, password=password, ip_address=ip_address)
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
            raise NotFound(f"no user {user_id}")
        # A concurrent request may have ended the sessions.
        if of_epoch is not None and user.session_epoch != of_epoch:
            raise Unauthenticated("the session has ended; log in again")
        user.password = password_hash
        # A pending change of address may come from somebody who stole the old password.
        user.new_email = ""
        end_all_sessions(user, "password", "new_email")
    return user


def check_own_password(*, user_id: int, password: str, ip_address: str) -> User:
    """Checks the password before an irreversible action. Raises `Forbidden` if it is wrong."""
    user = selectors.get_account(user_id)
    with attempts.limit_attempts(account=user.email, ip_address=ip_address, is_signed_in=True):
        permissions.confirm.check(password_is_right=user.check_password(password))
    return user


def prune_admin_sessions() -> int:
    """Deletes a batch of expired sessions of the admin. Returns their number."""
    return prune(AdminSession.objects.filter(expire_date__lt=timezone.now()), by="expire_date")


def prune_spent_refreshes() -> int:
    """Deletes a batch of rows whose tokens have expired. Returns their number."""
    return prune(SpentRefresh.objects.filter(expires_at__lt=timezone.now()), by="expires_at")

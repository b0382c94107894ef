"""Logs users in by password, second factor or passkey, and lets them repeat a log-in."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.contrib.auth.hashers import UNUSABLE_PASSWORD_PREFIX
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.auth import attempts
from accounts.auth.attempts import Attempt
from accounts.models import Application, Method, Step, User
from accounts.oidc.claims import Claims
from accounts.services.auth.factor_checks import (
    Proof,
    check_factor,
    check_second_step,
    get_passkey_owner,
    missing_code_error,
)
from accounts.services.auth.identities import link_identity
from accounts.services.auth.pending_logins import (
    begin_step,
    expired_step_error,
    find_step_details,
    find_step_owner,
    finish_step,
)
from accounts.services.auth.sessions import (
    CurrentSession,
    Session,
    confirmation_columns,
    get_session_owner,
    missing_password_error,
    start_session,
    update_login,
)
from accounts.usernames import placeholder_email
from common.email_domains import with_ascii_domain
from common.errors import Unauthenticated
from common.permissions import Rule
from common.tokens import suspension


def log_in(
    *, email: str, password: str, ip_address: str, code: str = "", device: str = ""
) -> Session:
    user, method = _authenticate(email, password, code, ip_address, permissions.log_in)
    return start_session(user, method=method, device=device)


def log_in_suspended(*, email: str, password: str, ip_address: str, code: str = "") -> str:
    """Authenticates a suspended user, and returns a token for appeals (`suspension`)."""
    user, _method = _authenticate(email, password, code, ip_address, permissions.log_in_suspended)
    return suspension.issue_token(user.id)


def authenticate_for_app(*, email: str, password: str, ip_address: str) -> User:
    """Serves OAuth's password grant, which has no field for a code. It starts no session."""
    with _checking_password(email, password, ip_address) as (user, _attempt):
        permissions.log_in.check(user)
        if user.two_factor:
            raise Unauthenticated(_("this account has a second factor; log in through the browser"))
    return user


def begin_login(*, email: str, password: str, ip_address: str) -> str:
    """Checks the password. Returns the secret with which `finish_login` takes the second factor."""
    with _checking_password(email, password, ip_address) as (user, attempt):
        attempt.awaits_factor = True
    return begin_step(Step.SECOND_FACTOR, user)


def get_pending_user(secret: str) -> User:
    user = find_step_owner(Step.SECOND_FACTOR, secret)
    if user is None:
        raise expired_step_error()
    return user


def finish_login(*, secret: str, proof: Proof, ip_address: str, device: str) -> Session | str:
    """Returns a session, or the token for appeals if the user is suspended."""
    user = get_pending_user(secret)
    details = find_step_details(Step.SECOND_FACTOR, secret)
    method = check_second_step(user, proof, ip_address=ip_address)
    if not finish_step(Step.SECOND_FACTOR, secret, user):
        raise expired_step_error()
    if details:  # `link_by_password` began the step
        user = link_identity(user, Claims(**details["claims"]))
    return admit_user(user, method, ip_address, device)


def log_in_by_passkey(*, passkey: str, ip_address: str, device: str) -> Session | str:
    """Returns a session, or the token for appeals if the user is suspended."""
    user = get_passkey_owner(passkey)
    method = check_factor(user, Proof(passkey=passkey))
    permissions.bypass_provider.check(**selectors.get_bypass_facts(user))
    return admit_user(user, method, ip_address, device)


def confirm_session(
    current: CurrentSession, *, password: str, proof: Proof, ip_address: str, device: str
) -> None:
    """Repeats the log-in. Wrong credentials raise `Forbidden`."""
    user = get_session_owner(current)
    if not user.has_usable_password():  # the provider's log-in stands in for it
        has_passed = selectors.has_passed_first_step(user, current.family)
        permissions.act_as_confirmed.check(is_confirmed=has_passed)
    elif not (password or proof.passkey):
        raise missing_password_error()
    refusal = None
    try:
        method = _repeat_login(user, password, proof, ip_address)
    except Unauthenticated as error:
        refusal = error
    permissions.confirm_session.check(refusal=refusal)
    update_login(user, current.family, device=device, **confirmation_columns(method))


def _repeat_login(user: User, password: str, proof: Proof, ip_address: str) -> Method:
    if proof.passkey or not user.has_usable_password():
        return check_second_step(user, proof, ip_address=ip_address)
    with attempts.limit_attempts(account=user.email, ip_address=ip_address, is_signed_in=True):
        permissions.confirm.check(password_is_right=user.check_password(password))
        return check_factor(user, proof) if selectors.has_factor(user) else Method.PASSWORD


def admit_user(user: User, method: Method, ip_address: str, device: str) -> Session | str:
    """Ends a log-in that has passed every check. A suspended user gets the token for appeals."""
    permissions.get_access.check(user)
    for account in (user.email, placeholder_email(user.username)):
        attempts.remember_ip_address(account=account, ip_address=ip_address)
    if permissions.log_in.allows(user):
        return start_session(user, method=method, device=device)
    return suspension.issue_token(user.id)


def _authenticate(
    email: str, password: str, code: str, ip_address: str, rule: Rule[[User]]
) -> tuple[User, Method]:
    """Checks the password, `rule` and the code, in this order, so that a refusal spends no code."""
    with _checking_password(email, password, ip_address) as (user, attempt):
        rule.check(user)
        if not user.two_factor:
            return user, Method.PASSWORD
        if code:
            return user, check_factor(user, Proof(code))
        attempt.awaits_factor = True
    raise missing_code_error()


@contextmanager
def _checking_password(
    email: str, password: str, ip_address: str
) -> Iterator[tuple[User, Attempt]]:
    """Works like `matching_password`, and refuses an account that must use single sign-on."""
    with matching_password(email, password, ip_address) as (user, attempt):
        permissions.bypass_provider.check(**selectors.get_bypass_facts(user))
        yield user, attempt


@contextmanager
def matching_password(email: str, password: str, ip_address: str) -> Iterator[tuple[User, Attempt]]:
    """Checks the password. A refusal in the block counts as a failed attempt, too.

    An unknown account and a wrong password cause the same error and take the same time. `email` may
    be a username. An account's e-mail address and username are rate-limited separately, because a
    shared limit would reveal that they belong together.
    """
    is_address = "@" in email[1:]
    if is_address:
        account_key = email = with_ascii_domain(email)
        users = User.objects.with_email(email)
        applications = Application.objects.filter(email=email.lower())
    else:
        name = email.removeprefix("@")
        account_key = placeholder_email(name)
        users, applications = User.objects.named(name), Application.select_named(name)
    user: User | None = users.first()
    with attempts.limit_attempts(
        account=account_key, ip_address=ip_address, password=password, exists=user is not None
    ) as attempt:
        application = applications.last()
        # Checking an unusable password always fails, but takes as long as checking a real password.
        dummy = User(password=application.password if application else UNUSABLE_PASSWORD_PREFIX)
        if not (user or dummy).check_password(password):
            raise Unauthenticated(
                _("there is no account with this e-mail address and password")
                if is_address
                else _("there is no account with this username and password")
            )
        if user is None:
            raise Unauthenticated(_("this account is still waiting for approval"))
        permissions.get_access.check(user)
        yield user, attempt
    if account_key != email and not attempt.awaits_factor:
        # `check_own_password` rate-limits by e-mail address, so record the log-in under it too.
        attempts.remember_ip_address(account=user.email, ip_address=ip_address)

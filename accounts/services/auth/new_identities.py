"""Gives an unknown identity an account: a new one, or one whose password the person knows.

An e-mail address never finds the account, because many providers let people choose any address.
"""

from typing import NamedTuple

from django.conf import settings

from accounts import permissions, selectors
from accounts.models import Method, Step
from accounts.oidc.claims import Claims
from accounts.services.admission import is_valid_invitation
from accounts.services.auth.identities import link_identity
from accounts.services.auth.logging_in import admit_user, matching_password
from accounts.services.auth.pending_logins import (
    NextStep,
    begin_step,
    expired_step_error,
    find_step_details,
    finish_step,
)
from accounts.services.auth.sessions import Session, start_session
from accounts.services.registration import create_account
from common.database.transactions import atomic


class NewIdentity(NamedTuple):
    claims: Claims
    invitation: str  # empty unless it is valid
    has_old_invitation: bool

    @property
    def registration(self) -> str:
        """The mode of registration that applies to this person."""
        return "open" if self.claims.is_member or self.invitation else settings.REGISTRATION


def get_new_identity(secret: str) -> NewIdentity:
    details = find_step_details(Step.NEW_IDENTITY, secret)
    if details is None:
        raise expired_step_error()
    claims, code = Claims(**details["claims"]), details["invitation"]
    if is_valid_invitation(code):
        return NewIdentity(claims, code, has_old_invitation=False)
    return NewIdentity(claims, "", has_old_invitation=bool(code))


def register_identity(
    *, secret: str, email: str, username: str, reason: str, ip_address: str, device: str
) -> Session | None:
    """Creates an account without a password. Returns None if it must wait for approval.

    A refused form leaves the step open. If requests race, the identity's uniqueness lets one win.
    """
    identity = get_new_identity(secret)
    user = create_account(
        email=email,
        username=username,
        password=None,
        claims=identity.claims,
        reason=reason,
        ip_address=ip_address,
        invitation=identity.invitation,
    )
    finish_step(Step.NEW_IDENTITY, secret)
    return start_session(user, method=Method.SSO, device=device) if user else None


def link_by_password(
    *, secret: str, email: str, password: str, ip_address: str, device: str
) -> Session | str | NextStep:
    """Links the account. If it has any factor, `finish_login` checks that first, and links it."""
    claims = get_new_identity(secret).claims
    with matching_password(email, password, ip_address) as (user, attempt):
        attempt.awaits_factor = has_factor = selectors.has_factor(user)
        permissions.link_identity.check(
            has_factor=has_factor, admin_needs_factor=selectors.admin_needs_factor(user)
        )
    with atomic("accounts"):
        if not finish_step(Step.NEW_IDENTITY, secret):
            raise expired_step_error()
        if has_factor:
            next_secret = begin_step(Step.SECOND_FACTOR, user, details={"claims": claims._asdict()})
            return NextStep(Step.SECOND_FACTOR, next_secret)
        user = link_identity(user, claims)
    return admit_user(user, Method.SSO, ip_address, device)

"""Gives an unknown identity an account: a new one, or one whose password the person knows.

An e-mail address never finds the account, because many providers let people choose any address.
"""

from typing import NamedTuple

from django.conf import settings

from accounts import permissions, selectors
from accounts.mail import texts
from accounts.models import Method, Step, User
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
from accounts.services.mailing import check_mail_rate, warn_owner
from accounts.services.registration import create_account
from common.database.transactions import atomic


class NewIdentity(NamedTuple):
    claims: Claims
    invitation: str  # empty unless it is valid
    has_old_invitation: bool
    mailed_user: User | None  # the account that `link_by_mail` would link

    @property
    def registration(self) -> str:
        """The mode of registration that applies to this person."""
        return "open" if self.claims.is_member or self.invitation else settings.REGISTRATION


def get_new_identity(secret: str) -> NewIdentity:
    details = find_step_details(Step.NEW_IDENTITY, secret)
    if details is None:
        raise expired_step_error()
    claims, code = Claims(**details["claims"]), details["invitation"]
    user = None
    if "user_id" in details:  # a new password changes the epoch, and so cancels the linking
        user = User.objects.filter(id=details["user_id"], session_epoch=details["epoch"]).first()
    if is_valid_invitation(code):
        return NewIdentity(claims, code, has_old_invitation=False, mailed_user=user)
    return NewIdentity(claims, "", has_old_invitation=bool(code), mailed_user=user)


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
    """Links the account, or begins the step that asks for more than the password.

    If the account has any factor, `finish_login` checks that and links it. Otherwise the owner of
    its mailbox usually has to agree, in `link_by_mail`.
    """
    identity = get_new_identity(secret)
    claims = identity.claims
    with matching_password(email, password, ip_address) as (user, attempt):
        attempt.awaits_factor = has_factor = selectors.has_factor(user)
        permissions.link_identity.check(
            has_factor=has_factor, admin_needs_factor=selectors.admin_needs_factor(user)
        )
    if not has_factor and not permissions.link_without_mail.allows(
        is_email_verified=claims.verifies(user.email),
        can_mail_owner=texts.can_send() and user.has_trusted_email,
    ):
        return _mail_owner(secret, identity, user)
    with atomic("accounts"):
        _spend_step(secret)
        if has_factor:
            next_secret = begin_step(Step.SECOND_FACTOR, user, details={"claims": claims._asdict()})
            return NextStep(Step.SECOND_FACTOR, next_secret)
        user = link_identity(user, claims)
    return admit_user(user, Method.SSO, ip_address, device)


def link_by_mail(*, secret: str, link: str, ip_address: str, device: str) -> Session | str:
    """Links the account. It needs both the mailed link and the browser that gave the password."""
    identity = get_new_identity(secret)
    user = identity.mailed_user
    if user is None:
        raise expired_step_error()
    if texts.read_link(link, texts.LINKING) != (user.id, texts.fingerprint(user.email)):
        raise texts.outdated_link_error()
    # The user may have become staff since the mail was sent.
    permissions.link_identity.check(
        has_factor=False, admin_needs_factor=selectors.admin_needs_factor(user)
    )
    with atomic("accounts"):
        _spend_step(secret)
        user = link_identity(user, identity.claims)
    return admit_user(user, Method.SSO, ip_address, device)


def _mail_owner(secret: str, identity: NewIdentity, user: User) -> NextStep:
    """Mails the link, and renews the step, whose form can then mail the link again."""
    # A whole school may link its accounts from one IP address.
    check_mail_rate(email=user.email, username=user.username, ip_address=None)
    details = {
        "claims": identity.claims._asdict(),
        "invitation": identity.invitation,
        "user_id": user.id,
        "epoch": user.session_epoch,
    }
    with atomic("accounts"):
        _spend_step(secret)
        warn_owner("linking", user)
        new_secret = begin_step(
            Step.NEW_IDENTITY, details=details, lifetime=texts.LINK_LIFETIMES[texts.LINKING]
        )
    return NextStep(Step.NEW_IDENTITY, new_secret)


def _spend_step(secret: str) -> None:
    if not finish_step(Step.NEW_IDENTITY, secret):
        raise expired_step_error()

"""Creates accounts, either at once or after staff approve an application."""

from collections.abc import Collection
from contextlib import suppress
from datetime import timedelta

from django.conf import settings
from django.contrib.auth.hashers import make_password
from django.db import IntegrityError
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import passwords, permissions, selectors
from accounts.mail import texts
from accounts.models import (
    Application,
    EmailNotice,
    EmailState,
    FormerUsername,
    Method,
    Preferences,
    User,
)
from accounts.oidc.claims import Claims
from accounts.services.admission import check_domain, check_invitation, names_groups, use_invitation
from accounts.services.alerts import alert_of_application
from accounts.services.auth.identities import add_identity, reserve_identity
from accounts.services.auth.sessions import Session, start_session
from accounts.services.mailing import check_mail_rate, queue_mail
from accounts.services.memberships import admit_invited
from common.database.transactions import atomic, prune, violates_constraint, with_new_id
from common.errors import Conflict, Invalid, NotFound, TooMany
from common.field_errors import name_field
from common.http.throttling import count_ip_address, too_many_requests
from common.ids import created_at
from common.languages import find_page_language
from messaging import outbox
from messaging.events import UserRegistered

# An application without a decision is deleted after this time.
APPLICATION_LIFETIME = timedelta(days=60)
# The constraint that makes each field unique, ignoring case.
_UNIQUE_CONSTRAINTS = {
    "email": "accounts_user_email_unique",
    "username": "accounts_user_username_unique",
}


def register(
    *,
    email: str,
    username: str,
    password: str,
    reason: str = "",
    ip_address: str = "",
    invitation: str = "",
    device: str = "",
) -> Session | None:
    """Calls `create_account`, and starts a session unless the account must wait for approval."""
    user = create_account(
        email=email,
        username=username,
        password=password,
        reason=reason,
        ip_address=ip_address,
        invitation=invitation,
    )
    return start_session(user, method=Method.REGISTRATION, device=device) if user else None


def create_account(
    *,
    email: str,
    username: str,
    password: str | None,
    claims: Claims | None = None,
    reason: str = "",
    ip_address: str = "",
    invitation: str = "",
    is_by_app: bool = False,
) -> User | None:
    """Creates an account. Returns None if it must wait for approval.

    It has either a password, or the `claims` of single sign-on. Raises `Conflict` with the fields
    whose values are already taken. If requests race, only one succeeds.
    """
    if claims is None:
        permissions.register_with_password.check(password_login=settings.PASSWORD_LOGIN)
    registration = "open" if claims and claims.is_member else settings.REGISTRATION
    if registration == "open" and not names_groups(invitation):
        invitation = ""
    if invitation:
        check_invitation(invitation)
    permissions.register.check(registration=registration, is_invited=bool(invitation))
    check_domain(email)
    _check_rate(ip_address)  # for the invited too, because a refusal reveals an account
    _refuse_taken(email, username, claims)  # before the costly hash
    if password is not None:
        passwords.check_new(password, User(username=username), field="password")
    if registration == "approval" and not invitation:
        application = Application(
            email=email.lower(),
            username=username,
            reason=reason,
            page_language=find_page_language(),
        )
        _submit_application(application, password, claims, ip_address)
        return None

    mail = None
    if not (claims and claims.verifies(email)):
        # An invitation has its own limit, and a provider's member can register only once.
        is_vouched_for = bool(invitation or (claims and claims.is_member))
        counted_ip_address = None if is_vouched_for else ip_address
        with suppress(TooMany):  # register anyway; the user can request the confirmation mail later
            check_mail_rate(email=email, username=username, ip_address=counted_ip_address)
            mail = "registered"
    # An app's form does not mention federation, so its users are asked later, as applicants are.
    federates = settings.FEDERATES and not is_by_app
    return _create_user(
        email,
        username,
        _hash(password),
        claims=claims,
        mail=mail,
        invitation=invitation,
        federates=federates,
        page_language=find_page_language(),
    )


def approve_application(application: Application) -> User:
    """Creates the applicant's account, and deletes the application.

    Raises `Conflict` and keeps the application if another account has taken its e-mail address.
    """
    if application.subject and application.issuer != settings.OIDC_ISSUER:
        raise Conflict(
            _("applied through a provider that the site no longer uses, and cannot log in")
        )
    claims = Claims(
        application.issuer,
        application.subject,
        email=application.email,
        is_email_verified=application.is_email_verified,
    )
    return _create_user(
        application.email,
        application.username,
        application.password,
        claims=claims if claims.subject else None,
        mail="approved_verified" if application.is_email_verified else "approved",
        application=application,
        page_language=application.page_language,
    )


def refuse_application(application: Application, *, with_mail: bool = True) -> None:
    with atomic("accounts"):
        _delete_application(application)
        if with_mail:
            queue_mail(
                "refused",
                email=application.email,
                username=application.username,
                page_language=application.page_language,
            )


def prune_applications() -> int:
    """Deletes a batch of expired applications. Returns their number."""
    expired_applications = Application.objects.filter(
        created_at__lt=timezone.now() - APPLICATION_LIFETIME
    )
    return prune(expired_applications, by="created_at")


def _check_rate(ip_address: str) -> None:
    verdict = count_ip_address("register", ip_address)
    if verdict and verdict.wait:
        raise too_many_requests(verdict.wait)


def _hash(password: str | None) -> str:
    return make_password(None) if password is None else passwords.encode(password)


def _submit_application(
    application: Application, password: str | None, claims: Claims | None, ip_address: str
) -> None:
    """Stores the application. It replaces an earlier one of the same identity."""
    if not application.reason:
        raise Invalid.of_field("reason", _("must say why you want to join"))
    verdict = count_ip_address("application", ip_address)
    if verdict and verdict.wait:
        raise TooMany(_("too many applications; try again later"), retry_after=verdict.wait)
    application.password = _hash(password)
    try:
        with atomic("accounts"):
            if claims:
                reserve_identity(claims)
                selectors.select_application(claims).delete()
                application.issuer, application.subject = claims.issuer, claims.subject
                application.is_email_verified = claims.verifies(application.email)
            application.save()
            alert_of_application()
    except IntegrityError as error:
        if not violates_constraint(error, "accounts_application_username_unique"):
            raise
        raise _conflict(["username"]) from None


def _delete_application(application: Application) -> None:
    """Deletes the application. Raises `NotFound` if a concurrent decision already did."""
    deleted, _counts = Application.objects.filter(id=application.id).delete()
    if not deleted:
        raise NotFound(_("the application was decided already"))


def _create_user(
    email: str,
    username: str,
    password_hash: str,
    *,
    claims: Claims | None,
    mail: str | None,
    page_language: str,
    application: Application | None = None,
    invitation: str = "",
    federates: bool = False,
) -> User:
    """Atomically creates the user, queues the mail, and uses up the invitation or application."""
    is_verified = claims is not None and claims.verifies(email)

    def write(id: int) -> User:
        user = User(
            id=id,
            email=email,
            email_state=EmailState.CONFIRMED if is_verified else EmailState.UNCONFIRMED,
            email_notice="" if is_verified or (mail and texts.can_send()) else EmailNotice.UNSENT,
            username=username,
            password=password_hash,
            created_at=created_at(id),
            federates_from=id if federates else None,
        )
        with atomic("accounts"):
            if claims:
                reserve_identity(claims)
            if application:
                _delete_application(application)
            if invitation:
                used = use_invitation(invitation)
                user.invitation_id, user.invitation = used.id, used.note
            user.save(force_insert=True)
            # An account with this name may have been deleted since `_refuse_taken` ran.
            if FormerUsername.is_former(username):
                raise _former_name_error()
            if invitation:
                admit_invited(user, used)
            if claims:
                add_identity(user, claims)
            if page_language:
                Preferences.objects.create(user=user, page_language=page_language)
            if mail:
                queue_mail(mail, email=email, username=username, user_id=id)
            outbox.publish(
                UserRegistered(id=id, username=username, display_name=user.name_for_display),
                service="accounts",
            )
        return user

    try:
        return with_new_id(write, model=User)
    except IntegrityError as error:
        taken_fields = [
            name
            for name, constraint in _UNIQUE_CONSTRAINTS.items()
            if violates_constraint(error, constraint)
        ]
        if not taken_fields:
            raise
        raise _conflict(taken_fields) from None


def _refuse_taken(email: str, username: str, claims: Claims | None) -> None:
    if FormerUsername.is_former(username):
        raise _former_name_error()
    taken_fields = []
    if User.objects.with_email(email).exists():
        taken_fields.append("email")
    applications = Application.select_named(username)
    if claims:
        applications = applications.exclude(issuer=claims.issuer, subject=claims.subject)
    if User.objects.named(username).exists() or applications.exists():
        taken_fields.append("username")
    if taken_fields:
        raise _conflict(taken_fields)


def _former_name_error() -> Conflict:
    return Conflict.of_field("username", _("was used before and stays taken; choose another"))


def _conflict(taken_fields: Collection[str]) -> Conflict:
    return Conflict(
        name_field(" and ".join(taken_fields), _("taken by another account; choose another")),
        fields={name: [_("is taken by another account; choose another")] for name in taken_fields},
    )

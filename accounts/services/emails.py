"""An account's e-mail address: confirming, changing and releasing it.

A mistyped address may belong to a stranger, so confirming it requires both the mailed link and
being logged in to the account. The link alone can only remove an unconfirmed address from the
account.
"""

from django.db import IntegrityError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from accounts import permissions, selectors
from accounts.mail import texts
from accounts.models import EmailNotice, EmailState, Intervention, QueuedMail, User
from accounts.services.admission import check_domain
from accounts.services.auth.revocations import end_all_sessions
from accounts.services.auth.sessions import (
    CurrentSession,
    Session,
    check_own_password,
    lock_session_owner,
    start_session,
)
from accounts.services.former_emails import keep_replaced_by_owner, keep_replaced_by_staff
from accounts.services.interventions import record_intervention
from accounts.services.mailing import check_mail_rate, queue_mail, warn_owner
from accounts.usernames import placeholder_email
from common.database.transactions import atomic, violates_constraint
from common.errors import Conflict, Invalid, Unauthenticated, Unavailable, no_such

ALREADY_CONFIRMED_MESSAGE = gettext_noop("was used before, and your address is confirmed")


def change_email(
    *, user_id: int, email: str, password: str | None, ip_address: str, family: str
) -> User:
    """Starts a change of address by mailing a confirmation link to the new address.

    The response does not reveal whether another account uses that address.
    """
    verified_user = check_own_password(
        user_id=user_id, password=password, ip_address=ip_address, family=family, can_lock_out=True
    )
    _require_mail()
    if email.lower() == verified_user.email.lower():
        raise Invalid.of_field("email", _("is your present address"))
    check_domain(email)
    check_mail_rate(email=email, username=verified_user.username, ip_address=ip_address)
    with atomic("accounts"):
        user = _lock(user_id)
        if user.session_epoch != verified_user.session_epoch:  # the password may have changed
            raise Unauthenticated(_("the session has ended; log in again"))
        user.new_email = email
        user.save(update_fields=["new_email"])
        _queue("confirm", user, email)
        warn_owner("changing" if password else "changing_by_sso", user)
    return user


def cancel_email_change(*, user_id: int) -> User:
    with atomic("accounts"):
        user = _lock(user_id)
        user.new_email = ""
        user.save(update_fields=["new_email"])
    return user


def resend_confirmation(*, user_id: int, ip_address: str) -> None:
    """Mails another confirmation link, to the pending new address if there is one.

    Does nothing if there is no address to confirm.
    """
    _require_mail()
    user = selectors.get_account(user_id)
    if not (user.new_email or _awaits_confirmation(user)):
        return
    email = user.new_email or user.email
    check_mail_rate(email=email, username=user.username, ip_address=ip_address)
    if user.new_email or user.has_trusted_email:
        _queue("confirm", user, email)
    else:
        _queue("corrected" if _was_corrected(user) else "registered", user, email)


def confirm_email(current: CurrentSession, *, link: str) -> Session:
    """Confirms the address, and starts a successor of the current session.

    A change of address ends all other sessions, which also invalidates all password reset links.
    """
    owner_id, fingerprint = texts.read_link(link)
    permissions.confirm_email.check(user_id=current.user_id, owner_id=owner_id)
    new_email = selectors.get_account(owner_id).new_email
    if fingerprint == texts.fingerprint(new_email):
        # This user has proved access to the mailbox, so release the address from any other account
        # that has not confirmed it.
        other_account = User.objects.with_email(new_email).first()
        if other_account is not None:
            release_unconfirmed(other_account)

    with atomic("accounts"):
        user = lock_session_owner(current)
        login = selectors.find_login(user, current.family)
        if fingerprint == texts.fingerprint(user.new_email):
            _replace_email(user)
        elif fingerprint == texts.fingerprint(user.email) and _awaits_confirmation(user):
            user.email_state, user.email_notice = EmailState.CONFIRMED, ""
            user.save(update_fields=["email_state", "email_notice"])
        elif (
            fingerprint == texts.fingerprint(user.email)
            and user.email_state == EmailState.CONFIRMED
        ):
            raise Invalid.of_field("link", ALREADY_CONFIRMED_MESSAGE)
        else:
            raise texts.outdated_link_error()
        return start_session(user, successor_of=login)


def trust_email(*, user_id: int, by_superuser: bool, maker: str) -> None:
    """Lets staff vouch for an unconfirmed address, so that its owner can reset the password."""
    with atomic("accounts"):
        user = User.objects.lock(user_id).get(user_id)
        if user is None or user.email_state != EmailState.UNCONFIRMED:
            raise Conflict(_("has no unconfirmed e-mail address"))
        permissions.manage.check(by_superuser=by_superuser, target_is_staff=user.has_privileges)
        permissions.trust_email.check(is_typed_by_staff=_was_corrected(user))
        User.objects.filter(id=user_id).update(email_state=EmailState.ASSUMED)
        record_intervention(user, Intervention.TRUSTED_EMAIL, maker=maker)


def _was_corrected(user: User) -> bool:
    """Only registration and a correction make an address unconfirmed, so any correction counts."""
    return user.email_notice == EmailNotice.CORRECTED or any(
        record["kind"] == Intervention.CHANGED_EMAIL for record in user.interventions or ()
    )


def check_correctable(user: User, *, maker: User) -> None:
    permissions.correct_email.check(
        by_superuser=maker.is_superuser,
        is_own_trusted=user.id == maker.id and user.has_trusted_email,
    )


def correct_email(*, user_id: int, email: str, maker: User) -> None:
    """Lets an administrator replace an address. The new one is unconfirmed.

    It ends all sessions, because that invalidates the password reset links in the wrong mailbox.
    """
    check_domain(email)
    with atomic("accounts"):
        user = User.objects.local().lock(user_id).get(user_id)
        if user is None:
            raise no_such("user")
        check_correctable(user, maker=maker)
        if email.lower() == user.email.lower():
            raise Invalid.of_field("email", _("is the present address"))

        if not user.has_trusted_email:  # a trusted mailbox still gets its waiting warnings
            QueuedMail.objects.filter(user_id=user_id).delete()
        keep_replaced_by_staff(user)
        warn_owner("changed_by_staff", user)
        user.email, user.new_email = email, ""
        user.email_state, user.email_notice = EmailState.UNCONFIRMED, EmailNotice.CORRECTED
        try:
            end_all_sessions(user, "email", "new_email", "email_state", "email_notice")
        except IntegrityError as error:
            if not violates_constraint(error, "accounts_user_email_unique"):
                raise
            raise Conflict.of_field("email", _("is taken by another account")) from None
        record_intervention(user, Intervention.CHANGED_EMAIL, maker=maker.username)
        _queue("corrected", user, email)


def dismiss_email_notice(*, user_id: int) -> None:
    User.objects.filter(id=user_id).update(email_notice="")


def release_email(*, link: str) -> None:
    """Frees an unconfirmed address. The account keeps its sessions, and logs in by its username."""
    user_id, fingerprint = texts.read_link(link)
    user = User.objects.filter(id=user_id).first()
    if (
        user is None
        or fingerprint != texts.fingerprint(user.email)
        or not release_unconfirmed(user)
    ):
        raise texts.outdated_link_error()


def release_unconfirmed(user: User) -> bool:
    """Replaces the user's unconfirmed address with a placeholder, and returns whether it did.

    It does nothing if the address is trusted, or has changed since the row was read.
    """
    row = User.objects.filter(id=user.id, email=user.email, email_state=EmailState.UNCONFIRMED)
    return bool(row.update(email=placeholder_email(user.username), email_state=EmailState.RELEASED))


def _replace_email(user: User) -> None:
    keep_replaced_by_owner(user)
    warn_owner("changed", user)
    user.email, user.new_email, user.email_state = user.new_email, "", EmailState.CONFIRMED
    user.email_notice = ""
    try:
        end_all_sessions(user, "email", "new_email", "email_state", "email_notice")
    except IntegrityError as error:
        if not violates_constraint(error, "accounts_user_email_unique"):
            raise
        raise Conflict.of_field("link", _("is for an address that another account has")) from None


def _awaits_confirmation(user: User) -> bool:
    return user.email_state in (EmailState.UNCONFIRMED, EmailState.ASSUMED)


def _lock(user_id: int) -> User:
    user: User | None = User.objects.lock(user_id).get(user_id)
    permissions.use_account.check(user)
    assert user is not None  # the permission check has raised otherwise
    return user


def _queue(kind: str, user: User, email: str) -> None:
    queue_mail(kind, email=email, username=user.username, user_id=user.id)
    if user.email_notice == EmailNotice.UNSENT:
        User.objects.filter(id=user.id, email_notice=EmailNotice.UNSENT).update(email_notice="")
        user.email_notice = ""


def _require_mail() -> None:
    if not texts.can_send():
        raise Unavailable(_("this site sends no e-mail, so it cannot confirm an address"))

"""Lets a mailbox take an account back from a thief who has changed its address or added a factor.

The link names a `FormerEmail` and not the session epoch, so it survives whatever a thief changes.
Using it deletes all later rows, so the oldest address wins.
"""

from django.db import IntegrityError
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import passwords, permissions
from accounts.mail import texts
from accounts.models import EmailState, FormerEmail, Identity, User
from accounts.selectors.former_emails import select_reclaimable
from accounts.services.auth.factors import remove_factors_since
from accounts.services.auth.identities import remove_identity
from accounts.services.auth.revocations import end_all_sessions
from accounts.services.emails import release_unconfirmed
from accounts.services.former_emails import select_later
from accounts.services.mailing import warn_owner
from accounts.services.moving import cancel_move
from accounts.services.renaming import undo_renaming_since
from common.database.transactions import atomic, violates_constraint
from common.errors import Conflict
from common.limits.periods import FORMER_EMAIL_RETENTION
from messaging import outbox
from messaging.events import UserReclaimed


def get_reclaimable_user(link: str) -> User:
    """Returns the account that the link takes back. Raises the same errors as its use would."""
    former = _get_former_email(texts.read_reclaim_link(link))
    user: User | None = User.objects.filter(id=former.user_id).first()
    if user is None:
        raise texts.outdated_link_error()
    permissions.use_former_email.check(user)
    return user


def reclaim_account(*, link: str, new_password: str) -> None:
    """Restores address and name, and sets the password. No session starts: a factor may remain."""
    former_id = texts.read_reclaim_link(link)
    user_id = _get_former_email(former_id).user_id
    password_hash = passwords.encode(new_password)
    with atomic("accounts"):
        user: User | None = User.objects.lock(user_id).get(user_id)
        former = _get_former_email(former_id)  # it may have been used or voided before the lock
        if user is None:
            raise texts.outdated_link_error()
        permissions.use_former_email.check(user)

        since = former.replaced_at - FORMER_EMAIL_RETENTION
        remove_factors_since(user, since)
        if identity := Identity.objects.filter(user_id=user_id, linked_at__gt=since).first():
            remove_identity(user, identity)
        user.password = password_hash
        _restore_email(user, former.email)
        undo_renaming_since(user, since)
        passwords.check_new(new_password, user)  # against the restored name
        cancel_move(user_id=user_id)
        select_later(former).delete()
        FormerEmail.objects.filter(user_id=user_id, email__iexact=former.email).delete()
        outbox.publish(UserReclaimed(id=user_id, at=timezone.now()), service="accounts")


def _get_former_email(id: int) -> FormerEmail:
    former = select_reclaimable().filter(id=id).first()
    if former is None:
        raise texts.outdated_link_error()
    return former


def _restore_email(user: User, email: str) -> None:
    if email.lower() != user.email.lower():
        warn_owner("reclaimed", user)
    if other_account := User.objects.with_email(email).exclude(id=user.id).first():
        release_unconfirmed(other_account)
    user.email, user.new_email = email, ""
    user.email_state, user.email_notice = EmailState.CONFIRMED, ""
    try:
        end_all_sessions(user, "password", "email", "new_email", "email_state", "email_notice")
    except IntegrityError as error:
        if not violates_constraint(error, "accounts_user_email_unique"):
            raise
        raise Conflict(
            _("another account has confirmed your address; ask an administrator")
        ) from None

"""The rules for sessions, single sign-on and apps. `accounts.permissions` exports them."""

from django.utils.translation import gettext as _

from common.errors import Forbidden, Invalid, Unauthenticated
from common.permissions import Decision, Rule

# Sessions and second factors


@Rule
def confirm_session(*, refusal: Unauthenticated | None) -> Decision:
    """Requires a successful log-in. A refused one is a 403, because the session stays valid."""
    return refusal is None or Forbidden(refusal.message, fields=refusal.fields)


@Rule
def act_as_confirmed(*, is_confirmed: bool) -> Decision:
    """Requires a recent log-in, so that an unattended or stolen session can do no lasting harm."""
    return is_confirmed or Forbidden.of_field("session", _("is not confirmed; repeat your log-in"))


@Rule
def add_factor(*, has_factor: bool, admin_needs_factor: bool, by_provider: bool) -> Decision:
    """Keeps somebody who has only a staff password from adding the factor that opens the admin."""
    return (
        has_factor
        or by_provider
        or not admin_needs_factor
        or Forbidden(
            _("moderators and administrators get their first factor by the operator's enrol_staff")
        )
    )


@Rule
def add_one_more_passkey(*, num_passkeys: int, limit: int) -> Decision:
    return num_passkeys < limit or Invalid.of_field(
        "passkey", _("exceeds the limit of %(limit)s passkeys; remove one first") % {"limit": limit}
    )


@Rule
def continue_to_admin(*, needs_factor: bool, has_recent_factor: bool) -> Decision:
    """Decides whether a staff member's session on the pages also opens the admin."""
    return has_recent_factor or not needs_factor


# Single sign-on


@Rule
def register_with_password(*, password_login: bool) -> Decision:
    return password_login or Forbidden(
        _("this site has no passwords; use single sign-on on its pages")
    )


@Rule
def bypass_provider(*, password_login: bool, is_linked: bool, is_superuser: bool) -> Decision:
    """Decides whether a password, a passkey alone or a reset link opens the account."""
    if is_superuser or (password_login and not is_linked):
        return True
    return Unauthenticated(_("this account logs in only by single sign-on"))


@Rule
def enter_by_provider(*, is_restricted: bool, is_member: bool) -> Decision:
    """Applies OIDC_MEMBERS. It holds at every log-in, and no invitation overrides it."""
    return (
        is_member
        or not is_restricted
        or Forbidden(
            _("the account that you used is not admitted to this site; ask an administrator")
        )
    )


@Rule
def repeat_provider_login(*, user_id: int, owner_id: int | None) -> Decision:
    """Lets only the user's own identity renew or confirm their session."""
    return user_id == owner_id or Forbidden(
        _("that log-in belongs to another account; use your own")
    )


@Rule
def link_identity(*, has_factor: bool, admin_needs_factor: bool) -> Decision:
    """Refuses a staff password alone, because the provider's log-in could then add a factor."""
    return (
        has_factor
        or not admin_needs_factor
        or Forbidden(
            _("your role needs a second factor to link the account; the operator runs enrol_staff")
        )
    )


@Rule
def link_without_mail(*, is_email_verified: bool, can_mail_owner: bool) -> Decision:
    """Decides whether a password alone links an account, which its owner could not undo."""
    return is_email_verified or not can_mail_owner


# Third-party apps


@Rule
def allow_app(*, token_epoch: int, epoch: int) -> Decision:
    """Allows a user to authorize an app only with an access token of the current epoch.

    A revoked access token keeps working for a few seconds, and must not create a grant in that
    time.
    """
    return token_epoch == epoch or Unauthenticated(_("the session has ended; log in again"))


@Rule
def register_by_app(*, registration: str, is_apps_own_token: bool) -> Decision:
    """Requires open registration, because apps support neither approvals nor invitations."""
    if not is_apps_own_token:
        # Only programs get this error.
        return Forbidden("this needs a token of the app itself, from client_credentials")
    # Only programs get this error.
    return registration == "open" or Forbidden("apps cannot create accounts on this site")

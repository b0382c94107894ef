"""Links with which an administrator lets a member choose a new password, without any mail."""

import secrets
from datetime import timedelta

from django.core import signing
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import passwords, permissions, selectors
from accounts.mail import texts
from accounts.models import Intervention, User
from accounts.selectors.roles import select_administrators
from accounts.services.auth.revocations import end_all_sessions
from accounts.services.former_emails import void_reclaim_links
from accounts.services.interventions import log_access_change, record_intervention
from accounts.services.mailing import warn_owner
from common.database.transactions import atomic
from common.errors import Conflict, no_such
from common.limits.periods import PASSWORD_LINK_LIFETIME
from common.times import format_time, parse_time

_SALT = "accounts.password_links"
# A repeated request gets a newly signed token, which outlives the first one by this time at most.
_REPEAT_PERIOD = timedelta(minutes=1)
# These steps end the sessions, but belong to the same help as the link, so they do not void it.
_FURTHER_HELP = (Intervention.REMOVED_FACTORS, Intervention.CHANGED_EMAIL)


def check_link_allowed(user: User, *, maker: User) -> None:
    permissions.make_password_link.check(
        by_administrator=maker.is_administrator, is_own_account=user.id == maker.id
    )
    if not user.is_active:
        raise Conflict(_("this account is suspended; restore it first"))
    if user.has_left:
        raise Conflict(_("this member has left; readmit them first"))
    if not selectors.may_use_password(user):
        raise Conflict(_("this account logs in only by single sign-on, so it has no password"))


def make_password_link(*, user_id: int, maker: User, is_stolen: bool = False) -> str:
    """Ends the member's sessions, which also voids earlier links. Returns the link's token.

    `is_stolen` replaces the password with one that nobody knows. An unusable password would instead
    make the account look like one of single sign-on.
    """
    unknown_password = passwords.encode(secrets.token_urlsafe(16)) if is_stolen else ""
    with atomic("accounts"):
        user: User | None = User.objects.local().lock(user_id).get(user_id)
        if user is None:
            raise no_such("user")
        check_link_allowed(user, maker=maker)
        record = {"maker": maker.username, "made_at": format_time(timezone.now())}
        user.password_links = [*(user.password_links or ()), record]
        if is_stolen:
            user.password, user.new_email = unknown_password, ""
            void_reclaim_links(user)
        end_all_sessions(user, "password_links", "password", "new_email")
        log_access_change("made a password link", user, maker=maker.username)
        if is_stolen:
            record_intervention(user, Intervention.DISABLED_PASSWORD, maker=maker.username)
        warn_owner("password_disabled" if is_stolen else "password_link", user)
    return _sign(user, maker)


def describe_link_state(user: User) -> str:
    """Returns a value that changes with each new link, and whenever a link becomes void."""
    return f"{user.session_epoch} {len(user.password_links or ())}"


def find_repeated_link(*, user_id: int, maker: User, seen_state: str) -> str | None:
    """Locks the member, and returns the token if the same form has just made a link.

    `seen_state` is the `describe_link_state` from when the form was opened. Returns None if it is
    current, and raises `Conflict` if a new link could void one that was already passed on.
    """
    user: User | None = User.objects.local().lock(user_id).get(user_id)
    if user is None or seen_state == describe_link_state(user):
        return None
    links = user.password_links or []
    if (
        links
        and seen_state == f"{user.session_epoch - 1} {len(links) - 1}"
        and links[-1]["maker"] == maker.username
        and parse_time(links[-1]["made_at"]) > timezone.now() - _REPEAT_PERIOD
    ):
        return _sign(user, maker)
    raise Conflict(
        _(
            "no new link was made, because this form is out of date. A link that you have "
            "copied still works, unless it was used or replaced"
        )
    )


def _sign(user: User, maker: User) -> str:
    return signing.dumps([user.id, user.session_epoch, maker.id], salt=_SALT)


def _is_open(user: User, epoch: int) -> bool:
    """Returns whether only further help has ended the sessions since a link of that epoch."""
    helped_epochs = {
        record["epoch"]
        for record in user.interventions or ()
        if record["kind"] in _FURTHER_HELP and record["epoch"] > epoch
    }
    return user.session_epoch == epoch + len(helped_epochs)


def has_exclusive_link(user: User) -> bool:
    """Returns whether a link for a stolen account is open. A mailed link would then void it."""
    return any(
        record["kind"] == Intervention.DISABLED_PASSWORD
        and _is_open(user, record["epoch"])
        and parse_time(record["made_at"]) > timezone.now() - PASSWORD_LINK_LIFETIME
        for record in user.interventions or ()
    )


def find_password_link_owner(link: str) -> User | None:
    """Returns None for an expired link, or one of another kind. Raises `Invalid` if it is void."""
    try:
        user_id, epoch, maker_id = signing.loads(link, salt=_SALT, max_age=PASSWORD_LINK_LIFETIME)
    except signing.BadSignature:
        return None
    user: User | None = User.objects.members().filter(id=user_id).first()
    is_authorized = select_administrators().filter(id=maker_id).exists()
    if user is None or not _is_open(user, epoch):
        raise texts.outdated_link_error()
    if not is_authorized or not selectors.may_use_password(user):
        raise texts.outdated_link_error()
    return user

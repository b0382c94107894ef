"""What administrators do for an account that has left or is suspended, and so cannot log in."""

from django.conf import settings
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.mail import texts
from accounts.mail.membership_texts import DATA_LINK
from accounts.models import User
from accounts.services.mailing import warn_owner
from accounts.services.moderation_log import publish_log_entry
from accounts.services.users import delete_user
from common.database.transactions import atomic
from common.errors import Conflict, Invalid, no_such


def check_former(user: User, *, maker: User) -> None:
    permissions.act_for_former_member.check(
        by_superuser=maker.is_superuser, is_former=user.has_left or not user.is_active
    )


def delete_former_member(*, user_id: int, username: str, maker: User, reason: str) -> None:
    """Deletes the account if `username` is its name. The log gets the reason, and not the name."""
    with atomic("accounts"):
        user = _lock(user_id)
        check_former(user, maker=maker)
        if username.removeprefix("@").lower() != user.username.lower():
            raise Invalid.of_field("username", _("is not the username of this account"))
        delete_user(user_id=user_id)
        publish_log_entry("delete_account", reason, user_id=user_id, moderator=maker.username)


def check_may_send_data(user: User, *, maker: User) -> None:
    """Refuses an untrusted address, which may be a stranger's or an administrator's."""
    check_former(user, maker=maker)
    command = f"{settings.PROGRAM} export_account {user.username} FILE.zip"
    if not texts.can_send():
        raise Conflict(
            _(
                "this site sends no e-mail. Ask the site's operator to run “%(command)s”, "
                "and hand the file over once you are sure who is asking"
            )
            % {"command": command}
        )
    if not user.has_trusted_email:
        raise Conflict(
            _(
                "this address is not confirmed, so it may be somebody else's. "
                "Ask the site's operator to run “%(command)s”, "
                "and hand the file over once you are sure who is asking"
            )
            % {"command": command}
        )


def send_data(*, user_id: int, maker: User) -> None:
    """Queues the mail with a link to an export: see `archives.services.mailed_exports`."""
    with atomic("accounts"):
        user = _lock(user_id)
        check_may_send_data(user, maker=maker)
        warn_owner(DATA_LINK, user)
        publish_log_entry("send_data", user_id=user_id, moderator=maker.username)


def _lock(user_id: int) -> User:
    user: User | None = User.objects.local().lock(user_id).get(user_id)
    if user is None:
        raise no_such("user")
    return user

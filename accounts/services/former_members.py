"""What administrators do for an account that has left or is suspended, and so cannot log in."""

from accounts import permissions
from accounts.models import User
from accounts.services.moderation_log import publish_log_entry
from accounts.services.users import delete_user
from common.database.transactions import atomic
from common.errors import Invalid, no_such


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
            raise Invalid.of_field("username", "is not the username of this account")
        delete_user(user_id=user_id)
        publish_log_entry("delete_account", reason, user_id=user_id, moderator=maker.username)


def _lock(user_id: int) -> User:
    user: User | None = User.objects.local().lock(user_id).get(user_id)
    if user is None:
        raise no_such("user")
    return user

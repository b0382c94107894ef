"""The log-ins of the demo's people, whose password is public."""

from collections.abc import Iterable
from functools import lru_cache

from django.contrib.auth.hashers import check_password

from accounts.models import User

PASSWORD = "password"  # noqa: S105 not secret: the commands print it


def email_of(username: str) -> str:
    return f"{username}@example.com"


def find_logins(usernames: Iterable[str]) -> list[str]:
    """Returns the usernames whose demo e-mail address and password work, in the given order."""
    names = {email_of(name): name for name in usernames}
    users = User.objects.active().filter(email__in=names).only("username", "email", "password")
    working = {
        user.email
        for user in users
        if user.username == names[user.email] and _is_demo_password(user.password)
    }
    return [name for email, name in names.items() if email in working]


@lru_cache(64)
def _is_demo_password(hashed: str) -> bool:
    """Memoized: a check is slow on purpose, and the demo's people share one hash."""
    return check_password(PASSWORD, hashed)

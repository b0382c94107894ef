"""The log-ins of the demo's users, whose password is public."""

from collections.abc import Iterable

from django.conf import settings
from django.db.models import Q

from accounts.auth.demo_password import GRAPH_PREFIX, USERNAMES, email_of
from accounts.models import User


def list_with_public_password() -> list[User]:
    """Returns the users created by `seed_demo` who still have the public demo password.

    They share one password hash, so the slow check runs only once.
    """
    candidates = User.objects.filter(
        Q(username__in=USERNAMES)
        | Q(username__startswith=GRAPH_PREFIX)
        | Q(renamed_at__isnull=False, email__endswith=email_of(""))
    )
    return [user for user in candidates.order_by("username") if user.has_public_password]


def find_logins(usernames: Iterable[str]) -> list[str]:
    """Returns the usernames whose demo e-mail address and password work, in alphabetical order."""
    if not settings.DEMO_LOGINS:
        return []
    users = User.objects.active().filter(username__in=usernames)
    return sorted(user.username for user in users if user.has_public_password)

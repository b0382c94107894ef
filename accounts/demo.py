"""The log-ins of the demo's people, whose password is public."""

from collections.abc import Iterable

from django.conf import settings

from accounts.demo_password import USERNAMES
from accounts.models import User


def list_with_public_password(usernames: Iterable[str] = USERNAMES) -> list[User]:
    users = User.objects.filter(username__in=usernames).order_by("username")
    return [user for user in users if user.has_public_password]


def find_logins(usernames: Iterable[str]) -> list[str]:
    """Returns the usernames whose demo e-mail address and password work, in alphabetical order."""
    users = list_with_public_password(usernames) if settings.DEMO_LOGINS else []
    active = User.objects.active().filter(id__in=[user.id for user in users])
    return sorted(active.values_list("username", flat=True))

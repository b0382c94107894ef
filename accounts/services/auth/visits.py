"""Records the day on which a member was last seen."""

from django.utils import timezone

from accounts.models import User


def record_visit(user: User) -> None:
    """Writes `last_login` at the first visit of each day in UTC. `user` keeps the earlier value."""
    now = timezone.now()
    if user.last_login is None or user.last_login.date() < now.date():
        User.objects.filter(id=user.id).update(last_login=now)

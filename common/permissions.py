"""The class of permission rules. Each service declares its rules in its own `permissions.py`.

Rules decide what a caller may do to an object. Views' `permission_classes` and
`grpc_services.credentials` decide who may call at all.
"""

from collections.abc import Callable

from django.utils.translation import gettext as _

from common.errors import Forbidden, ServiceError

Decision = ServiceError | bool

MODERATORS_GROUP = "Moderators"  # `moderation.roles` creates it


class Rule[**Facts]:
    """A decorator that turns a pure function into a permission rule.

    A rule decides from its arguments alone. The caller loads them, under a lock if they must not
    change.

    The decorated function is named after the action. It returns True, or the error that the client
    gets. Any other value denies the action, so a case that a rule forgets is denied.
    """

    def __init__(self, decide: Callable[Facts, Decision]) -> None:
        self.decide = decide

    def allows(self, *args: Facts.args, **kwargs: Facts.kwargs) -> bool:
        return self.decide(*args, **kwargs) is True

    def check(self, *args: Facts.args, **kwargs: Facts.kwargs) -> None:
        """Raises the rule's error unless the action is allowed."""
        decision = self.decide(*args, **kwargs)
        if isinstance(decision, ServiceError):
            raise decision
        if decision is not True:
            raise Forbidden(_("you may not do this"))


def may_moderate(*, by_superuser: bool, target_is_staff: bool) -> bool:
    """Returns whether a moderator may act on a user's account, tweets and uploads.

    If that user is a staff member, only superusers may.
    """
    return by_superuser or not target_is_staff

"""Counts the work that waits for a moderator."""

from typing import NamedTuple

from accounts.models import Application, User
from grpc_services.clients import moderation

READS_CASES, APPROVES = "moderation.view_case", "accounts.change_application"
_MAX_COUNTED = 1000


class Waiting(NamedTuple):
    reports: int  # accounts with an open report
    appeals: int
    applications: int


def count_waiting(moderator: User) -> Waiting:
    """Counts only the work that this member of staff may open. Asks moderation."""
    cases = 0, 0
    if moderator.has_perm(READS_CASES):
        cases = moderation.count_waiting(except_id=None if moderator.is_superuser else moderator.id)
    applications = Application.objects.values_list("id")[:_MAX_COUNTED]
    return Waiting(*cases, len(applications) if moderator.has_perm(APPROVES) else 0)

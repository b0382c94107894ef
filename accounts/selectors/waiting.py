"""Counts the work that waits for a moderator."""

from typing import NamedTuple

from accounts.models import Application, User
from grpc_services.clients import moderation

VIEW_CASE_PERMISSION, APPROVE_PERMISSION = "moderation.view_case", "accounts.change_application"
_MAX_COUNT = 1000


class QueueCounts(NamedTuple):
    reports: int  # accounts with an open report
    appeals: int
    applications: int


def count_waiting(moderator: User) -> QueueCounts:
    """Counts the pending work that this member of staff may view. Calls the moderation service."""
    cases = 0, 0
    if moderator.has_perm(VIEW_CASE_PERMISSION):
        cases = moderation.count_waiting(except_id=None if moderator.is_superuser else moderator.id)
    applications = Application.objects.values_list("id")[:_MAX_COUNT]
    return QueueCounts(*cases, len(applications) if moderator.has_perm(APPROVE_PERMISSION) else 0)

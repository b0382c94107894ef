"""Helpers that lock and update a case, and write the log. They run in the caller's transaction."""

from collections.abc import Collection

from django.db.models import Count, Min
from django.utils import timezone

from common.database.transactions import lock
from common.ids import created_at, new_id
from grpc_services.clients import enforcement
from messaging.events import ModerationDecided, ModerationRequested
from messaging.outbox import publish
from moderation.log_texts import Facts
from moderation.models import APPEALED_AT_COLUMN, OPEN_APPEAL, Case, LogEntry


def lock_case(user_id: int) -> None:
    """Locks the user's case, even before it has a row."""
    lock("moderation", f"case {user_id}")


def open_case(user_id: int, username: str) -> Case:
    """Locks the case, and creates it if there is none."""
    lock_case(user_id)
    return Case.objects.get_or_create(id=user_id, defaults={"username": username})[0]


def recount_open_reports_and_appeals(case: Case) -> None:
    """Recounts the open reports and appeals. A case without any leaves the queue."""
    reports = list(
        case.reports.filter(closed_at=None)
        .values("reason")
        .annotate(number=Count("id"), first_id=Min("id"))
        .order_by("-number", "reason")
    )
    appeals = case.actions.filter(OPEN_APPEAL).aggregate(
        number=Count(APPEALED_AT_COLUMN), first=Min(APPEALED_AT_COLUMN)
    )
    times = [appeals["first"], *(created_at(row["first_id"]) for row in reports)]
    Case.objects.filter(id=case.id).update(
        waiting_since=min(filter(None, times), default=None),
        num_reports=sum(row["number"] for row in reports),
        num_answers=appeals["number"],
        reasons=", ".join(row["reason"] for row in reports),
    )


def request_moderators(user_id: int) -> None:
    publish(ModerationRequested(user_id=user_id, at=timezone.now()), service="moderation")


def log(
    step: str,
    detail: str,
    *,
    moderator: str,
    user_id: int,
    notifies: bool,
    id: int | None = None,
    facts: Facts | None = None,
) -> None:
    """Appends to the log. With `notifies`, the affected user gets a notification."""
    entry = LogEntry.objects.create(
        id=id or new_id(),
        moderator=moderator,
        user_id=user_id,
        step=step,
        detail=detail,
        facts=facts or None,
    )
    if notifies:
        publish(
            ModerationDecided(id=entry.id, user_id=user_id, step=step, at=timezone.now()),
            service="moderation",
        )


def refresh_usernames(user_ids: Collection[int]) -> None:
    """Copies the present names into the users' cases."""
    names = dict(Case.objects.filter(id__in=user_ids).values_list("id", "username"))
    for id, standing in enforcement.get_standings(names).items():
        if standing.username != names[id]:
            Case.objects.filter(id=id).update(username=standing.username)

"""Deletes old reports, and the rows of deleted accounts. Log entries are never deleted."""

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from common.limits.periods import REPORT_RETENTION
from moderation.models import APPEALED_AT_COLUMN, OPEN_APPEAL, Action, Case, Report
from moderation.services.cases import lock_case, recount_open_reports_and_appeals

_BATCH_SIZE = 200


def prune_reports() -> int:
    """Deletes a batch of old reports. Returns their number."""
    expired_reports = _select_expired_reports()
    batch = dict(expired_reports.order_by("closed_at").values_list("id", "case_id")[:_BATCH_SIZE])
    for user_id in set(batch.values()):
        with atomic("moderation"):
            lock_case(user_id)  # a concurrent undo or appeal could need the reports
            expired_reports.filter(case=user_id, id__in=batch).delete()
            _delete_if_finished(user_id)
    return len(batch)


def _select_expired_reports() -> QuerySet[Report]:
    """Selects the reports whose last decision is old. An appeal keeps all earlier reports.

    One decision can consist of two actions, and only the first of them closes the reports.
    """
    cutoff = timezone.now() - REPORT_RETENTION
    is_recent = Q(upheld_at__gte=cutoff) | Q(undone_at__gte=cutoff)
    appeals = Action.objects.exclude(**{APPEALED_AT_COLUMN: None}).filter(
        OPEN_APPEAL | is_recent, case=OuterRef("case"), id__gt=OuterRef("id")
    )
    return Report.objects.filter(~Exists(appeals), closed_at__lt=cutoff)


def forget_user(user_id: int) -> None:
    """Anonymizes a deleted user's reports. Reports about the user are kept until they expire."""
    Report.objects.filter(reporter_id=user_id).update(reporter_id=None, idempotency_key="")
    with atomic("moderation"):
        lock_case(user_id)
        if Case.objects.filter(id=user_id).update(is_deleted=True):
            case = Case.objects.get(id=user_id)
            case.actions.all().delete()
            recount_open_reports_and_appeals(case)
            _delete_if_finished(user_id)


def _delete_if_finished(user_id: int) -> None:
    Case.objects.filter(id=user_id, is_deleted=True, reports=None).delete()

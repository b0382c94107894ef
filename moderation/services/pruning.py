"""Deletes old reports, and the rows of deleted accounts. Log entries are never deleted."""

from django.utils import timezone

from common.database.transactions import atomic
from common.limits.periods import REPORT_RETENTION
from moderation.models import Case, Report
from moderation.services.cases import lock_case, recount_open_reports_and_appeals

_BATCH_SIZE = 200


def prune_reports() -> int:
    """Deletes a batch of old reports. Returns their number."""
    expired_reports = Report.objects.filter(closed_at__lt=timezone.now() - REPORT_RETENTION)
    batch = dict(expired_reports.order_by("closed_at").values_list("id", "case_id")[:_BATCH_SIZE])
    for user_id in set(batch.values()):
        with atomic("moderation"):
            lock_case(user_id)  # a concurrent undo could reopen the reports
            expired_reports.filter(case=user_id, id__in=batch).delete()
            _delete_if_finished(user_id)
    return len(batch)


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

"""Reads of reports and actions."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Count, Exists, F, Max, OuterRef, Prefetch, Q, QuerySet

from common.http.pagination import Page, cut_page
from common.ids import MAX_ID, created_at
from grpc_services.clients.moderation import ForwardedReport
from grpc_services.clients.own_data import Row
from grpc_services.own_data import Source, per_row
from hydration.fields import serialize_shape
from moderation.models import (
    NUM_APPEALS_COLUMN,
    Action,
    Case,
    Kind,
    LogEntry,
    Report,
    ReportedMedia,
    Snapshot,
)
from moderation.serializers import ACTION, REPORT, serialize_report

# The maximum number of tweets that one action concerns.
MAX_TWEETS = 1000
_MAX_COUNT = 1000


@dataclass(frozen=True, slots=True, kw_only=True)
class Evidence:
    """A snapshot with the number of reports that contain it, or a copy of an unreported tweet."""

    tweet_id: int | None
    text: str
    is_message: bool
    pictures: list[dict[str, Any]]
    posted_at: datetime | None
    context: list[dict[str, Any]] | None
    num_reports: int = 0
    num_open: int = 0
    newest_report_id: int | None = None

    @property
    def reported_at(self) -> datetime | None:
        return created_at(self.newest_report_id) if self.newest_report_id else None


SNAPSHOT_FIELDS = ("tweet_id", "text", "is_message", "pictures", "posted_at", "context")


def select_actions(user_id: int) -> QuerySet[Action]:
    """Selects the actions against the user, each with `has_reason`.

    The admin's lists of users, tweets and media ask for no reason, so their actions keep the
    default. Only these actions share their id with a log entry: see `services.recording`.
    """
    entry = LogEntry.objects.filter(id=OuterRef("id"))
    return Action.objects.filter(case=user_id).annotate(has_reason=~Exists(entry))


def actions_visible_to(user_id: int) -> QuerySet[Action]:
    """Selects the actions that the user may read.

    Dismissals are excluded, because they would reveal that the user was reported.
    """
    return select_actions(user_id).exclude(kind=Kind.DISMISS)


def list_actions(user_id: int, *, cursor: int | None, limit: int) -> Page[Action]:
    rows = actions_visible_to(user_id).filter(id__lt=cursor or MAX_ID).order_by("-id")
    return cut_page(list(rows[: limit + 1]), limit, lambda action: action.id)


def list_evidence(user_id: int, *, limit: int) -> list[Evidence]:
    """Returns the reported versions of the profile and of tweets, by number of open reports."""
    rows = (
        Snapshot.objects.filter(report__case=user_id)
        .values(*SNAPSHOT_FIELDS)
        .annotate(num_reports=Count("id"), num_open=Count("id", filter=Q(report__closed_at=None)))
        .annotate(newest_report_id=Max("report_id"))
        .order_by("-num_open", F("tweet_id").desc(nulls_first=True))
    )
    return [Evidence(**row) for row in rows[:limit]]


def list_reports(reporter_id: int, *, cursor: int | None, limit: int) -> Page[Report]:
    """Returns the user's own reports, newest first, with their cases."""
    rows = Report.objects.filter(reporter_id=reporter_id, id__lt=cursor or MAX_ID).order_by("-id")
    return cut_page(list(rows.select_related("case")[: limit + 1]), limit, lambda report: report.id)


def count_waiting(*, except_id: int | None) -> tuple[int, int]:
    """Counts the accounts with open reports, and the open appeals."""
    cases = Case.objects.exclude(waiting_since=None).exclude(id=except_id or 0)
    rows = cases.order_by("waiting_since").values_list("num_reports", NUM_APPEALS_COLUMN)
    numbers = list(rows[:_MAX_COUNT])
    return sum(reports > 0 for reports, _ in numbers), sum(appeals for _, appeals in numbers)


def find_reported_media(media_ids: Collection[int]) -> set[int]:
    rows = ReportedMedia.objects.filter(media_id__in=media_ids)
    return set(rows.values_list("media_id", flat=True).distinct())


def find_reported_tweets(tweet_ids: Collection[int]) -> set[int]:
    rows = Snapshot.objects.filter(tweet_id__in=tweet_ids)
    return {id for (id,) in rows.values_list("tweet_id").distinct() if id}


def find_reported_users(user_ids: Collection[int]) -> set[int]:
    return set(Case.objects.filter(id__in=user_ids).values_list("id", flat=True))


def find_steps(entry_ids: Collection[int]) -> dict[int, str]:
    return dict(LogEntry.objects.filter(id__in=entry_ids).values_list("id", "step"))


def find_forwarded_reports(ids: Collection[int]) -> dict[int, ForwardedReport]:
    snapshots = Prefetch("snapshots", Snapshot.objects.only("report", "tweet_id").order_by("id"))
    return {
        report.id: ForwardedReport(
            user_id=report.case_id,
            tweet_ids=tuple(copy.tweet_id for copy in report.snapshots.all() if copy.tweet_id),
            comment=report.text,
        )
        for report in Report.objects.filter(id__in=ids, forwarded=True).prefetch_related(snapshots)
    }


def _serialize_report(report: Report) -> Row:
    """Returns a report's export row, without the outcome and snapshots, which are for staff."""
    tweet_ids = [snapshot.tweet_id for snapshot in report.snapshots.all()]
    return serialize_report(REPORT, report) | {
        "user_id": str(report.case_id),
        "tweet_ids": [str(id) for id in tweet_ids if id],
    }


OWN_DATA = {
    "reports": Source(
        lambda id: Report.objects.filter(reporter_id=id).prefetch_related("snapshots"),
        per_row(_serialize_report),
        page_size=20,
    ),
    "moderation": Source(
        actions_visible_to, per_row(lambda action: serialize_shape(ACTION, action)), page_size=50
    ),
}

"""Reads of reports and actions."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Any

from django.db.models import Count, F, Q, QuerySet

from common.http.pagination import Page, cut
from common.ids import MAX_ID
from grpc_services.clients.own_data import Row
from grpc_services.own_data import Source, each
from hydration.shapes import show
from moderation.models import Action, Kind, Report, ReportedMedia, Snapshot
from moderation.serializers import ACTION, REPORT

# The tweets that one action concerns.
MAX_TWEETS = 1000


@dataclass(frozen=True, slots=True, kw_only=True)
class Evidence:
    """Equal snapshots of several reports."""

    tweet_id: int | None
    text: str
    is_message: bool
    pictures: list[dict[str, Any]]
    num_reports: int
    num_open: int


def told_to(user_id: int) -> QuerySet[Action]:
    """The actions that the user may read. A dismissal would reveal that somebody reported."""
    return Action.objects.filter(case=user_id).exclude(kind=Kind.DISMISS)


def list_actions(user_id: int, *, cursor: int | None, limit: int) -> Page[Action]:
    rows = told_to(user_id).filter(id__lt=cursor or MAX_ID).order_by("-id")
    return cut(list(rows[: limit + 1]), limit, lambda action: action.id)


def list_evidence(user_id: int, *, limit: int) -> list[Evidence]:
    """The reported versions of the profile and of tweets, those with most open reports first."""
    rows = (
        Snapshot.objects.filter(report__case=user_id)
        .values("tweet_id", "text", "is_message", "pictures")
        .annotate(num_reports=Count("id"), num_open=Count("id", filter=Q(report__closed_at=None)))
        .order_by("-num_open", F("tweet_id").desc(nulls_first=True))
    )
    return [Evidence(**row) for row in rows[:limit]]


def find_reported_media(media_ids: Collection[int]) -> set[int]:
    rows = ReportedMedia.objects.filter(media_id__in=media_ids)
    return set(rows.values_list("media_id", flat=True).distinct())


def _show_report(report: Report) -> Row:
    """Without its outcome and its copies of texts, which are for moderators."""
    tweet_ids = [snapshot.tweet_id for snapshot in report.snapshots.all()]
    return show(REPORT, report) | {
        "user_id": str(report.case_id),
        "tweet_ids": [str(id) for id in tweet_ids if id],
    }


OWN_DATA = {
    "reports": Source(
        lambda id: Report.objects.filter(reporter_id=id).prefetch_related("snapshots"),
        each(_show_report),
        page_size=20,
    ),
    "moderation": Source(told_to, each(lambda action: show(ACTION, action)), page_size=50),
}

"""Files reports. Each report stores copies of the profile and the tweets: see `copying`."""

import hashlib
from collections.abc import Collection, Sequence
from datetime import timedelta

import orjson
from django.utils import timezone

from common.database.transactions import atomic, lock, with_new_id
from common.errors import NotFound, TooMany, no_such
from common.idempotency import check_key, reused_key
from common.ids import created_at, first_id_at
from grpc_services.clients import accounts
from moderation import permissions
from moderation.models import Report, ReportedMedia, Snapshot
from moderation.services.cases import (
    open_case,
    recount_open_reports_and_appeals,
    request_moderators,
)
from moderation.services.copying import copy_profile, copy_reported

MAX_REPORTS_PER_DAY = 50  # per user
_DAY = timedelta(days=1)


def report(
    *,
    reporter_id: int,
    user_id: int,
    reason: str,
    tweet_ids: Collection[int] = (),
    text: str = "",
    idempotency_key: str | None = None,
) -> Report:
    """Files a report.

    A repeated idempotency key returns the earlier report, even if its tweets have been deleted.
    """
    permissions.report.check(reporter_id=reporter_id, user_id=user_id)
    tweet_ids = sorted(set(tweet_ids))
    new_report = Report(case_id=user_id, reporter_id=reporter_id, reason=reason, text=text)
    if idempotency_key is not None:
        check_key(idempotency_key)
        request = orjson.dumps([user_id, tweet_ids, reason, text])
        new_report.idempotency_key, new_report.request_hash = (
            idempotency_key,
            hashlib.sha256(request).hexdigest(),
        )
    if earlier_report := _find_by_key(new_report):
        return earlier_report

    user = accounts.find_user(user_id=user_id)
    if user is None:
        raise no_such("user")
    copies = copy_reported(tweet_ids, author_id=user_id, reporter_id=reporter_id)
    snapshots = [copy_profile(user), *copies]

    def write(id: int) -> Report:
        with atomic("moderation"):
            lock("moderation", f"reporter {reporter_id}")
            if earlier_report := _find_by_key(new_report):
                return earlier_report
            _check_limit(reporter_id)
            new_report.id = id
            store(new_report, snapshots, username=user.username)
            request_moderators(user_id)
        return new_report

    return with_new_id(write, model=Report)


def get_user_id(username: str) -> int:
    """Returns the id for a username. It ignores blocks, so a harasser cannot evade reports."""
    user = accounts.find_user(username=username)
    if user is None:
        raise NotFound("there is no such user", fields={"username": ["belongs to no account"]})
    return user.id


def store(new_report: Report, snapshots: Sequence[Snapshot], *, username: str) -> None:
    """Puts a report into the queue, in the caller's transaction."""
    case = open_case(new_report.case_id, username)
    new_report.save(force_insert=True)
    for snapshot in snapshots:
        snapshot.report = new_report
    Snapshot.objects.bulk_create(snapshots)
    ReportedMedia.objects.bulk_create(
        ReportedMedia(report=new_report, media_id=attachment["id"])
        for snapshot in snapshots
        for attachment in snapshot.pictures
    )
    recount_open_reports_and_appeals(case)


def _find_by_key(new_report: Report) -> Report | None:
    if not new_report.idempotency_key:
        return None
    reports = Report.objects.filter(reporter_id=new_report.reporter_id)
    earlier_report = reports.filter(idempotency_key=new_report.idempotency_key).first()
    if earlier_report and earlier_report.request_hash != new_report.request_hash:
        raise reused_key()
    return earlier_report


def _check_limit(reporter_id: int) -> None:
    since = timezone.now() - _DAY
    recent_reports = Report.objects.filter(reporter_id=reporter_id, id__gte=first_id_at(since))
    ids = list(recent_reports.values_list("id", flat=True))
    if len(ids) >= MAX_REPORTS_PER_DAY:
        raise TooMany(
            f"you have sent {MAX_REPORTS_PER_DAY} reports within a day; try again later",
            retry_after=int((created_at(min(ids)) - since).total_seconds()) + 1,
        )

"""Files reports. Each report stores copies of the profile and the tweets: see `copying`."""

import hashlib
from collections.abc import Collection, Sequence
from datetime import timedelta

import orjson
from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from common.database.transactions import atomic, lock, with_new_id
from common.errors import NotFound, TooMany, no_such
from common.fediverse.handles import is_handle
from common.idempotency import check_key, reused_key
from common.ids import created_at, first_id_at
from grpc_services.clients import accounts
from grpc_services.domain.constants import MAX_REPORTED_TWEETS
from messaging.events import ReportForwarded
from messaging.outbox import publish
from moderation import permissions
from moderation.models import MAX_TEXT_LENGTH, Reason, Report, ReportedMedia, Snapshot
from moderation.services.cases import (
    open_case,
    recount_open_reports_and_appeals,
    request_moderators,
)
from moderation.services.copying import copy_profile, copy_reported, copy_reported_by_host

MAX_REPORTS_PER_DAY = 50  # per user, and per other server
_DAY = timedelta(days=1)


def report(
    *,
    reporter_id: int,
    user_id: int,
    reason: str,
    tweet_ids: Collection[int] = (),
    text: str = "",
    forward: bool = False,
    idempotency_key: str | None = None,
) -> Report:
    """Files a report. `forward` has an effect only if the user is on another server.

    A repeated idempotency key returns the earlier report, even if its tweets have been deleted.
    """
    permissions.report.check(reporter_id=reporter_id, user_id=user_id)
    tweet_ids = sorted(set(tweet_ids))
    new_report = Report(case_id=user_id, reporter_id=reporter_id, reason=reason, text=text)
    if idempotency_key is not None:
        check_key(idempotency_key)
        request = orjson.dumps(
            [user_id, tweet_ids, reason, text, *(["forward"] if forward else [])]
        )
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
    new_report.forwarded = forward and settings.FEDERATES and is_handle(user.username)
    return _file(new_report, user, copies)


def receive_report(
    *, host: str, key: str, user_id: int, tweet_ids: Collection[int], comment: str
) -> None:
    """Files another server's report about a local user, once for each host and key."""
    check_key(key)
    new_report = Report(
        case_id=user_id,
        reporter_host=host,
        reason=Reason.OTHER,  # other servers name no reason
        text=comment.replace("\x00", "")[:MAX_TEXT_LENGTH],
        idempotency_key=key,
    )
    if _find_by_key(new_report):
        return
    _check_limit(new_report)  # before the copying, so that a flood is cheap to refuse

    user = accounts.find_user(user_id=user_id)
    if user is None or is_handle(user.username):
        raise no_such("user")
    copies = copy_reported_by_host(tweet_ids, author_id=user_id, limit=MAX_REPORTED_TWEETS)
    _file(new_report, user, copies)


def _file(new_report: Report, user: accounts.User, copies: Sequence[Snapshot]) -> Report:
    """Stores the report and publishes its events, unless a report with its key exists."""
    snapshots = [copy_profile(user), *copies]

    def write(id: int) -> Report:
        with atomic("moderation"):
            lock("moderation", f"reporter {new_report.reporter_id or new_report.reporter_host}")
            if earlier_report := _find_by_key(new_report):
                return earlier_report
            _check_limit(new_report)
            new_report.id = id
            store(new_report, snapshots, username=user.username)
            request_moderators(user.id)
            if new_report.forwarded:
                event = ReportForwarded(id=id, user_id=user.id, at=timezone.now())
                publish(event, service="moderation")
        return new_report

    return with_new_id(write, model=Report)


def get_user_id(username: str) -> int:
    """Returns the id for a username. It ignores blocks, so a harasser cannot evade reports."""
    user = accounts.find_user(username=username)
    if user is None:
        raise NotFound(
            _("there is no such user"), fields={"username": [_("belongs to no account")]}
        )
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


def _select_of_same_reporter(new_report: Report) -> QuerySet[Report]:
    if new_report.reporter_id is None:
        return Report.objects.filter(reporter_host=new_report.reporter_host)
    return Report.objects.filter(reporter_id=new_report.reporter_id)


def _find_by_key(new_report: Report) -> Report | None:
    if not new_report.idempotency_key:
        return None
    reports = _select_of_same_reporter(new_report)
    earlier_report = reports.filter(idempotency_key=new_report.idempotency_key).first()
    if earlier_report and earlier_report.request_hash != new_report.request_hash:
        raise reused_key()
    return earlier_report


def _check_limit(new_report: Report) -> None:
    since = timezone.now() - _DAY
    recent_reports = _select_of_same_reporter(new_report).filter(id__gte=first_id_at(since))
    ids = list(recent_reports.values_list("id", flat=True))
    if len(ids) >= MAX_REPORTS_PER_DAY:
        raise TooMany(
            _("you have sent %(limit)s reports within a day; try again later")
            % {"limit": MAX_REPORTS_PER_DAY},
            retry_after=int((created_at(min(ids)) - since).total_seconds()) + 1,
        )

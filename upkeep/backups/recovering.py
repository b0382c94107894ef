"""Migrates restored data, and rebuilds what is derived from it. Every step can be repeated."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import batched
from pathlib import Path

from django.conf import settings
from django.core.management import call_command
from django.db import connections

from accounts import demo
from accounts.models import User
from accounts.services.auth.revocations import (
    end_sessions_of_everybody,
    end_sessions_of_users,
    restore_revocations,
)
from accounts.services.mailing import warn_owner
from federation.services import site
from messaging.backends.in_process import InProcessBroker
from messaging.broker import broker, dead_queue
from messaging.models import OutboxEvent
from messaging.pairing import databases, storage
from messaging.relay import relay_all
from messaging.worker import workers
from search.backends.sqlite.index import restricted_path
from search.indexing import pairing as index_pairing
from search.indexing.progress import draw_progress
from search.indexing.rebuild import rebuild
from tweets.models import AutoDeletion
from tweets.services.auto_deletion import restart_grace_periods
from upkeep.auditing import outbox, runner
from upkeep.auditing.checks import Finding
from upkeep.backups import emptying
from upkeep.backups.manifest import Manifest
from upkeep.backups.reporting import Report, describe_count
from upkeep.doctor.demo import check_demo_accounts
from upkeep.program import PROGRAM
from web.models import Session

# Events that were published within this time before the backup may still have been in RabbitMQ.
_IN_FLIGHT_WINDOW = timedelta(minutes=1)
_MAX_NAMED_EVENTS = 5


def recover(manifest: Manifest, report: Report, *, keep_sessions: bool) -> None:
    emptying.empty_rabbitmq()
    emptying.empty_redis()
    with report.step("Migrating"):
        call_command("migrate_databases", verbosity=0, skip_checks=True)
        databases.adopt()
        storage.adopt()
    has_federated = site.pause()
    _postpone_auto_deletion(report)
    if not keep_sessions:
        with report.step("Signing everybody out"):
            end_sessions_of_everybody()
            Session.objects.all().delete()
    if not settings.DEMO_LOGINS:
        end_sessions_of_users(demo.list_with_public_password())
    restore_revocations()
    report.info("Rebuilding the search index …")
    with draw_progress(is_visible=report.shows_bars) as report_page:
        _delete_embedded_index()
        rebuild(report_page)
        index_pairing.adopt()
    with report.step("Handling the backup's events, and recounting"):
        if manifest.has_rabbitmq:
            _publish_again(datetime.fromisoformat(manifest.created_at) - _IN_FLIGHT_WINDOW)
        has_all_files = not (manifest.bucket or settings.S3_BUCKET)
        unreadable_events = _repair(with_files=has_all_files)
    _report_unreadable(unreadable_events, report)
    _analyze(report)
    if manifest.bucket:
        report.info(
            f"The backup has no media files, because they were in the bucket {manifest.bucket}. "
            f"Make sure that {storage.describe()} has them."
        )
    if not has_all_files:
        report.info(f"No file was deleted. `{PROGRAM} audit` compares the files with the rows.")
    if settings.STATIC_ROOT:
        _collect_static_files(report)
    for finding in check_demo_accounts():
        report.warn(f"Warning: {finding.text}. Remedy: {finding.remedy}.")
    if has_federated:
        _report_pause(report)


def _postpone_auto_deletion(report: Report) -> None:
    """Warns the owners of deletion rules, because they may have removed them after the backup."""
    restart_grace_periods()
    owner_ids = AutoDeletion.objects.values_list("user_id", flat=True)
    for ids in batched(owner_ids, 500):
        for owner in User.objects.filter(id__in=ids):
            warn_owner("rule_restored", owner)
    if owner_ids:
        report.warn(
            f"Accounts that delete their old tweets automatically: {len(owner_ids)}. Deleting "
            "resumes in 24 hours, even for those who turned it off after the backup. Start the "
            "site soon, so that they can turn it off again."
        )


def _report_pause(report: Report) -> None:
    report.warn(
        "Federation is paused, so that a copy cannot speak for the site. If this is the real site, "
        f"and no other copy runs, run: {PROGRAM} resume_federation"
    )
    if settings.FEDERATION == "off":
        report.warn(
            "FEDERATION is off, so the backup's last events were not queued for other servers. "
            "Unless this is a trial, set it and restore again."
        )


def _analyze(report: Report) -> None:
    """Runs ANALYZE, because PostgreSQL chooses slow plans without statistics, which dumps lack."""
    for connection in connections.all():
        if connection.vendor == "postgresql":
            with report.step("Analyzing the tables"), connection.cursor() as cursor:
                cursor.execute("ANALYZE")


def _delete_embedded_index() -> None:
    """Deletes the SQLite search index, because it may be damaged."""
    if path := settings.SEARCH_INDEX.get("path"):
        for file in (path, restricted_path(path)):
            for suffix in ("-wal", "-shm", ""):
                Path(f"{file}{suffix}").unlink(missing_ok=True)


def _publish_again(since: datetime) -> None:
    """Marks recent events as pending again, which is safe because handlers are idempotent.

    An audit is not enough: for example, it cannot detect that an activity still has to be sent to
    another server.
    """
    for using in connections:
        OutboxEvent.objects.using(using).filter(published_at__gte=since).update(published_at=None)


def _report_unreadable(events: Sequence[Finding], report: Report) -> None:
    if events:
        count = describe_count(len(events), "unreadable event")
        report.warn(f"Warning: deleted {count} from the outbox. No worker could have handled:")
    for event in events[:_MAX_NAMED_EVENTS]:
        report.warn(f"  {event}")
    if len(events) > _MAX_NAMED_EVENTS:
        report.warn("  …")


def _repair(*, with_files: bool) -> list[Finding]:
    """Works like `audit --repair` without its waits and limits, because nothing else runs.

    Returns the unreadable events. Unlike the other findings, they are not expected in a backup.
    """
    unreadable_events: list[Finding] = []
    _handle_events()
    for check in runner.list_checks():
        if with_files or check.paired_with != "storage":
            for page in check.find():
                if page.findings:
                    check.repair(page.findings)
                    unreadable_events += filter(outbox.is_unreadable, page.findings)
            _handle_events()
    return unreadable_events


def _handle_events() -> None:
    """Handles all events in the outbox and the queues.

    The restored events come from the same snapshot as the rows, so they are still valid.
    """
    embedded_broker = InProcessBroker() if settings.RABBITMQ_URL else broker()
    # Both brokers are drained, because a repair publishes to the configured broker.
    queues = [
        (backend, worker)
        for backend in {embedded_broker, broker()}
        for worker in workers().values()
    ]
    while relay_all(embedded_broker) + sum(backend.run_once(worker) for backend, worker in queues):
        pass
    for worker in workers().values():
        embedded_broker.purge(dead_queue(worker.queue))


def _collect_static_files(report: Report) -> None:
    """Runs collectstatic. Errors are only warnings, as the folder is read-only in a container."""
    try:
        with report.step("Collecting the static files"):
            call_command("collectstatic", interactive=False, verbosity=0, skip_checks=True)
    except OSError as error:
        report.warn(f"The static files were not collected ({error}): run {PROGRAM} collectstatic")

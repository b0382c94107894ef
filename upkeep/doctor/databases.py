"""Checks each database's version, TLS, migrations, clock and outbox."""

from collections.abc import Iterator
from datetime import datetime

from django.conf import settings
from django.core.management.base import CommandError
from django.db import connections
from django.db.utils import NotSupportedError
from django.utils import timezone

from common.database.transactions import alias
from messaging.broker import dead_queue
from messaging.models import OutboxEvent, QueuedMessage, RefusedMessage
from messaging.worker import workers
from tweets.models import Recount
from upkeep.doctor.findings import Finding, check_dead_letters, compare_clock
from upkeep.doctor.hosts import check_postgresql
from upkeep.program import PROGRAM
from upkeep.unmigrated import find_unapplied_migrations

MAX_OUTBOX_SECONDS = 60.0  # the relay publishes an event within milliseconds
UNVERIFIED_SSL_MODES = {"allow", "prefer", "require", "verify-ca"}  # these skip the hostname check


def check_database(using: str) -> Iterator[Finding]:
    component, connection = f"{using} database", connections[using]
    try:
        try:
            connection.ensure_connection()
        except CommandError as error:  # a newer version has migrated it: see newer_databases.py
            text, _, remedy = str(error).partition(": ")
            yield Finding(component, text, remedy)
            return
        try:
            connection.check_database_version_supported()
        except NotSupportedError as error:
            yield Finding(component, str(error), "upgrade the server")
        version = ".".join(map(str, connection.get_database_version()))
        yield Finding(component, f"{connection.display_name} {version}")
        mode = connection.settings_dict["OPTIONS"].get("sslmode")
        if mode in UNVERIFIED_SSL_MODES:
            text = f"sslmode={mode} does not verify the server's host name"
            yield Finding(component, text, "set sslmode=verify-full in its URL")
        if plan := find_unapplied_migrations(using):
            names = ", ".join(plan[:3])
            text = f"{len(plan)} unapplied migrations: {names}" + (" …" if len(plan) > 3 else "")
            yield Finding(component, text, f"{PROGRAM} migrate_databases")
            return
        yield Finding(component, "migrated")
        if connection.vendor == "postgresql":
            yield compare_clock(component, lambda: _postgres_time(using))
            yield from check_postgresql(component, using)
        yield _check_outbox(component, using)
        yield from _check_refused_messages(component, using)
        if using == alias("tweets"):
            yield from _check_recount(component)
        if not settings.RABBITMQ_URL and using == alias("messaging"):
            for worker in workers().values():
                dead_letters = QueuedMessage.objects.using(using).filter(
                    queue=dead_queue(worker.queue)
                )
                yield from check_dead_letters(worker, dead_letters.count())
    finally:
        connection.close()


def _postgres_time(using: str) -> float:
    with connections[using].cursor() as cursor:
        cursor.execute("SELECT extract(epoch FROM clock_timestamp())")
        (seconds,) = cursor.fetchone()
    return float(seconds)


def _check_outbox(component: str, using: str) -> Finding:
    pending_events = OutboxEvent.objects.using(using).pending()
    oldest_time: datetime | None = pending_events.values_list("created_at", flat=True).first()
    if oldest_time is None:
        return Finding(component, "outbox empty")
    age = (timezone.now() - oldest_time).total_seconds()
    text = f"{pending_events.count()} events in the outbox, the oldest {age:.0f} s old"
    return Finding(component, text, "start run_outbox_relay" if age > MAX_OUTBOX_SECONDS else "")


def _check_refused_messages(component: str, using: str) -> Iterator[Finding]:
    for name, worker in workers().items():
        if count := RefusedMessage.objects.using(using).filter(queue=worker.queue).count():
            text = f"{count} messages wait until the full queue {worker.queue} has room"
            yield Finding(component, text, f"start more run_{name.partition('.')[0]}_worker")


def _check_recount(component: str) -> Iterator[Finding]:
    if recount := Recount.objects.first():
        number = 2 if recount.is_second_pass else 1
        text = f"pass {number} of 2 of the recount of users' tweets is unfinished"
        if (timezone.now() - recount.due_at).total_seconds() > MAX_OUTBOX_SECONDS:
            yield Finding(component, text, "start run_outbox_relay", is_warning=True)
        else:
            yield Finding(component, text)

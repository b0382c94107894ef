"""Checks each database's version, TLS, migrations, clock and waiting work."""

from collections.abc import Iterator

from django.db import connections
from django.db.utils import NotSupportedError

from common.database.version_check import (
    WrongVersion,
    accept_unmigrated,
    list_applied_migrations,
    list_known_migrations,
)
from upkeep import lost_data
from upkeep.doctor.database_role import check_role
from upkeep.doctor.findings import Finding, compare_clock
from upkeep.doctor.hosts import check_postgresql
from upkeep.doctor.waiting_work import check_waiting_work
from upkeep.program import PROGRAM

UNVERIFIED_SSL_MODES = {"allow", "prefer", "require", "verify-ca"}  # these skip the hostname check


def check_database(using: str) -> Iterator[Finding]:
    component, connection = f"{using} database", connections[using]
    try:
        try:
            with accept_unmigrated():
                connection.ensure_connection()
        except WrongVersion as error:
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
        if using == "default" and lost_data.is_lost():
            yield Finding(component, lost_data.PROBLEM, lost_data.format_remedy())
            return
        if plan := sorted(list_known_migrations() - list_applied_migrations(connection)):
            names = ", ".join(plan[:3])
            text = f"{len(plan)} unapplied migrations: {names}" + (" …" if len(plan) > 3 else "")
            yield Finding(component, text, f"{PROGRAM} migrate_databases")
            return
        yield Finding(component, "migrated")
        if connection.vendor == "postgresql":
            yield compare_clock(component, lambda: _postgres_time(using))
            yield from check_postgresql(component, using)
            yield from check_role(component, using)
        yield from check_waiting_work(using)
    finally:
        connection.close()


def _postgres_time(using: str) -> float:
    with connections[using].cursor() as cursor:
        cursor.execute("SELECT extract(epoch FROM clock_timestamp())")
        (seconds,) = cursor.fetchone()
    return float(seconds)

"""Empties the tables between tests, some fifty times as fast as Django's command.

Django truncates the tables, for which PostgreSQL makes a new file for each table and index. Then it
makes content types and permissions again, which this command keeps.
"""

from typing import Any

from django.contrib.auth.models import Permission
from django.contrib.contenttypes.models import ContentType
from django.core.management.commands import flush
from django.db import connections

from messaging.models import SiteId
from moderation import append_only
from moderation.models import LogEntry

# The storage and the index outlive a flush, and keep their site id.
_PRESERVED_TABLES = {model._meta.db_table for model in (ContentType, Permission, SiteId)}


class Command(flush.Command):
    help = "Deletes all rows but content types, permissions and the site id."

    def handle(self, **options: Any) -> None:
        connection = connections[options["database"]]
        tables = set(connection.introspection.django_table_names()) - _PRESERVED_TABLES
        if append_only.TABLE in tables:
            tables.remove(append_only.TABLE)
            _empty_log(connection.alias)
        deletes = [f"DELETE FROM {connection.ops.quote_name(table)}" for table in sorted(tables)]
        if connection.vendor == "postgresql":  # PostgreSQL accepts all statements in one query
            deletes = ["; ".join(deletes)]
        connection.ops.execute_sql_flush(deletes)


def _empty_log(using: str) -> None:
    entries = LogEntry.objects.using(using)
    if entries.exists():
        append_only.unprotect(connections[using])
        entries.delete()
        append_only.protect(connections[using])

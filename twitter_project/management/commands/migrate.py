import time
from contextlib import suppress
from typing import Any

from django.core.management.base import CommandError
from django.core.management.commands import migrate
from django.db import DatabaseError, OperationalError

from upkeep.pairing import assign_site_id

_PAUSE_SECONDS = 2.0  # lets the requests that waited behind the migration finish
_MAX_ATTEMPTS = 300
_LOCK_NOT_AVAILABLE, _DEADLOCK = "55P03", "40P01"  # PostgreSQL's codes
_BUSY_MESSAGE = "another transaction holds a lock that the migration needs"


class Command(migrate.Command):
    """Retries a migration that did not get a table's lock (`common/postgresql/schema.py`)."""

    def handle(self, *args: Any, **options: Any) -> None:
        for _ in range(_MAX_ATTEMPTS):
            try:
                super().handle(*args, **options)
            except OperationalError as error:
                if getattr(error.__cause__, "pgcode", "") not in (_LOCK_NOT_AVAILABLE, _DEADLOCK):
                    raise
            else:
                if not (options["check_unapplied"] or options["plan"]):
                    _assign_site_id()
                return
            self.stderr.write(f"{_BUSY_MESSAGE}: trying again in {_PAUSE_SECONDS:g} s")
            time.sleep(_PAUSE_SECONDS)
        raise CommandError(
            f"{_BUSY_MESSAGE}: find it in pg_stat_activity and end it, then migrate again"
        )


def _assign_site_id() -> None:
    """Assigns the site id, but only once all databases are migrated, so they get the same id."""
    with suppress(DatabaseError):
        assign_site_id()

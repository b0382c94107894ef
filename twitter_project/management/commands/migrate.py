from contextlib import suppress
from typing import Any

from django.core.management.commands import migrate
from django.db import DatabaseError

from common.database.version_check import accept_unmigrated
from upkeep.pairing import assign_site_id
from upkeep.running_site import refuse_upgrade_while_running


class Command(migrate.Command):
    """Refuses to run beside the site, and gives a new site its id."""

    def handle(self, *args: Any, **options: Any) -> None:
        is_dry_run = options["check_unapplied"] or options["plan"]
        with accept_unmigrated():
            if not is_dry_run:
                refuse_upgrade_while_running(options["database"])
            super().handle(*args, **options)
            if not is_dry_run:
                _assign_site_id()


def _assign_site_id() -> None:
    """Assigns the site id, but only once all databases are migrated, so they get the same id."""
    with suppress(DatabaseError):
        assign_site_id()

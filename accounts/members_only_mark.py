"""The stored mark of a site that has been for members only. See `common.site.members_only`."""

from django.conf import settings
from django.core.management.base import CommandError
from django.db import connections

from accounts.models import SiteProfile
from common.database.transactions import alias


def store_or_check() -> None:
    """Stores the mark if `MEMBERS_ONLY` is on. Otherwise raises `CommandError` if it is stored."""
    if is_stored() == settings.MEMBERS_ONLY:
        return
    if not settings.MEMBERS_ONLY:
        raise CommandError(
            "this site is for members only, but MEMBERS_ONLY is not on: set MEMBERS_ONLY=on, or "
            f"run {settings.PROGRAM} open_site to publish what the members have written"
        )
    if not _has_table():
        raise CommandError(
            f"MEMBERS_ONLY needs a migrated database: run {settings.PROGRAM} migrate_databases"
        )
    SiteProfile.objects.update_or_create(id=SiteProfile.ID, defaults={"was_members_only": True})


def is_stored() -> bool:
    return _has_table() and SiteProfile.objects.filter(was_members_only=True).exists()


def clear() -> None:
    SiteProfile.objects.update(was_members_only=False)


def _has_table() -> bool:
    """Returns whether the table exists. A server may start before the migrations have run."""
    return SiteProfile._meta.db_table in connections[alias("accounts")].introspection.table_names()

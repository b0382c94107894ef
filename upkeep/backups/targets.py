"""Examines the installation before a restore, without changing any data."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from django.conf import settings
from django.core.management.base import CommandError

from common.database.version_check import list_known_migrations
from common.errors import OUTAGES, Unavailable, one_line
from media import files
from messaging.pairing import storage
from search.index import index
from search.indexing import pairing as index_pairing
from upkeep.backups import emptying, media_loading
from upkeep.backups.databases import Database, Snapshot, Unreadable, count_accounts, read_identity
from upkeep.backups.manifest import Identity, Manifest, database_file_name
from upkeep.backups.reporting import describe_count
from upkeep.backups.sqlite import Sqlite
from upkeep.variable_sources import format_cause

# Each of our databases has one of these tables, unless it has only the tables that Django creates
# first.
_OUR_TABLES = {
    *("messaging_outboxevent", "accounts_spentrefresh", "archives_problem", "media_media")
}
_FRAMEWORK_TABLE_PREFIXES = ("django_", "auth_", "sqlite_")
# A database without rows in these tables has nothing that a restore could destroy.
_CONTENT_TABLES = (
    "tweets_tweet",
    "media_media",
    "notifications_notification",
    "moderation_logentry",
    "federation_key",
)


@dataclass
class ExistingData:
    data: list[str] = field(default_factory=list)  # a phrase for each backend that has data
    refusal: str = ""  # the error about a backend that even `--replace` must not touch
    has_rows: bool = False
    is_same_site: bool = False
    identity: Identity | None = None  # None if the accounts service's database is damaged


def check(
    databases: Mapping[str, Database], backup: Path, manifest: Manifest, *, allow_proxy: bool
) -> None:
    """Raises `CommandError` if the backup does not fit, the site runs, or a server is down."""
    applied_migrations = {
        name
        for backup_database in manifest.databases.values()
        for name in backup_database.migrations
    }
    if unknown_migrations := applied_migrations - list_known_migrations():
        raise CommandError(
            f"the backup is of a newer version, which added {min(unknown_migrations)}: "
            "upgrade this installation first"
        )
    _check_layout(databases, manifest)
    for alias, database in databases.items():
        source = find_source(alias, manifest)
        backup_database = manifest.databases[source]
        file = backup / database_file_name(source, backup_database.vendor)
        database.check_restore(backup_database.vendor, file, allow_proxy=allow_proxy)
        if backup_database.vendor == "postgresql":
            with database.snapshot() as snapshot:
                if snapshot.schema != backup_database.schema:
                    raise CommandError(
                        f"the backup's tables are in the schema {backup_database.schema}, but "
                        f"{database.display_name} uses {snapshot.schema}: change its search_path"
                    )
    embedded_database = Sqlite("default", settings.DATA_DIR / "db.sqlite3")
    if embedded_database.is_open():  # the site that moves to PostgreSQL is still running
        raise CommandError(
            f"another process uses {embedded_database.display_name}: stop the site first"
        )
    try:
        emptying.check_servers()
    except (Unavailable, *OUTAGES) as error:
        raise _outage_error(error) from None


def find_source(alias: str, manifest: Manifest) -> str:
    """Returns the alias of the backup's database that holds this database's tables."""
    return alias if len(manifest.databases) > 1 else "default"


def _check_layout(databases: Mapping[str, Database], manifest: Manifest) -> None:
    """Raises unless the backup's databases correspond to the configured databases.

    As an exception, one SQLite database can be split among several PostgreSQL databases.
    """
    is_converted = all(database.vendor not in manifest.vendors for database in databases.values())
    if manifest.vendors == {"sqlite"} and len(manifest.databases) == 1 and is_converted:
        return
    configured_aliases = settings.SERVICE_DATABASES
    if databases.keys() == manifest.databases.keys() and all(
        configured_aliases.get(service, alias) == alias
        for service, alias in manifest.services.items()
    ):
        return
    groups = [
        " and ".join(
            f"{service.upper()}_DATABASE_URL"
            for service, service_alias in manifest.services.items()
            if service_alias == alias
            and manifest.services.get(settings.SERVICE_HOSTS.get(service, "")) != alias
        )
        for alias in manifest.databases.keys() - {"default"}
    ]
    raise CommandError(
        "the backup's databases differ from the configured ones: set "
        + (f"a database each for {', '.join(sorted(groups))}, and " if groups else "")
        + "DATABASE_URL for all other services"
    )


def find_existing(databases: Mapping[str, Database], manifest: Manifest) -> ExistingData:
    existing = ExistingData()
    for database in databases.values():
        try:
            with database.snapshot() as snapshot:
                _examine(database, snapshot, manifest, existing)
        except Unreadable as error:
            existing.data.append(str(error))
    try:
        _examine_paired(manifest, existing)
    except Unavailable as error:
        raise _outage_error(error) from None
    return existing


def _examine(
    database: Database, snapshot: Snapshot, manifest: Manifest, existing: ExistingData
) -> None:
    app_tables = [
        name for name in snapshot.tables if not name.startswith(_FRAMEWORK_TABLE_PREFIXES)
    ]
    if app_tables and not _OUR_TABLES & snapshot.tables:
        existing.refusal = (
            f"{database.display_name} belongs to another application, which has the table "
            f"{min(app_tables)}: name an empty database"
        )
    elif accounts := count_accounts(snapshot):
        existing.has_rows = True
        existing.data.append(f"{database.display_name} has {describe_count(accounts, 'account')}")
    elif any(
        snapshot.query(f"SELECT 1 FROM {table} LIMIT 1")  # noqa: S608 no user input
        for table in snapshot.tables.intersection(_CONTENT_TABLES)
    ):
        existing.has_rows = True
        existing.data.append(f"{database.display_name} is not empty")
    if database.alias == settings.SERVICE_DATABASES["accounts"]:
        existing.identity = read_identity(snapshot)
        existing.is_same_site = existing.identity.is_same(manifest.identity)


def _examine_paired(manifest: Manifest, existing: ExistingData) -> None:
    own_ids = (None, manifest.identity.site_id, existing.identity and existing.identity.site_id)
    if settings.S3_BUCKET or manifest.bucket:  # with a bucket, the restore does not delete files
        if storage.read_id() not in own_ids and any(files.iter_keys(files.FOLDER)):
            existing.refusal = (
                f"{storage.describe()} holds another site's files: check S3_BUCKET and MEDIA_DIR"
            )
    elif media_loading.has_files():
        existing.data.append(f"{settings.MEDIA_ROOT} has media files")
    if settings.ELASTICSEARCH_URL and index().read_site_id() not in own_ids:
        existing.data.append(f"{index_pairing.describe()} belongs to another site")


def _outage_error(error: Exception) -> CommandError:
    return CommandError(
        f"a server of the site does not answer ({one_line(error)}): start it, or correct its URL"
        f"{format_cause(error)}; nothing was changed"
    )

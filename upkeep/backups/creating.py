"""Makes a backup while the site runs."""

import json
import os
import shlex
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path

from django.conf import settings
from django.core.management.base import CommandError
from django.utils import timezone

from messaging.pairing import storage
from messaging.pairing.rules import Mismatch
from upkeep import lost_data
from upkeep.backups import folder as folders
from upkeep.backups import manifest as manifests
from upkeep.backups import replaced_sites
from upkeep.backups.configured import list_databases
from upkeep.backups.copying import sync_folder
from upkeep.backups.databases import (
    Database,
    Snapshot,
    count_accounts,
    list_migrations,
    read_identity,
)
from upkeep.backups.manifest import Manifest
from upkeep.backups.media_files import MediaCopy, SnapshotOutdated, require_files
from upkeep.backups.reporting import Report, describe_count
from upkeep.backups.writing import Writer
from upkeep.program import PROGRAM

_MAX_ATTEMPTS = 10
_WRONG_SETTINGS_REMEDY = "run this command in the site's folder, with the site's .env or variables"


@dataclass(frozen=True, kw_only=True)
class NewBackup:
    path: Path
    manifest: Manifest
    new_bytes: int  # the bytes that are not hard-linked to another backup


@dataclass(frozen=True, kw_only=True)
class History:
    """The backups that a folder has already."""

    newest: Path | None  # this site's newest backup
    replaced_site_backups: list[Path]


class ForeignFolder(CommandError):
    def __init__(self, problem: str, remedy: str) -> None:
        super().__init__(f"{problem}: {remedy}")
        self.problem, self.remedy = problem, remedy


def check_site(folder: Path, *, allow_proxy: bool) -> None:
    """Raises `CommandError` if the settings look wrong."""
    lost_data.refuse_if_lost()
    databases = list_databases()
    for database in databases.values():
        database.check_backup(allow_proxy=allow_proxy)
        with database.snapshot() as snapshot:
            if not list_migrations(snapshot):
                raise CommandError(
                    f"{database.display_name} is missing or empty: {_WRONG_SETTINGS_REMEDY}"
                )
    _check_pairing(databases)
    if folder.resolve().is_relative_to(Path(settings.MEDIA_ROOT).resolve()):
        raise CommandError(f"{folder} is inside the media folder: choose another folder")
    if folders.is_backup(folder):
        raise CommandError(f"{folder} is itself a backup: name the folder that holds it")


def _check_pairing(databases: Mapping[str, Database]) -> None:
    """Raises unless the databases and the media folder belong to one site.

    A bucket is not checked, because the backup must work while the bucket is down.
    """
    ids = set()
    for database in databases.values():
        with database.snapshot() as snapshot:
            ids.add(read_identity(snapshot).site_id)
    if len(ids - {None}) > 1:
        raise CommandError("the databases belong to different sites: check each …_DATABASE_URL")
    if settings.S3_BUCKET:
        return
    try:
        storage_id = storage.read_id()
        # A database without a site id may not be migrated yet, so `check` is skipped for it: it
        # needs the current tables.
        is_own = storage_id in ids or (storage_id is None and (None in ids or not storage.check()))
    except Mismatch:
        is_own = False
    database = databases[settings.SERVICE_DATABASES["media"]]
    if not is_own:
        raise CommandError(
            f"{storage.describe()} belongs to another site than {database.display_name}: "
            f"{_WRONG_SETTINGS_REMEDY}, and only if they are right, run `{PROGRAM} adopt storage`"
        )
    with database.snapshot() as snapshot:
        require_files(snapshot)


def read_history(folder: Path) -> History:
    """Returns this site's newest backup in the folder, and the backups of replaced sites.

    Raises `ForeignFolder` if the folder's other backups belong to another site.
    """
    all_manifests = folders.read_manifests(folder)
    if not all_manifests:
        return History(newest=None, replaced_site_backups=[])
    accounts = list_databases()[settings.SERVICE_DATABASES["accounts"]]
    with accounts.snapshot() as snapshot:
        identity, count = read_identity(snapshot), count_accounts(snapshot)
    replaced_backups = replaced_sites.select_backups(all_manifests, identity)
    other_manifests = {
        backup: manifest
        for backup, manifest in all_manifests.items()
        if backup not in replaced_backups
    }
    if not other_manifests:
        return History(newest=None, replaced_site_backups=replaced_backups)
    site_backups = [
        backup
        for backup, manifest in other_manifests.items()
        if manifest.identity.is_same(identity)
    ]
    previous_backup = max(site_backups or other_manifests)
    newest_manifest = other_manifests[previous_backup]
    # A move to PostgreSQL may leave a copy of the SQLite database, which has the same id.
    is_left_over = accounts.vendor not in newest_manifest.vendors and accounts.vendor == "sqlite"
    if not site_backups or is_left_over or (newest_manifest.accounts and not count):
        restore = f"`{PROGRAM} restore {shlex.quote(str(folder))} --replace`"
        remedy = f"to replace this site with the one in the backups, stop it and run {restore}; "
        remedy += "to keep this site, move those backups to another folder; " if count else ""
        remedy += "otherwise "
        raise ForeignFolder(
            f"{folder} holds backups of another site ({newest_manifest.site_name}, "
            f"{describe_count(newest_manifest.accounts, 'account')}) "
            f"than that in {accounts.display_name} "
            f"({describe_count(count, 'account')})",
            remedy + _WRONG_SETTINGS_REMEDY,
        )
    return History(newest=previous_backup, replaced_site_backups=replaced_backups)


def create(folder: Path, env: Path | None, earlier_media: Path | None, report: Report) -> NewBackup:
    """Creates a backup. The caller holds the folder's lock.

    `earlier_media` is a media folder whose files the backup may hard-link.
    """
    folders.delete_unfinished(folder)
    try:
        with private_umask():
            writer = Writer(folder / folders.UNFINISHED_NAME)
            _write_secrets(writer, env)
            manifest = _write_data(writer, earlier_media, report)
            writer.finish(manifest)
        path = writer.folder.rename(folders.next_backup_path(folder))
        sync_folder(folder)
    finally:
        folders.delete_unfinished(folder)  # frees the disk space after a failure
    return NewBackup(path=path, manifest=manifest, new_bytes=writer.bytes - writer.linked_bytes)


@contextmanager
def private_umask() -> Iterator[None]:
    previous_umask = os.umask(0o077)
    try:
        yield
    finally:
        os.umask(previous_umask)


def read_keys() -> dict[str, str]:
    """Returns the keys in use, whatever their source, in the format of `keys.json`."""
    return {
        "secret_key": settings.SECRET_KEY,
        "signing_key": settings.SIMPLE_JWT["SIGNING_KEY"],
        "verifying_key": settings.SIMPLE_JWT["VERIFYING_KEY"],
    }


def _write_secrets(writer: Writer, env: Path | None) -> None:
    writer.write(manifests.KEYS, BytesIO(json.dumps(read_keys()).encode()))
    if env is not None:
        with env.open("rb") as source:
            writer.write(manifests.ENV, source)


def _write_data(writer: Writer, earlier_media: Path | None, report: Report) -> Manifest:
    databases = list_databases()
    media = None if settings.S3_BUCKET else MediaCopy(writer, earlier_media, report)
    if media:
        with report.step(f"Copying the media files in {settings.MEDIA_ROOT}") as report_progress:
            media.copy_all(report_progress)
    media_alias = settings.SERVICE_DATABASES["media"]
    for _ in range(_MAX_ATTEMPTS):
        with ExitStack() as stack:
            now = timezone.now()
            snapshots = {
                alias: stack.enter_context(database.snapshot())
                for alias, database in databases.items()
            }
            try:
                lost_count = (
                    media.complete(snapshots[media_alias], databases[media_alias]) if media else 0
                )
            except SnapshotOutdated:
                continue
            for alias, database in databases.items():
                with report.step(f"Copying {database.display_name}") as report_progress:
                    name = manifests.database_file_name(alias, database.vendor)
                    snapshots[alias].dump(writer, name, report_progress)
            accounts = snapshots[settings.SERVICE_DATABASES["accounts"]]
            return Manifest(
                created_at=now.isoformat(timespec="seconds"),
                identity=read_identity(accounts),
                site_name=settings.SITE_NAME,
                accounts=count_accounts(accounts),
                is_production=settings.IS_PRODUCTION,
                has_rabbitmq=bool(settings.RABBITMQ_URL),
                bucket=settings.S3_BUCKET,
                databases=_describe(databases, snapshots),
                services=settings.SERVICE_DATABASES,
                files=writer.files,
                bytes=writer.bytes,
                lost_files=lost_count,
            )
    raise CommandError("the site deletes new files faster than they can be copied: try again")


def _describe(
    databases: Mapping[str, Database], snapshots: Mapping[str, Snapshot]
) -> dict[str, manifests.Database]:
    return {
        alias: manifests.Database(
            vendor=database.vendor,
            schema=snapshots[alias].schema,
            migrations=list_migrations(snapshots[alias]),
        )
        for alias, database in databases.items()
    }

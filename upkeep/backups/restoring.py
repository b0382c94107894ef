"""Restores a verified backup, in four stages.

1. Checks that change nothing (`targets.py`).
2. The new data is loaded beside the old. A failure or a kill leaves the site as it was.
3. The new data takes the place of the old.
4. The derived data is made again (`recovering.py`).

A marker file exists from stage 3 to the end. It keeps the site from starting, and lets the next
restore continue without `--replace`.
"""

import json
import secrets
import shutil
from collections.abc import Mapping
from contextlib import AbstractContextManager, ExitStack
from dataclasses import asdict, dataclass
from datetime import UTC, datetime
from pathlib import Path

from django.conf import settings
from django.core.management.base import CommandError
from django.db import connections

from upkeep import data_lock
from upkeep.backups import creating, media_loading, recovering, replaced_sites, targets
from upkeep.backups.configured import list_databases
from upkeep.backups.copying import replace_text
from upkeep.backups.databases import Commit, Database, Unreadable, read_identity
from upkeep.backups.manifest import KEYS, Manifest, database_file_name
from upkeep.backups.reporting import ProgressCallback, Report, describe_count, explain_errors
from upkeep.backups.sqlite import Sqlite
from upkeep.program import IS_COMPOSE, PROGRAM, mention

_UNFINISHED_MESSAGE = "the restore is unfinished: remove the cause, and run it again"


@dataclass(frozen=True, kw_only=True)
class Request:
    backup: Path
    manifest: Manifest
    replace: bool
    no_undo: bool
    keep_sessions: bool
    allow_proxy: bool
    allow_missing_files: bool
    env: Path  # the installation's `.env`
    new_env: str | None  # the text of that file, if the restore creates it


@dataclass(frozen=True, kw_only=True)
class _Marker:
    places: list[str]  # the locations of the databases and of the media folder
    old_name: str  # replaced files move into a subfolder with this name in their own folder
    saved: str  # the path of the backup of the replaced data; empty if none was made
    keeps_old: bool  # keep the replaced files, because they were not backed up


def restore(request: Request, report: Report) -> None:
    databases = list_databases()
    with data_lock.lock_exclusive():
        targets.check(databases, request.backup, request.manifest, allow_proxy=request.allow_proxy)
        existing = targets.find_existing(databases, request.manifest)
        marker = _find_marker(databases) or _prepare(request, databases, existing, report)
        with ExitStack() as stack:
            stack.callback(_delete_unneeded_undo_backup, marker)
            commits = _load(request, databases, stack, report)
            if request.new_env is not None:
                request.env.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                replace_text(request.env, request.new_env)
                report.info(f"Wrote {request.env} from the backup.")
            has_keys = _restore_keys(request, is_same_site=existing.is_same_site)
            if request.replace and existing.identity and not existing.is_same_site:
                replaced_sites.record(existing.identity)
            replace_text(data_lock.find_marker(), json.dumps(asdict(marker)))
            with explain_errors(_UNFINISHED_MESSAGE):
                _commit(commits, marker)
        with explain_errors(_UNFINISHED_MESSAGE):
            _finish(request, marker, report, has_keys=has_keys)


def _find_marker(databases: Mapping[str, Database]) -> _Marker | None:
    """Returns the marker of an interrupted restore into the same databases, if any."""
    try:
        marker = _Marker(**json.loads(data_lock.find_marker().read_text()))
    except FileNotFoundError, ValueError, TypeError:
        return None
    return marker if marker.places == _list_locations(databases) else None


def _list_locations(databases: Mapping[str, Database]) -> list[str]:
    return [
        *(database.display_name for database in databases.values()),
        str(settings.MEDIA_ROOT.resolve()),
    ]


def _prepare(
    request: Request,
    databases: Mapping[str, Database],
    existing: targets.ExistingData,
    report: Report,
) -> _Marker:
    if existing.refusal:
        raise CommandError(existing.refusal)
    if existing.data and not request.replace:
        raise CommandError(f"{' and '.join(existing.data)}: pass --replace to replace this data")
    if (count := request.manifest.lost_files) and not request.allow_missing_files:
        raise CommandError(
            f"the backup lacks {describe_count(count, 'media file')}, so nothing was changed: "
            "choose another with --list and --backup, or pass --allow-missing-files. The restore "
            "then keeps those that the site still has, and tweets and profiles lose the others"
        )
    undo_backup = _save_old_data(request, report) if existing.has_rows else ""
    return _Marker(
        places=_list_locations(databases),
        old_name=f"replaced-{datetime.now(UTC):%Y-%m-%dT%H%M%SZ}",
        saved=undo_backup,
        keeps_old=bool(existing.data) and not undo_backup,
    )


def _save_old_data(request: Request, report: Report) -> str:
    """Backs up the existing data, so that the restore can be undone. Returns the path, or "".

    The backup hard-links the media files, so it needs little space. It may fail, since damaged data
    is a common reason for a restore. On SQLite the restore then continues, because the old files
    are kept.
    """
    folder = Path(settings.DATA_DIR, "replaced")
    folder.mkdir(mode=0o700, exist_ok=True)
    env = request.env if request.new_env is None and request.env.is_file() else None
    with report.step("Backing up the existing data"):
        quiet_report = Report(report.stdout, report.stderr, verbosity=0)
        try:
            return str(creating.create(folder, env, settings.MEDIA_ROOT, quiet_report).path)
        except (Unreadable, CommandError) as error:
            has_tables = any(
                database.vendor == "postgresql" for database in list_databases().values()
            )
            if has_tables and not request.no_undo:
                raise CommandError(
                    f"the existing data can't be backed up ({error}), so nothing was changed: "
                    "remove the cause, or pass --no-undo to drop the existing tables for good"
                ) from None
            report.warn(f"The existing data can't be backed up: {error}")
            return ""


def _delete_unneeded_undo_backup(marker: _Marker) -> None:
    """Deletes the backup of the old data if that data is still in place."""
    if marker.saved and not data_lock.find_marker().exists():
        shutil.rmtree(marker.saved)


def _load(
    request: Request, databases: Mapping[str, Database], stack: ExitStack, report: Report
) -> list[Commit]:
    """Stages the media files and the databases. Returns the functions that commit them.

    The files are loaded first, because a loaded database may hold a transaction open.
    """
    manifest, commits = request.manifest, []
    if not manifest.bucket:
        with report.step("Copying the media files") as report_progress:
            loading = media_loading.load(
                request.backup, report_progress, lacks_files=manifest.lost_files > 0
            )
            commits.append(stack.enter_context(loading))
    # Federation's database is loaded last and so commits first. It is then paused before any other
    # data changes.
    federation_alias = settings.SERVICE_DATABASES["federation"]
    for database in sorted(databases.values(), key=lambda other: other.alias == federation_alias):
        with report.step(f"Loading {database.display_name}") as report_progress:
            commits.append(stack.enter_context(_load_database(request, database, report_progress)))
    return commits[::-1]  # databases first, as PostgreSQL's commit is the likeliest to fail


def _load_database(
    request: Request, database: Database, report_progress: ProgressCallback
) -> AbstractContextManager[Commit]:
    backup_databases = request.manifest.databases
    alias = targets.find_source(database.alias, request.manifest)
    file = request.backup / database_file_name(alias, backup_databases[alias].vendor)
    if backup_databases[alias].vendor == database.vendor:
        return database.load(file, report_progress)
    from upkeep.backups import converting  # imported late: it needs psycopg2

    with_outbox = len(backup_databases) > 1 or database.alias == "default"
    migrations = backup_databases[alias].migrations
    return converting.load(
        database.alias, file, migrations, report_progress, with_outbox=with_outbox
    )


def _restore_keys(request: Request, *, is_same_site: bool) -> bool:
    """Restores `keys.json` if appropriate. Returns whether the site will have the backup's keys.

    Keys that the operator has configured are kept. The current keys are also kept if the backup is
    of the same site, because they may have replaced leaked keys.
    """
    text = (request.backup / KEYS).read_text()
    backup_keys, keys_file = json.loads(text), Path(settings.DATA_DIR, "keys.json")
    if settings.IS_PRODUCTION or is_same_site or not backup_keys["signing_key"]:
        return bool(backup_keys == creating.read_keys())
    replace_text(keys_file, text)
    return True


def _commit(commits: list[Commit], marker: _Marker) -> None:
    attempt = secrets.token_hex(4)  # a second attempt must not overwrite the files of the first

    def find_old_folder(parent: Path) -> Path:
        (parent / marker.old_name).mkdir(mode=0o700, exist_ok=True)
        (parent / marker.old_name / attempt).mkdir(exist_ok=True)
        return parent / marker.old_name / attempt

    connections.close_all()
    for commit in commits:
        commit(find_old_folder)


def _finish(request: Request, marker: _Marker, report: Report, *, has_keys: bool) -> None:
    manifest = request.manifest
    if request.keep_sessions and not has_keys:
        report.warn("The sessions end despite --keep-sessions, because the site's keys differ.")
    try:
        recovering.recover(manifest, report, keep_sessions=request.keep_sessions and has_keys)
    finally:
        connections.close_all()
    _retire_sqlite(marker, manifest, report)
    for folder in _list_old_folders(marker):
        if marker.keeps_old:
            report.info(f"The replaced files are in {folder}. Delete it when you need it no more.")
        else:
            shutil.rmtree(folder)
    data_lock.find_marker().unlink()
    if marker.saved:
        flag = " --allow-missing-files" if _lacks_files(Path(marker.saved)) else ""
        # The folder is in a volume, which has no path on the host.
        deletion = f"docker compose exec site rm -r {marker.saved}" if IS_COMPOSE else ""
        report.info(
            f"To undo this restore, run: {PROGRAM} restore {marker.saved} --replace{flag}\n"
            f"Delete that folder{mention(deletion)} when you need it no more."
        )


def _lacks_files(backup: Path) -> bool:
    """Returns whether the backup lacks media files. The operator may have deleted it meanwhile."""
    return backup.is_dir() and Manifest.read(backup).lost_files > 0


def _retire_sqlite(marker: _Marker, manifest: Manifest, report: Report) -> None:
    """Renames the site's SQLite database after a move to PostgreSQL.

    That database has the site's id. If it stayed, a command that runs without DATABASE_URL would
    use it, and would delete all newer media files as orphans.
    """
    file = Path(settings.DATA_DIR, "db.sqlite3")
    old_database = Sqlite("default", file)
    if old_database.display_name in marker.places or not file.exists():
        return
    try:
        with old_database.snapshot() as snapshot:
            is_same_site = read_identity(snapshot).is_same(manifest.identity)
    except Unreadable:
        return
    if is_same_site:
        folder = file.with_name(f"sqlite-{marker.old_name}")
        folder.mkdir(mode=0o700, exist_ok=True)
        old_database.move_away(lambda _: folder)
        report.info(f"The SQLite database is no longer used, and has moved to {folder}.")


def _list_old_folders(marker: _Marker) -> list[Path]:
    files = [
        database["NAME"]
        for database in settings.DATABASES.values()
        if "sqlite" in str(database["ENGINE"])
    ]
    parents = {settings.MEDIA_ROOT.resolve(), *(Path(str(file)).resolve().parent for file in files)}
    return sorted(folder for parent in parents if (folder := parent / marker.old_name).exists())

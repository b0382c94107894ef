import argparse
from contextlib import suppress
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from common.errors import OUTAGES
from twitter_project import env_file, restored_settings
from upkeep.backups import folder as folders
from upkeep.backups.manifest import ENV, Damaged, Manifest, verify
from upkeep.backups.reporting import Report, describe_count, describe_size, explain_errors

_UNCHANGED_MESSAGE = "nothing was changed"


class Command(BaseCommand):
    help = (
        "Restores the newest backup in FOLDER, after it has verified it. Stop the site first. "
        "The installation needs no .env and no migration. A backup of SQLite also restores into "
        "PostgreSQL. If the command is interrupted, run it again."
    )
    requires_system_checks = ()  # there are no settings yet

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument(
            "folder", type=Path, metavar="FOLDER", help="the folder that `backup` was given"
        )
        parser.add_argument("--backup", metavar="NAME", help="take this backup, not the newest")
        parser.add_argument("--replace", action="store_true", help="replace existing data")
        parser.add_argument(
            "--keep-sessions",
            action="store_true",
            help="do not sign everybody out; for a backup that was made after the site stopped",
        )
        parser.add_argument(
            "--allow-proxy",
            action="store_true",
            help="accept a proxy before PostgreSQL; safe only if it pools by session or not at all",
        )
        parser.add_argument(
            "--no-undo",
            action="store_true",
            help="with --replace, drop the existing tables even if they can't be backed up first",
        )
        parser.add_argument(
            "--allow-missing-files",
            action="store_true",
            help="accept a backup that lacks media files; those that the site still has are kept",
        )
        read_only_modes = parser.add_mutually_exclusive_group()
        read_only_modes.add_argument("--list", action="store_true", help="only list the backups")
        read_only_modes.add_argument("--check", action="store_true", help="only verify the backup")

    def handle(self, *args: Any, **options: Any) -> None:
        report, folder = Report(self.stdout, self.stderr, options["verbosity"]), options["folder"]
        with explain_errors(_UNCHANGED_MESSAGE):
            if options["list"]:
                self._list(folder)
                return
            with folders.lock_for_reading(folder):
                backup, manifest = _choose_and_verify(folder, options["backup"], report)
                if options["check"]:
                    report.info(f"All {manifest.files:,} files match their checksums.")
                else:
                    _restore(backup, manifest, options, report)

    def _list(self, folder: Path) -> None:
        backups = [folder] if folders.is_backup(folder) else folders.list_backups(folder)
        if not backups:
            raise CommandError(f"{folder} holds no backup: name the folder that `backup` was given")
        for backup in backups:
            try:
                self.stdout.write(f"{backup.name}  {_describe(Manifest.read(backup))}")
            except CommandError as error:
                self.stdout.write(f"{backup.name}  {error}")


def _choose_and_verify(folder: Path, name: str | None, report: Report) -> tuple[Path, Manifest]:
    """Returns the verified backup and its manifest.

    It never falls back to an older backup, because the operator would lose more data than expected.
    """
    try:
        backup = folders.choose(folder, name)
        manifest = Manifest.read(backup)
        with report.step(
            f"Verifying {backup} ({_describe(manifest)})", manifest.bytes
        ) as report_progress:
            verify(backup, manifest, report_progress)
    except Damaged as error:
        raise CommandError(
            f"{error}; {_UNCHANGED_MESSAGE}. "
            "Copy it again, or choose another with --list and --backup"
        ) from None
    return backup, manifest


def _restore(backup: Path, manifest: Manifest, options: dict[str, Any], report: Report) -> None:
    env_choice = restored_settings.set_up(backup, manifest)
    if env_choice.new_text is not None:
        report.info(
            f"There is no {env_choice.file}, so the backup's is used. Variables override it."
        )
    from upkeep.backups import restoring  # needs the settings

    request = restoring.Request(
        backup=backup,
        manifest=manifest,
        replace=options["replace"],
        no_undo=options["no_undo"],
        keep_sessions=options["keep_sessions"],
        allow_proxy=options["allow_proxy"],
        allow_missing_files=options["allow_missing_files"],
        env=env_file.loaded() or env_choice.file,
        new_env=env_choice.new_text,
    )
    if env_choice.new_text is not None and settings.REDIS_URL and not settings.RABBITMQ_URL:
        _prepare_redis(report)
    restoring.restore(request, report)
    if env_choice.differences:
        report.info(
            f"{env_choice.file} was kept. The backup's {backup / ENV} has other values for "
            f"{', '.join(env_choice.differences)}."
        )
    report.info(f"Restored the site as it was at {manifest.created_at}. You can start it now.")


def _prepare_redis(report: Report) -> None:
    """Turns off Redis' snapshots, as `init` does.

    Running `init` after the restore is too late, because it does not change a Redis with keys.
    """
    from twitter_project.installing import servers

    with suppress(*OUTAGES):  # the restore itself reports an outage
        if not settings.REDIS_IS_CLUSTER and (note := servers.turn_off_snapshots()):
            report.info(note)


def _describe(manifest: Manifest) -> str:
    vendors = " and ".join(sorted(manifest.vendors))
    count = manifest.lost_files
    lost_note = f", lacks {describe_count(count, 'media file')}" if count else ""
    return (
        f"{manifest.site_name}, {describe_count(manifest.accounts, 'account')}, {vendors}, "
        f"{describe_size(manifest.bytes)}{lost_note}"
    )

import argparse
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from common.command_options import count
from twitter_project import env_file
from twitter_project.folders import refuse_root
from upkeep import data_lock
from upkeep.backups import creating, receipt, replaced_sites
from upkeep.backups import folder as folders
from upkeep.backups.databases import Unreadable
from upkeep.backups.manifest import MEDIA
from upkeep.backups.reporting import Report, describe_count, describe_size, explain_errors
from upkeep.program import PROGRAM

_NO_BACKUP_MESSAGE = "no backup was made, and the earlier ones are unchanged"


class Command(BaseCommand):
    help = (
        "Copies the databases, the media files and the secrets into a new subfolder of FOLDER. "
        "The site may run meanwhile. Files that the previous backup has take no more space."
    )
    requires_system_checks = ()  # skipped, because they import all of the web modules

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument(
            "folder", type=Path, metavar="FOLDER", help="holds the backups of this site alone"
        )
        parser.add_argument(
            "--keep",
            type=count,
            metavar="N",
            help="after a success, delete all backups but the newest N (default: delete none)",
        )
        parser.add_argument(
            "--allow-proxy",
            action="store_true",
            help="accept a proxy before PostgreSQL; safe only if it pools by session or not at all",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        report, folder = Report(self.stdout, self.stderr, options["verbosity"]), options["folder"]
        refuse_root(settings.DATA_DIR)
        try:
            with explain_errors(_NO_BACKUP_MESSAGE):
                data_lock.lock_shared()
                creating.check_site(folder, allow_proxy=options["allow_proxy"])
                folder.mkdir(mode=0o700, parents=True, exist_ok=True)
                with folders.lock_for_writing(folder):
                    self._back_up(folder, options["keep"], report)
        except Unreadable as error:
            raise CommandError(f"{error}; {_NO_BACKUP_MESSAGE}") from None

    def _back_up(self, folder: Path, keep: int | None, report: Report) -> None:
        history = creating.read_history(folder)
        earlier_media = history.newest and history.newest / MEDIA
        backup = creating.create(folder, env_file.loaded(), earlier_media, report)
        manifest = backup.manifest
        report.info(
            f"Backed up {describe_count(manifest.accounts, 'account')} to {backup.path}: "
            f"{manifest.files:,} files with {describe_size(manifest.bytes)}, "
            f"of which {describe_size(backup.new_bytes)} take new space."
        )
        try:
            receipt.write(folder, manifest)
        except OSError as error:  # old backups must still be deleted, above all on a full disk
            report.info(f"The admin's first page may not know of this backup: {error}")
        if history.replaced_site_backups:
            with explain_errors("the new backup is complete, but those of the replaced site stay"):
                subfolder = replaced_sites.move_aside(history.replaced_site_backups)
            report.info(f"Moved the backups of the site that a restore replaced to {subfolder}.")
        if manifest.bucket:
            report.info(
                f"The images, videos and exports in the bucket {manifest.bucket} are NOT in this "
                "backup. Copy the bucket with its provider's tools, or with rclone."
            )
        if settings.IS_PRODUCTION and not env_file.loaded():
            report.info(
                "No .env was read, so the backup has the site's keys, but not its other variables."
            )
        if manifest.lost_files:
            raise CommandError(
                f"the site has lost {describe_count(manifest.lost_files, 'media file')}, "
                "which this backup lacks, so no older one was deleted: "
                f"check MEDIA_DIR, and run {PROGRAM} audit"
            )
        if keep:
            with explain_errors("the new backup is complete, but old ones were not deleted"):
                for old_backup in folders.prune(folder, manifest.identity, keep):
                    report.info(f"Deleted the old backup {old_backup.name}.")

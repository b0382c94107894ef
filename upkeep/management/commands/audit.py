import argparse
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.db import ProgrammingError
from rich.progress import Progress, TaskID

from common.command_options import seconds
from common.database.version_check import WrongVersion
from common.errors import OUTAGES, Unavailable, one_line
from messaging.pairing.rules import Mismatch
from upkeep import data_lock, pairing
from upkeep.auditing import runner
from upkeep.auditing.checks import Check
from upkeep.auditing.losses import MAX_PERCENT, MassDeletion
from upkeep.progress_bars import progress

EXIT_DAMAGED = 1
EXIT_UNCERTAIN = 2

_MASS_DELETION_REMEDY = (
    "Check that the database and the storage are the right ones and complete. "
    "To delete all of it, add --allow-mass-deletion"
)


class Command(BaseCommand):
    help = (
        "Compares everything derived from the databases with the databases: outbox, rows of "
        "deleted accounts, counters, hashtags, notifications, pictures and their files, "
        "timelines, search index, cached fragments, revocations and second factors. "
        "Prints a line for each difference. Users may keep writing: "
        "events in progress are waited for. Exits with 0 if there are no differences or all were "
        "repaired, with 1 if differences remain or a part belongs to another site, "
        "with 2 if events stay in progress for too long or "
        "a server is down, so that the result is uncertain."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("--repair", action="store_true", help="repair the differences")
        parser.add_argument(
            "--allow-mass-deletion",
            action="store_true",
            help=f"let the repair delete over {MAX_PERCENT}%% of the stored files or rows",
        )
        parser.add_argument(
            "--only",
            action="append",
            choices=[check.name for check in runner.list_checks()],
            metavar="PART",
            help="check this part alone; may be repeated. One of: "
            + ", ".join(check.name for check in runner.list_checks()),
        )
        parser.add_argument(
            "--wait",
            type=seconds,
            default=10.0,
            metavar="SECONDS",
            help="maximum wait for events in progress, and then for a difference to disappear (10)",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        checks = [
            check
            for check in runner.list_checks()
            if not options["only"] or check.name in options["only"]
        ]
        data_lock.refuse_unfinished_restore()
        self.damage = self.remaining = self.uncertain = 0
        try:
            pairing.require({check.paired_with for check in checks} - {""})
            with progress() as bars:
                tasks = {
                    check.name: bars.add_task(check.name, total=check.count()) for check in checks
                }
                for check in checks:
                    self._check(check, options, bars, tasks[check.name])
        except Mismatch as mismatch:
            raise CommandError(str(mismatch), returncode=EXIT_DAMAGED) from None
        except MassDeletion as deletion:
            raise CommandError(
                f"{deletion}, so it has stopped. {_MASS_DELETION_REMEDY}", returncode=EXIT_DAMAGED
            ) from None
        except WrongVersion as error:
            raise CommandError(str(error), returncode=EXIT_UNCERTAIN) from None
        except (Unavailable, *OUTAGES, ProgrammingError) as error:
            is_outage = not isinstance(error, ProgrammingError)
            cause = "a server is down" if is_outage else "the database refuses a query"
            raise CommandError(f"{cause}: {one_line(error)}", returncode=EXIT_UNCERTAIN) from None
        self._conclude(repair=options["repair"])

    def _check(self, check: Check, options: dict[str, Any], bars: Progress, task: TaskID) -> None:
        checked = 0

        def report_progress(count: int) -> None:
            nonlocal checked
            checked += count
            bars.update(task, completed=checked)

        for result in runner.run(
            check,
            seconds=options["wait"],
            repair=options["repair"],
            report_progress=report_progress,
            allow_mass_deletion=options["allow_mass_deletion"],
        ):
            for finding in sorted([*result.damage, *result.uncertain]):
                self.stdout.write(f"{check.name}: {finding}")
            self.damage += len(result.damage)
            self.remaining += len(result.remaining)
            self.uncertain += len(result.uncertain)
        bars.update(task, total=checked, completed=checked)
        self.stdout.write(f"{check.name}: {checked} {check.unit} checked")

    def _conclude(self, *, repair: bool) -> None:
        if repair and self.damage and not settings.REDIS_URL:
            self.stderr.write("if the site is running, restart it: its cache is in its own memory")
        if self.uncertain:
            self.stderr.write(
                f"{self.uncertain} more differences may be events in progress: "
                "run again when the queues are empty"
            )
        if self.remaining:
            raise CommandError(
                f"{self.remaining} of {self.damage} differences remain: run again"
                if repair
                else f"{self.damage} differences: run again with --repair",
                returncode=EXIT_DAMAGED,
            )
        if self.uncertain:
            raise CommandError(
                "the result is uncertain: events are in progress", returncode=EXIT_UNCERTAIN
            )
        self.stdout.write(
            f"{self.damage} differences repaired" if self.damage else "no differences"
        )

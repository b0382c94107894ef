import argparse
from typing import Any

from django.core.management import call_command
from django.core.management.base import BaseCommand
from django.db import connections

from upkeep.running_site import refuse_upgrade_while_running


class Command(BaseCommand):
    help = (
        "Migrates every configured database: the one that all services share, or each service's "
        "own. Stop all processes of the site first."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument(
            "--check",
            action="store_true",
            help="migrate nothing; exit with 1 if a migration is unapplied",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if not options["check"]:
            for using in connections:  # a refusal must leave all databases as they are
                refuse_upgrade_while_running(using)
        for using in connections:
            call_command(
                "migrate",
                database=using,
                check_unapplied=options["check"],
                interactive=False,
                verbosity=options["verbosity"],
                stdout=self.stdout,
            )

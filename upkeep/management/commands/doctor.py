import argparse
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from upkeep.doctor.runner import run_checks


class Command(BaseCommand):
    requires_system_checks = ()  # doctor runs them itself
    help = (
        "Prints the version and its data format. "
        "Checks databases, migrations, outbox, clocks, Redis, RabbitMQ and its queues, "
        "Elasticsearch and its index, gRPC servers, secrets and settings. In production, it "
        "requests SITE_URL. Prints a line for each finding, "
        "for a problem with its remedy. Exits with 1 if there is a problem."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("--quiet", action="store_true", help="print problems only")

    def handle(self, *args: Any, **options: Any) -> None:
        problems = 0
        for finding in run_checks():
            problems += finding.is_problem
            if finding.is_problem:
                self.stdout.write(
                    f"PROBLEM  {finding.component}: {finding.text} → {finding.remedy}"
                )
            elif finding.is_warning and not options["quiet"]:
                self.stdout.write(
                    f"warning  {finding.component}: {finding.text} → {finding.remedy}"
                )
            elif not options["quiet"]:
                self.stdout.write(f"ok       {finding.component}: {finding.text}")
            self.stdout.flush()
        if problems:
            raise CommandError(f"{problems} problem{'s' if problems > 1 else ''} found")

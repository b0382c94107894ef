import argparse
import os
import sys
from importlib.util import find_spec
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from twitter_project.pytest_arguments import translate

_SETTINGS_VARIABLE = "DJANGO_SETTINGS_MODULE"
_TEST_SETTINGS = ("settings.test", "twitter_project.settings.test")


class Command(BaseCommand):
    help = (
        "Runs pytest, and exits with its status. It takes pytest's options, and Django's "
        "--failfast, --settings, --tag and --verbosity."
    )
    requires_system_checks = ()

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument(
            "args",
            nargs="*",
            metavar="LABEL",
            help="a path, a dotted name such as tests.unit.feed, or an app such as feed",
        )

    def run_from_argv(self, argv: list[str]) -> None:
        """Passes options on as if they were labels, because Django's parser would refuse them."""
        wants_help = {"-h", "--help"}.intersection(argv)
        super().run_from_argv([*argv[:2], *wants_help, "--", *argv[2:]])

    def handle(self, *args: str, **options: Any) -> None:
        if not (settings.BASE_DIR / "pytest.ini").exists():
            raise CommandError("this copy has no tests: run them in a clone of the repository")
        if not find_spec("pytest"):
            raise CommandError("pytest is not installed: run `make .venv/dev`, or `make test`")
        command = [sys.executable, "-m", "pytest", *translate(args, settings.BASE_DIR)]
        environment = dict(os.environ)  # noqa: TID251 passed on to pytest
        # Unset other settings, which would override pytest.ini: the tests erase the data on the
        # servers that they use.
        if not environment.get(_SETTINGS_VARIABLE, "").startswith(_TEST_SETTINGS):
            environment.pop(_SETTINGS_VARIABLE, None)
        os.chdir(settings.BASE_DIR)
        os.execve(sys.executable, command, environment)  # noqa: S606 runs this interpreter

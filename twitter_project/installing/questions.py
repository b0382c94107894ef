"""Gets each value from its flag, from its variable, or from the operator at a terminal."""

import getpass
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import CommandError

# `check(name, value)` validates a value, and uses the name in error messages. It returns the value
# as it is to be stored, or raises ImproperlyConfigured.
Check = Callable[[str, str], str]


@dataclass(frozen=True)
class Questions:
    options: Mapping[str, Any]  # the command's options
    environment: Mapping[str, str]
    has_terminal: bool

    def find_flag(self, flag: str) -> str | None:
        value: str | None = self.options.get(flag.removeprefix("--").replace("-", "_"))
        return value

    def ask(self, flag: str, question: str, check: Check, default: str | None = None) -> str:
        """Returns the checked value. At a terminal, it asks again until the input is valid."""
        if (value := self.find_flag(flag)) is not None:
            return check(flag, value)
        if not self.has_terminal:
            if default is None:
                raise CommandError(f"{flag}: is required; pass it, or run init at a terminal")
            return check(flag, default)
        prompt = f"{question} [{default}]: " if default else f"{question}: "
        return _repeat(lambda: check(flag, input(prompt).strip() or default or ""))

    def ask_password(self, variable: str, question: str, check: Check) -> str:
        """Reads a password from an environment variable or the terminal.

        There is no flag for it, because other users can see a process's arguments.
        """
        if value := self.environment.get(variable):
            return check(variable, value)
        if not self.has_terminal:
            raise CommandError(f"{variable}: is required; set it, or run init at a terminal")

        def read() -> str:
            password = check("password", getpass.getpass(f"{question}: "))
            if getpass.getpass(f"{question}, again: ") != password:
                raise ImproperlyConfigured("password: the two entries differ; type them again")
            return password

        return _repeat(read)


def _repeat(read: Callable[[], str]) -> str:
    while True:
        try:
            return read()
        except ImproperlyConfigured as error:
            sys.stderr.write(f"{str(error).removeprefix('--')}\n")
        except EOFError:
            raise CommandError("the input has ended; run init again") from None

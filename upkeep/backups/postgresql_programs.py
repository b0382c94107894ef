"""Runs PostgreSQL's client programs."""

import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import IO, cast

from django.core.management.base import CommandError

from common.errors import one_line

_MAX_ERROR_BYTES = 600


def require(name: str, server_version: int) -> None:
    """Raises unless the program is installed and has at least the server's major version.

    An older program refuses a newer server and its dumps.
    """
    remedy = f"install PostgreSQL's client programs (postgresql-client-{server_version} on Debian)"
    path = shutil.which(name)
    if path is None:
        raise CommandError(f"{name} is not on PATH: {remedy}")
    result = subprocess.run(  # noqa: S603 no untrusted input
        [path, "--version"], capture_output=True, text=True, check=False
    )
    match = re.search(r"\(PostgreSQL\) (\d+)", result.stdout)
    if match and int(match[1]) < server_version:
        raise CommandError(
            f"{name} has version {match[1]}, but the server has {server_version}: {remedy}"
        )


class RunningProgram:
    def __init__(self, name: str, process: subprocess.Popen[bytes], errors: IO[bytes]) -> None:
        self._name, self._process, self._errors = name, process, errors
        self.input = cast(IO[bytes], process.stdin)
        self.output = cast(IO[bytes], process.stdout)

    def finish(self) -> None:
        """Waits for the exit. On failure, raises `CommandError` with the program's error output."""
        with suppress(BrokenPipeError):
            self.input.close()
        if code := self._process.wait():
            self._errors.seek(0)
            text = one_line(self._errors.read(_MAX_ERROR_BYTES).decode(errors="replace"))
            raise CommandError(f"{self._name} failed with exit code {code}: {text}")


@contextmanager
def start(name: str, *arguments: str, variables: Mapping[str, str]) -> Iterator[RunningProgram]:
    """Starts a program, and kills it at the end of the block.

    If this process dies, the program exits because its pipes are closed.
    """
    with tempfile.TemporaryFile() as errors:
        process = subprocess.Popen(  # noqa: S603 no untrusted input
            [name, *arguments],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=errors,
            env={**os.environ, **variables},  # noqa: TID251 the child inherits it
        )
        program = RunningProgram(name, process, errors)
        try:
            yield program
        finally:
            process.kill()
            process.wait()
            program.output.close()
            with suppress(BrokenPipeError):
                program.input.close()

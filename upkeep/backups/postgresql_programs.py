"""Runs PostgreSQL's client programs."""

import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, cast

from django.core.management.base import CommandError

from common.errors import one_line
from upkeep.program import IS_COMPOSE

_MAX_ERROR_BYTES = 600
# A dump's header ends with the versions of the server and of pg_dump. Each follows its length.
_HEADER_VERSION_PATTERN = re.compile(rb"\0\0\0(\d\d)(?:\.\d|beta|rc|devel)")
_MAX_HEADER_BYTES = 512


def require(name: str, server_version: int) -> None:
    """Raises unless the program is installed and has at least the server's major version.

    An older program refuses a newer server.
    """
    if shutil.which(name) is None:
        raise CommandError(f"{name} is not on PATH: {_advise(server_version)}")
    if (version := _find_version(name)) and version < server_version:
        raise CommandError(
            f"{name} has version {version}, but the server has {server_version}: "
            f"{_advise(server_version)}"
        )


def require_readable(dump: Path) -> None:
    """Raises if `pg_restore` is too old for the dump. Not every version changes the format."""
    with dump.open("rb") as stream:
        versions = _HEADER_VERSION_PATTERN.findall(stream.read(_MAX_HEADER_BYTES))
    dump_version, version = max(map(int, versions[:2]), default=0), _find_version("pg_restore")
    if version and version < dump_version and _run("pg_restore", "--list", str(dump)).returncode:
        raise CommandError(
            f"pg_restore has version {version}, and can't read this backup from version "
            f"{dump_version}: {_advise(dump_version)}; nothing was changed"
        )


def _advise(version: int) -> str:
    if IS_COMPOSE:
        return (
            f"the image does not support PostgreSQL {version}; upgrade, or install without Docker"
        )
    return f"install PostgreSQL's client programs (postgresql-client-{version} on Debian)"


def _find_version(name: str) -> int | None:
    match = re.search(rb"\(PostgreSQL\) (\d+)", _run(name, "--version").stdout)
    return int(match[1]) if match else None


def _run(*command: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(command, capture_output=True, check=False)  # noqa: S603 no untrusted input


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

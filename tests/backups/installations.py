"""Installations in temporary folders, on which the tests run commands as an operator would."""

import json
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from copy import copy
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings

from deploy.local import ports
from deploy.local.processes import Process
from tests.formats import postgresql
from tests.formats.people import Site
from tests.formats.reading import Read
from tests.formats.stored import find_time, unpack
from tests.support.commands import ROOT
from tests.support.plugins.programs import environment_with
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, Server

CommandResult = subprocess.CompletedProcess[str]

# Runs manage.py, and kills it when it is about to open or rename a file whose path has the text.
KILLING = """
import os, runpy, sys
event, text = sys.argv.pop(1), sys.argv.pop(1)
def kill(name, arguments):
    if name == event and text in str(arguments):
        os.kill(os.getpid(), 9)
sys.addaudithook(kill)
runpy.run_path("manage.py", run_name="__main__")
"""


class Installation:
    """An installed site, with its data in `folder/var` and an optional `.env` in `folder`."""

    def __init__(self, folder: Path, **variables: str) -> None:
        folder.mkdir(exist_ok=True)
        self.folder, self.data, self.env = folder, folder / "var", folder / ".env"
        self.media = self.data / "media"
        self.variables = {"DATA_DIR": str(self.data), "ENV_FILE": "", **variables}
        self.program: tuple[str, ...] = (sys.executable, "manage.py")

    def unpack(self, format: int = 3) -> list[Read]:
        """Unpacks an archive of `tests/formats`, and returns the responses recorded with it."""
        url = self.variables.get("DATABASE_URL")
        responses = unpack(format, "postgresql" if url else "sqlite", self.data)
        if url:
            postgresql.load(url, self.data)
        return responses

    def set_clock(self, format: int, vendor: Any, later: float = 0, *, club: bool = False) -> None:
        at = find_time(format, vendor, club=club) + later
        self.program = (sys.executable, "-m", "tests.formats.clock", str(at))

    def run(self, *arguments: object, **variables: str) -> CommandResult:
        return subprocess.run(
            self._command(variables) + [str(word) for word in arguments],
            cwd=ROOT, capture_output=True, text=True, timeout=180, check=False,
        )  # fmt: skip

    def succeed(self, *arguments: object, **variables: str) -> str:
        result = self.run(*arguments, **variables)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout

    def fail(self, *arguments: object, **variables: str) -> str:
        """Runs a command that must fail without a traceback, and returns its error output."""
        result = self.run(*arguments, **variables)
        assert result.returncode == 1, result.stdout + result.stderr
        assert "Traceback" not in result.stderr
        return result.stderr

    def start(self, *arguments: object, **variables: str) -> Process:
        words = [str(word) for word in arguments]
        return Process(self.folder / f"{words[0]}.log", *words, program=self._command(variables))

    @contextmanager
    def serve(self) -> Iterator[Site]:
        port = ports.find_free()
        process = self.start("serve", "--port", port, "--migrate", "--no-seed")
        try:
            Server(process, f"http://127.0.0.1:{port}", self.data).wait_until_ready()
            yield Site(f"http://127.0.0.1:{port}")
        finally:
            process.terminate()
            process.wait()

    def query(self, statement: str) -> set[tuple[Any, ...]]:
        if url := self.variables.get("DATABASE_URL"):
            return postgresql.query(url, statement)
        with closing(sqlite3.connect(self.data / "db.sqlite3")) as connection, connection:
            return set(connection.execute(statement))

    def list_files(self) -> dict[str, bytes]:
        files = self.media.glob("files/*/*")
        return {str(file.relative_to(self.media)): file.read_bytes() for file in files}

    def _command(self, variables: dict[str, str]) -> list[str]:
        unset = [
            word
            for name in (*EMBEDDED_BACKENDS_ENV, "ELASTICSEARCH_INDEX")
            for word in ("-u", name)
        ]
        environment = {"RATE_LIMITS": "off", **self.variables, **variables}
        if any(value.startswith("postgres") for value in environment.values()):
            environment.setdefault("PATH", environment_with("pg_dump")["PATH"])
        return [
            "env",
            *unset,
            *(f"{name}={value}" for name, value in environment.items()),
            *self.program,
        ]


@contextmanager
def owned_database(purpose: str) -> Iterator[str]:
    """Yields the URL of an empty database, whose owner role has no other privileges."""
    admin = settings.DATABASE_URL
    role = f"{urlsplit(admin).path[1:]}_owner_{purpose}"
    try:
        with postgresql.create(purpose) as url:
            parts = urlsplit(url)
            postgresql.query(
                admin,
                f"DROP ROLE IF EXISTS {role}; CREATE ROLE {role} LOGIN PASSWORD 'hush-hush';"
                f"ALTER DATABASE {parts.path[1:]} OWNER TO {role}",
            )
            postgresql.query(url, f"GRANT ALL ON SCHEMA public TO {role}")
            netloc = f"{role}:hush-hush@{parts.netloc.rpartition('@')[2]}"
            yield parts._replace(netloc=netloc).geturl()
    finally:
        postgresql.query(admin, f"DROP ROLE IF EXISTS {role}")


def kill_at(installation: Installation, event: str, text: str, *command: object) -> None:
    killed = copy(installation)
    killed.program = (sys.executable, "-c", KILLING, event, text)
    ended = killed.run(*command)
    assert ended.returncode == -9, ended.stdout + ended.stderr


def list_backups(folder: Path) -> list[Path]:
    return sorted(folder.glob("2*"))


def read_manifest(backup: Path) -> Any:
    return json.loads((backup / "manifest.json").read_text())

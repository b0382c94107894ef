"""Makes the test data of a stored format: the data, and the responses of the code that wrote it.

    python -m tests.formats.make FORMAT CHECKOUT [DATABASE_URL]

CHECKOUT is a folder with the code of that format and its packages in `.venv`. The URL names an
empty PostgreSQL database; without it the database is SQLite.
"""

import json
import sqlite3
import subprocess
import sys
import tarfile
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from deploy.local import ports
from deploy.local.probes import answers
from tests.formats import reading, writing, writing_3
from tests.formats.people import Site
from tests.formats.stored import ANSWERS, DUMP, archive_of

_SECONDS_FOR_WORKERS = 15


class Checkout:
    """The code that writes the format."""

    def __init__(self, folder: Path, data: Path, url: str) -> None:
        self._folder = folder
        self._environment = [f"DATA_DIR={data}", f"DATABASE_URL={url}"]
        self._environment += ["MONITOR_LISTEN=127.0.0.1:0", "RATE_LIMITS=false"]

    def run_python(self, code: str) -> None:
        if self.run("shell", "-c", code).wait():
            sys.exit(f"the code of that format failed to run:\n{code}")

    def run(self, *arguments: str) -> "subprocess.Popen[bytes]":
        command = ["env", *self._environment, ".venv/bin/python", "manage.py", *arguments]
        return subprocess.Popen(command, cwd=self._folder)

    @contextmanager
    def serve(self) -> Iterator[str]:
        """Leaves time for the events of the last writes."""
        port = ports.find_free()
        server = self.run("serve", "--port", str(port), "--migrate", "--no-seed")
        address = f"http://127.0.0.1:{port}"
        try:
            while not answers(f"{address}/health"):
                time.sleep(0.1)
            yield address
            time.sleep(_SECONDS_FOR_WORKERS)
        finally:
            server.terminate()
            server.wait()


def _dump(url: str) -> str:
    """A dump that any role can load by one statement, on any version of PostgreSQL."""
    command = ["pg_dump", "--no-owner", "--no-privileges", "--inserts", "--rows-per-insert=999"]
    dump = subprocess.run([*command, url], stdout=subprocess.PIPE, check=True).stdout.decode()
    left_out = ("SET ", "SELECT pg_catalog.set_config(", "--", "\\restrict", "\\unrestrict")
    lines = [line for line in dump.split("\n") if not line.startswith(left_out)]
    return "\n".join(lines)


def make(format: int, folder: Path, url: str) -> None:
    with tempfile.TemporaryDirectory() as directory:
        data = Path(directory)
        checkout = Checkout(folder, data, url)
        with checkout.serve() as address:
            site = Site(address)
            tweets = writing.write(site, format)
            newer = writing_3.write(site) if format >= 3 else []
        suspend = f"from accounts import services; services.suspend(user_id={site.ids['dave']})"
        checkout.run_python(suspend)
        if format >= 3:
            checkout.run_python(writing_3.MODERATING)
        with checkout.serve() as site.address:  # handles the events of these commands
            if format >= 3:
                writing_3.appeal(site)
        with checkout.serve() as site.address:
            reads = reading.read_all(site, format, tweets, newer)
        (data / ANSWERS).write_text("\n".join(map(json.dumps, reads)))
        if url:
            (data / DUMP).write_text(_dump(url))
        _pack(data, archive_of(format, "postgresql" if url else "sqlite"))


def _pack(data: Path, path: Path) -> None:
    """Leaves out the keys, which are secrets."""
    databases = sorted(data.glob("*.sqlite3"))
    for file in databases:
        with closing(sqlite3.connect(file)) as database:
            database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    with tarfile.open(path, "w:xz") as archive:
        for file in (data / ANSWERS, data / DUMP, *databases, *sorted(data.glob("media/**/*"))):
            if file.is_file():
                archive.add(file, file.relative_to(data))


if __name__ == "__main__":
    make(int(sys.argv[1]), Path(sys.argv[2]), "".join(sys.argv[3:]))

"""Makes the test data of a stored format: the data, and the responses of the code that wrote it.

    python -m tests.formats.make FORMAT CHECKOUT [DATABASE_URL] [--club]

CHECKOUT is a folder with the code of that format and its packages in `.venv`. The URL points to an
empty PostgreSQL database; without it the database is SQLite. From format 4 on, that code also
writes a backup of the same data. `--club` makes the members-only site, which exists from format 5
on.
"""

import argparse
import json
import sqlite3
import subprocess
import sys
import tarfile
import tempfile
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, closing, contextmanager
from dataclasses import asdict
from importlib import import_module
from pathlib import Path
from unittest.mock import patch

import django

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.probes import responds
from tests.formats import (
    apps_4,
    federating_5,
    federating_6,
    federating_7,
    moderating_4,
    reading,
    reading_4,
    reading_5,
    reading_6,
    reading_7,
    writing,
    writing_3,
    writing_4,
    writing_5,
    writing_6,
    writing_7,
)
from tests.formats.credentials import Credentials
from tests.formats.loopback import Servers, run_servers
from tests.formats.people import MODERATOR, SITE_URL, Site
from tests.formats.remote_sites import (
    StoredProvider,
    load_people,
    run_peers,
    run_peers_of_format_6,
    run_peers_of_format_7,
)
from tests.formats.stored import (
    BACKED_UP_ENV,
    CREDENTIALS,
    DUMP,
    RESPONSES_FILE,
    Vendor,
    archive_of,
    backup_of,
)
from tests.formats.variables import CLUB_VARIABLES, ONLY_LOOPBACK_REQUESTS, variables_of
from twitter_project import env_file

_SECONDS_FOR_WORKERS = 15


class Checkout:
    """The code that writes the format."""

    def __init__(self, folder: Path, environment: Mapping[str, str]) -> None:
        self._folder = folder
        self.environment = {"MONITOR_LISTEN": "127.0.0.1:0", "RATE_LIMITS": "false", **environment}

    def succeed(self, *arguments: str, **variables: str) -> None:
        if self.run(*arguments, **variables).wait():
            sys.exit(f"the code of that format failed to run: {' '.join(arguments)}")

    def run(self, *arguments: str, **variables: str) -> subprocess.Popen[bytes]:
        environment = [f"{name}={value}" for name, value in (self.environment | variables).items()]
        command = ["env", *environment, ".venv/bin/python", "manage.py", *arguments]
        return subprocess.Popen(command, cwd=self._folder)

    @contextmanager
    def serve(self, **variables: str) -> Iterator[str]:
        """Runs the server and yields its URL. Before stopping it, lets the workers catch up."""
        port = ports.find_free()
        server = self.run("serve", "--port", str(port), "--migrate", "--no-seed", **variables)
        with _serving(server, port) as address:
            yield address
            time.sleep(_SECONDS_FOR_WORKERS)

    def serve_without_workers(self) -> AbstractContextManager[str]:
        """Runs a server that leaves all background work waiting, and yields its URL."""
        port = ports.find_free()
        script = writing_7.SERVING_WITHOUT_WORKERS.format(port=port)
        return _serving(self.run("shell", "-c", script), port)


@contextmanager
def _serving(server: subprocess.Popen[bytes], port: int) -> Iterator[str]:
    address = f"http://127.0.0.1:{port}"
    try:
        wait_until(lambda: responds(f"{address}/health"), 180, poll_seconds=0.1)
        yield address
    finally:
        server.terminate()
        server.wait()


def _dump(url: str) -> str:
    """Returns a dump that any role can load in one query, on any version of PostgreSQL."""
    command = ["pg_dump", "--no-owner", "--no-privileges", "--inserts", "--rows-per-insert=999"]
    dump = subprocess.run([*command, url], stdout=subprocess.PIPE, check=True).stdout.decode()
    skipped_prefixes = (
        "SET ",
        "SELECT pg_catalog.set_config(",
        "-- ",
        "\\restrict",
        "\\unrestrict",
    )
    # The last line of a stored key begins with dashes too, and must not be dropped as a comment.
    lines = [
        line for line in dump.split("\n") if line != "--" and not line.startswith(skipped_prefixes)
    ]
    return "\n".join(lines)


def make(format: int, folder: Path, url: str, *, club: bool) -> None:
    vendor: Vendor = "postgresql" if url else "sqlite"
    with tempfile.TemporaryDirectory() as directory, run_servers(Path(directory)) as servers:
        data, backups = Path(directory, "var"), Path(directory, "backups")
        data.mkdir()
        environment = {"DATA_DIR": str(data), "DATABASE_URL": url, "ENV_FILE": ""}
        environment |= {"SITE_URL": SITE_URL} if format >= 4 else {}
        environment |= ONLY_LOOPBACK_REQUESTS
        if club:
            checkout = Checkout(folder, environment | CLUB_VARIABLES)
            _write_and_read_club(format, checkout, servers, data)
        else:
            checkout = Checkout(folder, environment | servers.environment)
            _write_and_read(format, checkout, servers, data)
        if format >= 4:
            (data / ".env").write_text(env_file.render(BACKED_UP_ENV))
            checkout.succeed("backup", str(backups), ENV_FILE=str(data / ".env"))
            _pack(backups, sorted(backups.glob("2*/**/*")), backup_of(format, vendor, club=club))
        if url:
            (data / DUMP).write_text(_dump(url))
        _pack(data, _list_files(format, data), archive_of(format, vendor, club=club))


def _write_and_read(format: int, checkout: Checkout, servers: Servers, data: Path) -> None:
    credentials = Credentials()
    with checkout.serve() as address:
        site = Site(address)
        tweets = writing.write(site, format)
        format_3_ids = writing_3.write(site) if format >= 3 else []
        format_4_ids = writing_4.write(site, servers, credentials) if format >= 4 else []
        if format >= 5:
            writing_5.register(site, servers)
    suspend = f"from accounts import services; services.suspend(user_id={site.ids['dave']})"
    checkout.succeed("shell", "-c", suspend)
    if format >= 3:
        checkout.succeed("shell", "-c", writing_3.MODERATING)
    if format >= 4:
        checkout.succeed("shell", "-c", moderating_4.ENDING_AT_ONCE)

    with checkout.serve() as site.address:  # handles the events of these commands
        if format >= 3:
            writing_3.appeal(site)

    # The site begins to federate only now. Version 0.5.0 renames no account that joins later.
    checkout.environment |= variables_of(format)
    if format >= 4:
        # Earlier tweets link to example.com, so their events must be done before previews are on.
        with checkout.serve(LINK_PREVIEWS="on", REGISTRATION="approval") as site.address:
            format_4_ids += writing_4.post_links(site)
            moderating_4.write(site, credentials)
            format_4_ids += apps_4.write(site, servers, credentials)
            format_5_ids = _write_format_5(site, servers, credentials) if format >= 5 else []
            format_6_ids = _write_format_6(site, servers, credentials) if format >= 6 else []
            format_7_ids = _write_format_7(site, servers, credentials) if format >= 7 else []
            writing_4.leave_mails_waiting(site, servers)

    with checkout.serve() as site.address:
        reads = reading.read_all(site, format, tweets, format_3_ids)
        if format >= 4:
            reads += reading_4.read_all(site, format_4_ids)
            reads += reading_5.read_all(site, format_5_ids) if format >= 5 else []
            reads += reading_6.read_all(site, format_6_ids) if format >= 6 else []
            reads += reading_7.read_all(site, format_7_ids) if format >= 7 else []
            apps_4.begin_sessions(site, credentials)
            (data / CREDENTIALS).write_text(json.dumps(asdict(credentials)))
        reads += reading.read_files(site, reads)
    if format >= 7:
        _leave_work_waiting(checkout, servers, credentials)
    (data / RESPONSES_FILE).write_text("\n".join(map(json.dumps, reads)))


def _write_format_5(site: Site, servers: Servers, credentials: Credentials) -> list[str]:
    tweets = writing_5.write(site, credentials)
    with run_peers(servers.authority) as peers:
        tweets += federating_5.write(site, *peers, credentials)
    writing_5.leave_mention_unread(site)
    return tweets


def _write_format_6(site: Site, servers: Servers, credentials: Credentials) -> list[str]:
    tweets = writing_6.write(site, credentials)
    with run_peers_of_format_6(servers.authority) as peers:
        return tweets + federating_6.write(site, *peers, credentials)


def _write_format_7(site: Site, servers: Servers, credentials: Credentials) -> list[str]:
    # The first client reads the profiles of all its people, and the waiting work changes these.
    own_site = Site(site.address)
    own_site.log_in(MODERATOR)
    tweets = writing_7.write(own_site, credentials)
    with run_peers_of_format_7(servers.authority) as peers:
        return tweets + federating_7.write(own_site, *peers, credentials)


def _leave_work_waiting(checkout: Checkout, servers: Servers, credentials: Credentials) -> None:
    with checkout.serve_without_workers() as address:
        site = Site(address)
        for name in (MODERATOR, *writing_7.PEOPLE):
            site.log_in(name)
        writing_7.post_waiting(site, writing_7.IN_QUEUES)
        checkout.succeed("shell", "-c", writing_7.QUEUEING)
        writing_7.post_waiting(site, writing_7.IN_OUTBOX)
        with run_peers_of_format_7(servers.authority) as peers:
            federating_7.leave_work_waiting(site, load_people(credentials, *peers))


def _write_and_read_club(format: int, checkout: Checkout, servers: Servers, data: Path) -> None:
    # The passkey device's module imports models. The checkout must not inherit these settings.
    with patch.dict("os.environ", DJANGO_SETTINGS_MODULE="twitter_project.settings.test_embedded"):
        django.setup()
    club_5, club_6, club_7 = (import_module(f"tests.formats.club_{number}") for number in (5, 6, 7))

    credentials = Credentials()
    with StoredProvider() as provider:
        with checkout.serve(REGISTRATION="open", **provider.variables) as address:
            site = Site(address)
            club_5.register(site)
            checkout.succeed("shell", "-c", club_5.PROMOTING)
            club_5.write(site, provider, credentials)
        if format >= 6:
            checkout.environment["EMAIL_URL"] = servers.environment["EMAIL_URL"]
            with checkout.serve(REGISTRATION="open", **provider.variables) as site.address:
                if format >= 7:
                    club_7.write(site, servers, provider, credentials)
                club_6.write(site, servers)
        if format >= 7:
            with checkout.serve(REGISTRATION="approval", **provider.variables) as site.address:
                club_7.apply(site)
        with checkout.serve(**provider.variables) as site.address:
            reads = [*club_5.read_all(site), *(club_6.read_all(site) if format >= 6 else ())]
            reads += club_7.read_all(site) if format >= 7 else []
    (data / CREDENTIALS).write_text(json.dumps(asdict(credentials)))
    (data / RESPONSES_FILE).write_text("\n".join(map(json.dumps, reads)))


def _list_files(format: int, data: Path) -> list[Path]:
    """Checkpoints the SQLite databases, and returns the files to archive.

    From format 4 on, these include the site's keys, which some stored values depend on. No real
    site uses these keys.
    """
    databases = sorted(data.glob("*.sqlite3"))
    for file in databases:
        with closing(sqlite3.connect(file)) as database:
            database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    names = [RESPONSES_FILE, DUMP, *([CREDENTIALS, "keys.json"] if format >= 4 else [])]
    return [*(data / name for name in names), *databases, *sorted(data.glob("media/**/*"))]


def _pack(folder: Path, files: Iterable[Path], path: Path) -> None:
    with tarfile.open(path, "w:xz") as archive:
        for file in files:
            if file.is_file():
                archive.add(file, file.relative_to(folder))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m tests.formats.make")
    parser.add_argument("format", type=int)
    parser.add_argument("checkout", type=Path)
    parser.add_argument("database_url", nargs="?", default="")
    parser.add_argument("--club", action="store_true")
    arguments = parser.parse_args()
    make(arguments.format, arguments.checkout, arguments.database_url, club=arguments.club)

"""Runs the current code on data in an old format, and checks that the data is intact and usable."""

import sqlite3
from collections.abc import Collection, Iterable
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from deploy.local.conditions import wait_until
from tests.formats import postgresql, using, using_5, using_6, using_7
from tests.formats.loopback import run_servers
from tests.formats.remote_sites import run_peers, run_peers_of_format_6, run_peers_of_format_7
from tests.formats.responses import find_losses
from tests.formats.starting import serve, start
from tests.formats.stored import COMMITS, Vendor, find_time, read_credentials, read_responses
from tests.formats.variables import ONLY_LOOPBACK_REQUESTS, ONLY_PEERS_OF_FORMAT_7, variables_of

# Points the stored push endpoints at this test's server, because their original port may belong to
# another program by now.
_MOVE_ENDPOINTS_SQL = """
    UPDATE notifications_subscription SET endpoint = replace(endpoint, '{old}', '{new}')
"""


def mark_long(formats: Iterable[int], *, also: Collection[int] = ()) -> list[object]:
    """Returns a test's parameters. From format 5 on, all formats but the newest are `long`.

    This keeps `make test-system` from growing with each release.
    """
    long = {*range(5, max(COMMITS)), *also}
    return [pytest.param(old, marks=pytest.mark.long) if old in long else old for old in formats]


def assert_opens_intact(
    folder: Path,
    format: int,
    vendor: Vendor,
    *,
    url: str = "",
    later: float = 0,
    is_restored: bool = False,
) -> None:
    """Asserts that the current code gives the recorded responses, and can use the old rows.

    The data must be in `folder/var`, and in the PostgreSQL database at `url` if that is given.
    `format` and `vendor` identify the archive. The server's clock starts `later` seconds after the
    responses were recorded. `is_restored` says that a restore has paused federation.
    """
    has_index = format >= 3 or vendor == "sqlite"  # earlier dumps lack a search index
    before = [
        old for old in read_responses(format, vendor) if has_index or "/search" not in old.path
    ]
    credentials, at = read_credentials(format, vendor), find_time(format, vendor) + later

    with run_servers(folder) as servers, ExitStack() as stack:
        environment = {"DATABASE_URL": url, "EMAIL_URL": servers.environment["EMAIL_URL"]}
        environment |= variables_of(format)
        if format >= 4:
            environment |= {"REGISTRATION": "closed", "LINK_PREVIEWS": "on"}
        if format >= 7:  # its waiting activity needs a request as soon as the site starts
            peers = stack.enter_context(run_peers_of_format_7(servers.authority))
            people_7 = using_7.load_people(credentials, *peers)
            environment |= {**ONLY_PEERS_OF_FORMAT_7, "SSL_CERT_FILE": servers.authority.file}
        with serve(folder, at=at, **environment) as site:
            site.use_tokens(credentials.tokens)
            assert find_losses(site, before, format=format) == []
            # Format 1 did not store hashtags, so wait until the server has backfilled them.
            wait_until(lambda: site.do("", "GET", "/tags/snow/tweets")["tweets"])
            if format >= 3:
                using.use_format_3(site)
            if format >= 4:
                using.use_format_4(site, credentials, before, format)
            if format >= 5:
                using_5.use_format_5(site, credentials)
            if format >= 6:
                using_6.use_format_6(site, credentials)
            if format >= 7:
                using_7.use_format_7(site)
        if format < 4:
            return

        endpoint = next(
            old.body["endpoint"] for old in before if old.path.endswith("/subscription")
        )
        old_service = endpoint.rpartition("/")[0]
        _execute(folder, url, _MOVE_ENDPOINTS_SQL.format(old=old_service, new=servers.push.url))
        environment = {"DATABASE_URL": url, **ONLY_LOOPBACK_REQUESTS, **servers.environment}
        environment |= variables_of(format)
        at += using.UNTIL_RETRIES.total_seconds()
        if format >= 5 and is_restored:
            _resume_federation(folder, at, environment)
        # The peers must listen before the site starts, because its deliveries are due at once.
        if format >= 5:
            peers = stack.enter_context(run_peers(servers.authority))
            dora, sam = using_5.load_people(credentials, *peers)
        if format >= 6:
            peers = stack.enter_context(run_peers_of_format_6(servers.authority))
            people = using_6.load_people(credentials, *peers)
        site = stack.enter_context(serve(folder, at=at, **environment))
        site.use_tokens(credentials.tokens)
        using.receive_pushes_and_mails(site, credentials, before, servers)
        if format >= 5:
            using_5.receive_unread_mail(servers)
            using_5.federate(site, credentials, dora, sam, at)
        if format >= 6:
            using_6.federate(site, credentials, people, at)
        if format >= 7:
            using_7.federate(site, people_7)


def _resume_federation(folder: Path, at: float, environment: dict[str, str]) -> None:
    command = start(folder, "resume_federation", at=at, **environment)
    wait_until(lambda: not command.is_running, 180)
    assert command.find_in_log("(has resumed)"), command.describe_exit()


def _execute(folder: Path, url: str, statement: str) -> None:
    if url:
        postgresql.query(url, statement)
    else:
        with closing(sqlite3.connect(folder / "var" / "db.sqlite3")) as database, database:
            database.execute(statement)

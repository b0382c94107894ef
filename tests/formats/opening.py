"""Runs the current code on data in an old format, and checks that the data is intact and usable."""

import sqlite3
from contextlib import closing
from pathlib import Path

from deploy.local.conditions import wait_until
from tests.formats import postgresql, using
from tests.formats.loopback import run_servers
from tests.formats.responses import find_losses
from tests.formats.starting import serve
from tests.formats.stored import Vendor, find_time, read_credentials, read_responses

# Points the stored push endpoints at this test's server, because their original port may belong to
# another program by now.
_MOVE_ENDPOINTS_SQL = """
    UPDATE notifications_subscription SET endpoint = replace(endpoint, '{old}', '{new}')
"""


def assert_opens_intact(
    folder: Path, format: int, vendor: Vendor, *, url: str = "", later: float = 0
) -> None:
    """Asserts that the current code gives the recorded responses, and can use the old rows.

    The data must be in `folder/var`, and in the PostgreSQL database at `url` if that is given.
    `format` and `vendor` identify the archive. The server's clock starts `later` seconds after the
    responses were recorded.
    """
    has_index = format >= 3 or vendor == "sqlite"  # earlier dumps lack a search index
    before = [
        old for old in read_responses(format, vendor) if has_index or "/search" not in old.path
    ]
    credentials, start = read_credentials(format, vendor), find_time(format, vendor) + later

    with run_servers(folder) as servers:
        environment = {"DATABASE_URL": url, "EMAIL_URL": servers.environment["EMAIL_URL"]}
        if format >= 4:
            environment |= {"REGISTRATION": "closed", "LINK_PREVIEWS": "on"}
        with serve(folder, at=start, **environment) as site:
            site.use_tokens(credentials.tokens)
            assert find_losses(site, before, format=format) == []
            # Format 1 did not store hashtags, so wait until the server has backfilled them.
            wait_until(lambda: site.do("", "GET", "/tags/snow/tweets")["tweets"])
            if format >= 3:
                using.use_format_3(site)
            if format >= 4:
                using.use_format_4(site, credentials, before)
        if format < 4:
            return

        endpoint = next(
            old.body["endpoint"] for old in before if old.path.endswith("/subscription")
        )
        old_service = endpoint.rpartition("/")[0]
        _execute(folder, url, _MOVE_ENDPOINTS_SQL.format(old=old_service, new=servers.push.url))
        environment = {"DATABASE_URL": url, "OUTGOING_DENY": "", **servers.environment}
        with serve(folder, at=start + using.UNTIL_RETRIES.total_seconds(), **environment) as site:
            site.use_tokens(credentials.tokens)
            using.receive_pushes_and_mails(site, credentials, before, servers)


def _execute(folder: Path, url: str, statement: str) -> None:
    if url:
        postgresql.query(url, statement)
    else:
        with closing(sqlite3.connect(folder / "var" / "db.sqlite3")) as database, database:
            database.execute(statement)

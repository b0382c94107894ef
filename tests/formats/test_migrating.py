"""The migrations repair rows and indexes that a real site may have, but the stored sites lack."""

import sqlite3
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import pytest

from tests.formats import postgresql
from tests.formats.stored import Vendor, unpack
from tests.support.commands import run

pytestmark = [
    pytest.mark.slow,
    pytest.mark.parametrize(
        "vendor",
        [
            pytest.param("sqlite", marks=pytest.mark.embedded),
            pytest.param("postgresql", marks=pytest.mark.real),
        ],
    ),
]


class Database:
    def __init__(self, folder: Path, url: str = "") -> None:
        self._folder, self._url = folder, url

    def query(self, statement: str) -> set[tuple[Any, ...]]:
        if self._url:
            return postgresql.query(self._url, statement)
        with closing(sqlite3.connect(self._folder / "db.sqlite3")) as database, database:
            return set(database.execute(statement))

    def migrate(self) -> None:
        environment = {"DATA_DIR": str(self._folder), "DATABASE_URL": self._url}
        result = run("manage.py", "migrate_databases", environment=environment)
        assert result.returncode == 0, result.stderr


@pytest.fixture
def load(vendor: Vendor, tmp_path: Path) -> Iterator[Callable[[int], Database]]:
    """Returns a function that loads the public site of a format."""
    with ExitStack() as stack:

        def load(format: int) -> Database:
            unpack(format, vendor, tmp_path)
            if vendor == "sqlite":
                return Database(tmp_path)
            url = stack.enter_context(postgresql.create("repaired"))
            postgresql.load(url, tmp_path)
            return Database(tmp_path, url)

        yield load


def test_the_rows_that_older_processes_left_beside_format_7_are_completed(
    load: Callable[[int], Database],
) -> None:
    database = load(7)
    [(newest_tweet_id,)] = database.query(
        "SELECT max(id) FROM tweets_tweet WHERE repost_of_id IS NULL"
    )
    stamp_ids = database.query("SELECT id FROM federation_stamp")
    database.query(
        "UPDATE accounts_user SET display_name = 'Jürgen Müller', bio = 'It begins…', "
        "long_bio = 'It begins, and it ends.' WHERE username = 'alice'"
    )
    database.query("INSERT INTO federation_stamp (id, uri, actor_id) VALUES (1, 'gone', 1)")
    database.query("UPDATE tweets_completion SET first_id = 0, next_id = 1")

    database.migrate()

    assert database.query(
        "SELECT folded_name, bio FROM accounts_user WHERE username = 'alice'"
    ) == {("jurgen muller juergen mueller", "It begins, and it ends.")}
    assert database.query("SELECT id FROM federation_stamp") == stamp_ids
    assert database.query("SELECT first_id FROM tweets_completion") == {(newest_tweet_id + 1,)}
    holders = database.query("SELECT user_id, host FROM federation_holder")
    assert database.query("SELECT user_id, host FROM federation_exclusion") >= holders > set()


def test_an_upgrade_reads_the_bios_and_takes_no_remote_person_for_indexable(
    load: Callable[[int], Database],
) -> None:
    database = load(7)
    database.query(
        "UPDATE accounts_user SET bio = 'Übt Oboe.', long_bio = '', location = '', fields = '' "
        "WHERE username = 'alice'"
    )

    database.migrate()

    assert database.query("SELECT profile_words FROM accounts_user WHERE username = 'alice'") == {
        (" ubt oboe uebt",)
    }
    assert database.query(
        "SELECT hides_from_search FROM accounts_user WHERE handle IS NOT NULL"
    ) == {(True,)}


def test_an_index_that_an_interrupted_upgrade_left_is_built_again(
    load: Callable[[int], Database], vendor: Vendor
) -> None:
    database = load(6)
    database.query("CREATE INDEX accounts_user_shown_name ON accounts_user (id)")

    database.migrate()

    [(definition,)] = database.query(
        "SELECT sql FROM sqlite_master WHERE name = 'accounts_user_shown_name'"
        if vendor == "sqlite"
        else "SELECT pg_get_indexdef('accounts_user_shown_name'::regclass)"
    )
    assert "folded_name" in definition


def test_an_upgrade_keeps_the_broadcasts_and_starts_no_digest(
    load: Callable[[int], Database],
) -> None:
    database = load(7)
    database.query(
        "INSERT INTO accounts_broadcast (tweet_id, user_id, created_at, cursor) "
        "VALUES (7, 1, '2026-01-01 00:00:00', 3)"
    )
    database.query("UPDATE accounts_preferences SET mails_broadcasts = false")

    database.migrate()

    rows = database.query("SELECT tweet_id, is_reminder, cursor FROM accounts_broadcast")
    assert rows == {(7, False, 3)}
    assert database.query("SELECT mails_digest FROM accounts_preferences") == {(False,)}
    assert database.query("SELECT digest_since FROM accounts_siteprofile") <= {(None,)}

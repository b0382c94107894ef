"""A migration beside requests, killed while it builds an index."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import psycopg2
import pytest
from django.conf import settings

from deploy.local.conditions import wait_until
from deploy.local.processes import Process
from tests.formats import postgresql
from tests.formats.stored import unpack
from tests.support.servers.system import ENVIRONMENT

BEGUN = "SELECT 1 FROM pg_index WHERE indexrelid = to_regclass('tweets_like_of_tweet')"
LIKE = """
    SET lock_timeout = 1000;
    INSERT INTO tweets_like (user_id, tweet_id, created_at) VALUES (1, 1, now())
"""


@contextmanager
def lock(url: str, table: str) -> Iterator[None]:
    """What a transaction that writes to the table locks."""
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(f"LOCK TABLE {table} IN ROW EXCLUSIVE MODE")
        yield


@pytest.mark.slow
@pytest.mark.real
def test_a_migration_lets_requests_pass_and_continues_after_a_kill(
    tmp_path: Path, db: None
) -> None:
    unpack(1, "postgresql", tmp_path)
    with postgresql.create("interrupted") as url:
        postgresql.load(url, tmp_path)

        def migrate(name: str) -> Process:
            environment = {**ENVIRONMENT, "DATABASE_URL": url}
            return Process(tmp_path / name, "migrate_databases", **environment)

        with lock(url, "tweets_like"):
            with lock(url, "accounts_user"):
                killed = migrate("killed")
                killed.wait_until(lambda: killed.find_in_log("(trying again)"))
            killed.wait_until(lambda: postgresql.query(url, BEGUN))
            killed.kill()
            postgresql.query(url, LIKE)
            second = migrate("second")

        wait_until(lambda: not second.is_running, 180)
        assert second.wait() == 0, second.describe_exit()
        assert postgresql.read_schema(url) == postgresql.read_schema(settings.DATABASE_URL)

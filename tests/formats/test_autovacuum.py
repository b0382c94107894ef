"""A migration while autovacuum works on one of its tables."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from deploy.local.conditions import wait_until
from deploy.local.processes import Process
from tests.formats import postgresql
from tests.formats.stored import unpack
from tests.support.servers.own_postgres import postgres_url, run_postgres
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV

pytestmark = [pytest.mark.real, pytest.mark.long]

# Dead rows, and an autovacuum that needs as long for them as for a large table.
BLOAT = """
    ALTER TABLE {table} SET (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1);
    DO $$ BEGIN
        WHILE pg_relation_size('{table}') < 2e6 LOOP
            UPDATE {table} SET id = id;
        END LOOP;
    END $$
"""
VACUUMS = "SELECT 1 FROM pg_stat_progress_vacuum WHERE relid = '{table}'::regclass"
# The locks that stop requests, held or awaited by a session that waits for autovacuum.
STALLS = """
    SELECT relation::regclass::text, mode FROM pg_locks, pg_stat_progress_vacuum AS vacuum
    WHERE vacuum.pid = ANY(pg_blocking_pids(pg_locks.pid)) AND pg_locks.mode = 'AccessExclusiveLock'
        AND relation IN (SELECT oid FROM pg_class)
"""


@pytest.fixture
def url() -> Iterator[str]:
    """Of a server whose autovacuum looks for work every second."""
    with run_postgres("autovacuum=on", "autovacuum_naptime=1") as port:
        yield postgres_url(port)


# One migration changes both tables, in this order.
@pytest.mark.parametrize("table", ["tweets_tweet", "tweets_tweetversion"])
def test_a_migration_ends_autovacuum_without_stopping_requests(
    table: str, url: str, tmp_path: Path
) -> None:
    unpack(3, "postgresql", tmp_path)
    postgresql.load(url, tmp_path)
    postgresql.query(url, BLOAT.format(table=table))
    wait_until(lambda: postgresql.query(url, VACUUMS.format(table=table)), 60)
    environment = {**EMBEDDED_BACKENDS_ENV, "DATABASE_URL": url, "DATA_DIR": str(tmp_path)}
    migration = Process(tmp_path / "migration.log", "migrate_databases", **environment)
    stalls = set()

    def has_ended() -> bool:
        stalls.update(postgresql.query(url, STALLS))
        return not migration.is_running or bool(migration.find_in_log(r"(?s)(trying again.*){3}"))

    try:
        wait_until(has_ended, 120)
    finally:
        migration.kill()

    assert (stalls, migration.wait()) == (set(), 0), migration.describe_exit()

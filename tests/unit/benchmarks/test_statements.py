"""The proxy that counts a site's statements."""

from contextlib import closing, suppress

import psycopg2
import pytest

from benchmarks.everyday.statements import counting
from deploy.local.conditions import wait_until
from tests.support.servers.own_postgres import postgres_url, run_postgres


@pytest.mark.system
def test_each_statement_counts_once() -> None:
    with run_postgres() as port, counting(postgres_url(port)) as counter:
        with closing(psycopg2.connect(counter.url)) as connection:
            connection.autocommit = True
            cursor = connection.cursor()
            cursor.execute("SELECT 1")
            cursor.execute("SELECT repeat('C', 1000000); SELECT generate_series(1, 10000)")
            with suppress(psycopg2.DataError):
                cursor.execute("SELECT 1 / 0")

            assert (counter.statement_count, counter.disconnect_count) == (4, 0)

        wait_until(lambda: counter.disconnect_count == 1)

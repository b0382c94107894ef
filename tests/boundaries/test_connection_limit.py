"""A federating site in one process works on a small hosted database."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import psycopg2
import pytest

from deploy.local.conditions import wait_until
from deploy.services.servers import PASSWORD
from tests.boundaries.test_serving import ids, sign_in
from tests.support.servers.own_postgres import postgres_url, run_postgres
from tests.support.servers.serving import FAST_SIGNUP_ENV, start

pytestmark = pytest.mark.slow

_COUNT_SQL = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'club'"


def test_a_site_with_20_connections_serves_a_burst_and_then_holds_12_at_most(
    tmp_path: Path,
) -> None:
    with run_postgres() as port, closing(psycopg2.connect(postgres_url(port))) as connection:
        connection.autocommit = True
        database = connection.cursor()
        database.execute(f"CREATE USER club PASSWORD '{PASSWORD}' CONNECTION LIMIT 20")
        database.execute("CREATE DATABASE club OWNER club")
        variables = FAST_SIGNUP_ENV | {
            "DATABASE_URL": f"postgres://club:{PASSWORD}@127.0.0.1:{port}/club",
            "FEDERATION": "open",
            "SITE_URL": "https://club.test",
        }

        def count_connections() -> int:
            database.execute(_COUNT_SQL)
            return int(database.fetchone()[0])

        with (
            start("serve", tmp_path, "--migrate", "--seed", "--threads=8", **variables) as server,
            sign_in(server, "alice") as alice,
            sign_in(server, "bob") as bob,
            ThreadPoolExecutor(20) as threads,
        ):
            bob.get("/feed")  # builds the timeline, so that only the worker can add to it

            responses = list(
                threads.map(lambda n: alice.post("/tweet", json={"content": f"{n}"}), range(100))
            )

            assert all(response.is_success for response in responses)
            newest_id = max((response.json()["tweet"]["id"] for response in responses), key=int)
            wait_until(lambda: newest_id in ids(bob.get("/feed").json()["tweets"]))
            wait_until(lambda: count_connections() <= 12)
        assert not server.process.find_in_log("(too many connections)")

"""The background work of a site in one process survives errors, and finishes at a stop."""

import sqlite3
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import httpx
import pytest

from deploy.local.conditions import wait_until
from deploy.local.probes import responds
from tests.boundaries.test_serving import ids, sign_in
from tests.support.servers.mail_server import MailServer
from tests.support.servers.serving import FAST_SIGNUP_ENV, Server, start

pytestmark = pytest.mark.slow

_REFUSE_SQL = """
CREATE TRIGGER refuse BEFORE {} ON messaging_queuedmessage
BEGIN SELECT RAISE(ABORT, 'permission denied'); END
"""
_COUNT_MAILS_SQL = (
    "SELECT count(*), sum(try_at <= datetime('now', '+1 second')) FROM accounts_queuedmail"
)


def execute(server: Server, sql: str) -> list[tuple[object, ...]]:
    path = server.data / "db.sqlite3"
    with closing(sqlite3.connect(path, isolation_level=None, timeout=30)) as database:
        return database.execute(sql).fetchall()


def read_status(server: Server) -> str:
    return str(httpx.get(f"{server.address}/ready", timeout=30).json()["status"])


@contextmanager
def sending_a_mail(folder: Path, data: Path, may_confirm: threading.Event) -> Iterator[Server]:
    """Yields a site whose mail has arrived, and waits for the mail server's confirmation."""
    with MailServer(on_mail=lambda _: may_confirm.wait(60)).running() as mail_server:
        url = f"smtp://127.0.0.1:{mail_server.port}"
        with start(
            "serve", folder, "--no-seed", copy_of=data, EMAIL_URL=url, **FAST_SIGNUP_ENV
        ) as server:
            body = {"email": "dora@example.com", "username": "dora", "password": "pass1234"}
            httpx.post(f"{server.address}/users/register", json=body, timeout=30)
            wait_until(lambda: mail_server.mails)
            yield server
        may_confirm.set()


@pytest.mark.parametrize("statement", ["INSERT", "DELETE"])
def test_feeds_go_on_after_an_unexpected_error(
    tmp_path: Path, demo_data: Path, statement: str
) -> None:
    with (
        start("serve", tmp_path, copy_of=demo_data) as server,
        sign_in(server, "alice") as alice,
        sign_in(server, "bob") as bob,
    ):
        bob.get("/feed")  # builds the timeline, so that only the worker can add to it
        execute(server, _REFUSE_SQL.format(statement))
        alice.post("/tweet", json={"content": "during the fault"})
        wait_until(lambda: read_status(server) == "degraded")

        execute(server, "DROP TRIGGER refuse")

        tweet = alice.post("/tweet", json={"content": "after the fault"}).json()["tweet"]
        wait_until(lambda: tweet["id"] in ids(bob.get("/feed").json()["tweets"]))
        wait_until(lambda: read_status(server) == "ok")
    assert server.process.find_in_log("(works again)")


def test_a_stop_waits_for_the_mail_that_is_being_sent(tmp_path: Path, empty_data: Path) -> None:
    may_confirm = threading.Event()
    with sending_a_mail(tmp_path, empty_data, may_confirm) as server:
        server.process.terminate()
        wait_until(lambda: not responds(f"{server.address}/health"))
        with pytest.raises(TimeoutError):
            wait_until(lambda: not server.process.is_running, seconds=2)

        may_confirm.set()

        assert server.process.wait() == 0
    assert execute(server, _COUNT_MAILS_SQL) == [(0, None)]


@pytest.mark.long
def test_a_mail_that_outlasts_the_stop_is_due_at_once(tmp_path: Path, empty_data: Path) -> None:
    with sending_a_mail(tmp_path, empty_data, threading.Event()) as server:
        server.process.terminate()

        assert server.process.wait() == 0
    assert server.process.find_in_log("(took too long to stop)")
    assert execute(server, _COUNT_MAILS_SQL) == [(1, 1)]

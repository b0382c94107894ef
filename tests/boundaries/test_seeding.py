"""Starts of a server on a site that is in use."""

import sqlite3
from contextlib import closing
from pathlib import Path

import httpx
import pytest

from tests.support.servers.serving import start

DORA = {"email": "dora@example.org", "username": "dora", "password": "pass123"}


def serve_once(command: str, folder: Path, *options: str) -> tuple[int, bool]:
    """The number of accounts after dora tried to register, and whether the log names alice."""
    server = start(command, folder, *options)
    with server:
        httpx.post(f"{server.address}/users/register", json=DORA, timeout=30)
        if command == "serve":
            server.process.wait_until(lambda: server.process.find_in_log("(The data is in)"))
    with closing(sqlite3.connect(server.data / "db.sqlite3")) as database:
        (accounts,) = database.execute("SELECT count(*) FROM accounts_user").fetchone()
    return accounts, bool(server.process.find_in_log("(Log in as alice)"))


@pytest.mark.long
@pytest.mark.slow
def test_a_site_with_an_account_gets_the_demo_only_by_the_flag(tmp_path: Path) -> None:
    assert serve_once("serve", tmp_path, "--no-seed") == (1, False)
    assert serve_once("serve", tmp_path) == (1, False)
    assert serve_once("runserver", tmp_path, "--noreload") == (1, False)
    assert serve_once("serve", tmp_path, "--seed") == (15, True)

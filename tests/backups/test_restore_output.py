"""Tests the messages that `restore` prints while it works."""

import os
import pty
import subprocess
from contextlib import suppress
from pathlib import Path

import pytest

from tests.backups.installations import Installation
from tests.support.commands import ROOT

pytestmark = [pytest.mark.slow, pytest.mark.demo]

_ADD_EMPTY_EVENT_SQL = """
INSERT INTO messaging_outboxevent (id, routing_key, body, created_at, published_at)
VALUES (7, 'tweet.liked', '{}', '2999-01-01', '2999-01-01')
"""


def test_a_terminal_shows_how_many_tweets_are_indexed(source: Installation, tmp_path: Path) -> None:
    source.succeed("backup", tmp_path / "backups")
    command = [*Installation(tmp_path / "new")._command({}), "restore", tmp_path / "backups"]
    terminal, other_end = pty.openpty()

    shown = b""
    with subprocess.Popen(
        command, cwd=ROOT, stdout=subprocess.DEVNULL, stderr=other_end
    ) as restore:
        os.close(other_end)
        with suppress(OSError):  # Linux reports the end of the output as an error
            while output := os.read(terminal, 4096):
                shown += output
    os.close(terminal)

    assert restore.returncode == 0
    assert b"tweets up to 20" in shown


def test_an_unreadable_event_is_named_and_deleted(source: Installation, tmp_path: Path) -> None:
    source.query(_ADD_EMPTY_EVENT_SQL)
    source.succeed("backup", tmp_path / "backups")
    new = Installation(tmp_path / "new")

    result = new.run("restore", tmp_path / "backups")

    assert result.returncode == 0, result.stderr
    assert "deleted 1 unreadable event from the outbox" in result.stderr
    assert "tweet.liked 7 is unreadable: tweet_id is missing" in result.stderr
    assert new.query("SELECT id FROM messaging_outboxevent WHERE id = 7") == set()

"""Backups of PostgreSQL, and the move to it from SQLite."""

import re
import subprocess
import tempfile
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path

import psycopg2
import pytest
import redis
from django.conf import settings

from common.storage.checksums import hash_file
from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.stack import pgbouncer
from messaging.broker import Message, broker
from tests.backups.installations import Installation, list_backups, owned_database
from tests.formats import postgresql
from tests.support.plugins.programs import environment_with, need_default_servers, require_program
from twitter_project.settings.local_keys import keys

pytestmark = [pytest.mark.slow, pytest.mark.real, pytest.mark.long]

NAMES = "SELECT username FROM accounts_user"
RENAME = "UPDATE accounts_user SET username = 'later' WHERE username = 'alice'"


@pytest.fixture
def installation(empty_postgresql: str, tmp_path: Path) -> Installation:
    installation = Installation(tmp_path / "site", DATABASE_URL=empty_postgresql)
    installation.unpack()
    return installation


def path_with(folder: Path, name: str, script: str) -> str:
    """A PATH on which the script stands before the real program, which it has as $REAL."""
    folder.mkdir(exist_ok=True)
    (folder / name).write_text(f"#!/bin/sh\nREAL={require_program(name)}\n{script}\n")
    (folder / name).chmod(0o755)
    return f"{folder}:{environment_with(name)['PATH']}"


def test_a_failing_pg_dump_changes_no_backup(installation: Installation, tmp_path: Path) -> None:
    folder, scripts = tmp_path / "backups", tmp_path / "bin"
    logging = path_with(scripts, "pg_dump", f'echo "$@" >> {tmp_path}/words; exec $REAL "$@"')
    installation.succeed("backup", folder, PATH=logging)
    before = list_backups(folder)
    assert "hush-hush" not in (tmp_path / "words").read_text()

    assert "pg_dump is not on PATH" in installation.fail("backup", folder, PATH=str(tmp_path))
    older = path_with(scripts, "pg_dump", "echo 'pg_dump (PostgreSQL) 9.6.1'")
    assert "has version 9" in installation.fail("backup", folder, PATH=older)
    failing = path_with(scripts, "pg_dump", '$REAL "$@" | head -c 999; echo oops >&2; exit 1')
    assert "oops" in installation.fail("backup", folder, "--keep=1", PATH=failing)
    assert list_backups(folder) == before


def test_a_restore_that_is_refused_or_fails_keeps_the_old_data(
    installation: Installation, tmp_path: Path
) -> None:
    command = "restore", tmp_path / "backups", "--replace"
    installation.succeed("backup", tmp_path / "backups")
    installation.query(RENAME)

    with closing(psycopg2.connect(installation.variables["DATABASE_URL"])):
        assert "stop all processes" in installation.fail(*command)
    cut = path_with(tmp_path / "bin", "pg_restore", '$REAL "$@" | head -c 70000; exit 1')
    assert "pg_restore failed" in installation.fail(*command, PATH=cut)
    killed = path_with(
        tmp_path / "other", "pg_dump", '[ "$1" = --version ] && exec $REAL "$@"; exit 1'
    )
    assert "--no-undo" in installation.fail(*command, PATH=killed)
    assert "set DATABASE_URL" in installation.fail(*command, DATABASE_URL="")
    with owned_database("shop") as shop:
        postgresql.query(shop, "CREATE TABLE orders (id int)")
        assert "another application" in installation.fail(*command, DATABASE_URL=shop)

    assert ("later",) in installation.query(NAMES)
    assert list_backups(installation.data / "replaced") == []


@pytest.mark.parametrize("has_new_format", [True, False])
def test_a_dump_of_a_newer_postgresql_is_refused_only_if_it_is_unreadable(
    has_new_format: bool, installation: Installation, tmp_path: Path
) -> None:
    folder = tmp_path / "backups"
    installation.succeed("backup", folder)
    [file] = folder.glob("*/databases/default.dump")
    old_dump, old_digest = file.read_bytes(), hash_file(file)
    dump = bytearray(re.sub(rb"(?<=\0\0\0)\d\d(?=\.\d)", b"99", old_dump, count=2))
    if has_new_format:
        dump[len(b"PGDMP") + 1] = 99  # the minor version of the format
    file.write_bytes(dump)
    sums = file.parents[1] / "SHA256SUMS"
    sums.write_text(sums.read_text().replace(old_digest, hash_file(file)))

    result = installation.run("restore", folder, "--replace")

    assert result.returncode == has_new_format
    assert ("(postgresql-client-99 on Debian)" in result.stderr) is has_new_format
    assert ("Copying the media files" in result.stdout) is not has_new_format


def test_pgbouncer_is_refused(tmp_path: Path) -> None:
    need_default_servers()
    port = ports.find_free()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        pgbouncer.configure(folder, port)
        command = [require_program("pgbouncer"), folder / "pgbouncer.ini"]
        pooler = stack.enter_context(subprocess.Popen(command, stderr=subprocess.DEVNULL))
        stack.callback(pooler.kill)
        wait_until(lambda: ports.accepts_connections(port))
        pooled = pgbouncer.through_pgbouncer({"DATABASE_URL": settings.DATABASE_URL}, port)

        error = Installation(tmp_path, **pooled).fail("backup", tmp_path / "backups")

    assert "DATABASE_URL: leads to a pooler" in error


def test_sqlite_of_an_old_version_moves_with_its_ids_and_sequences(
    empty_postgresql: str, tmp_path: Path, db: None
) -> None:
    site = Installation(tmp_path / "site")
    site.unpack(format=1)
    site.query("UPDATE sqlite_sequence SET seq = 5000 WHERE name = 'tweets_like'")
    rows = ["SELECT id, content FROM tweets_tweet", "SELECT id, user_id FROM tweets_like", NAMES]
    before = [site.query(statement) for statement in rows]
    site.succeed("backup", tmp_path / "backups")

    site.variables["DATABASE_URL"] = empty_postgresql
    site.succeed("restore", tmp_path / "backups", "--replace")

    assert [site.query(statement) for statement in rows] == before
    assert site.query("SELECT nextval(pg_get_serial_sequence('tweets_like', 'id'))") == {(5001,)}
    assert postgresql.read_schema(empty_postgresql) == postgresql.read_schema(settings.DATABASE_URL)
    with pytest.raises(psycopg2.Error, match="append-only"):
        site.query("DELETE FROM moderation_logentry")
    assert not (site.data / "db.sqlite3").exists()
    site.succeed("backup", tmp_path / "backups")


def test_several_databases_are_backed_up_and_restored(
    source: Installation, empty_postgresql: str, tmp_path: Path
) -> None:
    source.succeed("backup", tmp_path / "backups")
    with owned_database("tweets") as tweets:
        site = Installation(
            tmp_path / "site", DATABASE_URL=empty_postgresql, TWEETS_DATABASE_URL=tweets
        )
        site.succeed("restore", tmp_path / "backups")
        site.succeed("backup", tmp_path / "backups")
        postgresql.query(tweets, "UPDATE tweets_tweet SET content = 'later' WHERE content <> ''")
        command = "restore", tmp_path / "backups", "--replace"

        assert "TWEETS_DATABASE_URL" in site.fail(*command, TWEETS_DATABASE_URL="")
        site.succeed(*command)

        statement = "SELECT id, content FROM tweets_tweet"
        assert postgresql.query(tweets, statement) == source.query(statement)
        assert site.succeed("audit", "--wait=0").splitlines()[-1] == "no differences"


def test_only_the_sites_keys_leave_redis(
    source: Installation, own_redis: redis.Redis, tmp_path: Path
) -> None:
    source.variables |= {"REDIS_URL": settings.REDIS_URL, "RATE_LIMITS": "on"}
    with source.serve() as site:
        site.log_in("bob")
        site.post("bob", "#snow")
        for path in ("/feed", "/trends", "/users/me/suggestions", "/search?q=has:media"):
            site.do("bob", "GET", path)
        site.ask("bob", "POST", "/live/tickets")
        source.succeed("backup", tmp_path / "backups")
    own_redis.mset({":1:totals": 1, ":1:candidates:7:5": 1})  # only larger sites have both
    others = {b"celery", b"user:alice", b":1:basket"}
    own_redis.mset(dict.fromkeys(others, 1))
    used = own_redis.keys()
    assert len(used) > 20
    for key in used:
        own_redis.set(key, "stale")

    source.succeed("restore", tmp_path / "backups", "--replace")

    assert {
        key for key, value in zip(used, own_redis.mget(used), strict=True) if value == b"stale"
    } == others


def test_a_restore_on_a_new_server_turns_off_snapshots(
    source: Installation, own_redis: redis.Redis, tmp_path: Path
) -> None:
    source.env.write_text("SITE_NAME=Tea\n")
    source.succeed("backup", tmp_path / "backups", ENV_FILE=str(source.env))
    own_redis.flushall()
    own_redis.config_set("save", "3600 1")
    new = Installation(tmp_path / "new", REDIS_URL=settings.REDIS_URL)

    new.succeed("restore", tmp_path / "backups", ENV_FILE=str(new.env))

    assert own_redis.config_get("save") == {"save": ""}


def test_a_queued_deletion_does_not_reach_the_restored_account(
    source: Installation, tmp_path: Path, empty_queues: None
) -> None:
    source.variables["RABBITMQ_URL"] = settings.RABBITMQ_URL
    source.succeed("backup", tmp_path / "backups")
    tweets = source.query("SELECT id FROM tweets_tweet")
    deletion = Message(message_id="1", routing_key="user.deleted", body=b"{}", timestamp=0)
    broker().publish([deletion, replace(deletion, queue="tweet_counters.dead")])

    ended = source.run("restore", tmp_path / "backups", "--replace")

    assert (ended.returncode, "dead letter" in ended.stderr) == (0, False), ended.stderr
    assert [broker().depth(name) for name in ("tweet_counters", "tweet_counters.dead")] == [0, 0]
    assert source.query("SELECT id FROM tweets_tweet") == tweets


def test_the_demo_moves_to_production_without_its_log_ins_and_with_statistics(
    empty_postgresql: str, own_redis: redis.Redis, tmp_path: Path
) -> None:
    demo = Installation(tmp_path / "demo")
    demo.succeed("migrate_databases")
    demo.succeed("seed_demo", "--admin")
    demo.succeed("backup", tmp_path / "backups")
    secrets = keys(demo.data / "keys.json")  # so the other sessions may stay
    site = Installation(
        tmp_path / "site",
        DJANGO_SETTINGS_MODULE="twitter_project.settings.prod",
        DATABASE_URL=empty_postgresql,
        REDIS_URL=settings.REDIS_URL,
        SINGLE_PROCESS="on",
        ALLOWED_HOSTS="club.example",
        SITE_URL="https://127.0.0.1:1",  # `doctor` requests it
        SECRET_KEY=secrets["secret_key"],
        JWT_SIGNING_KEY=secrets["signing_key"],
        JWT_VERIFYING_KEY=secrets["verifying_key"],
    )

    restored = site.run("restore", tmp_path / "backups", "--keep-sessions")

    assert restored.returncode == 0, restored.stderr
    for output in (restored.stderr, site.run("doctor").stdout):
        assert "the demo's password: alice, bob, " in output
        assert "changepassword" in output
    assert site.query("SELECT session_epoch FROM accounts_user") == {(1,)}
    assert site.query("SELECT relname FROM pg_stat_user_tables WHERE last_analyze IS NULL") == set()

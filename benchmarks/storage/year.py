"""Runs each day's activities through the real workers, handlers and pruning."""

import json
import sqlite3
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast
from unittest.mock import patch

from django.conf import settings
from django.core.management import call_command
from django.db import connection
from django.utils import timezone

from benchmarks import federating
from benchmarks.storage.servers import Servers
from common.database.transactions import execute
from common.outgoing import client as outgoing
from deploy.local import claims
from federation.models import Actor, Incoming, Lane, Refusal
from federation.protocol.incoming import read_activity
from federation.services.fetching import Fetcher
from federation.services.inbox import admitting, receiving
from federation.services.remote import actors, downloading, refreshing
from federation.services.remote.unused_people import prune_people
from federation.services.runner import Runner
from media.services.claims import confirm_claims
from media.services.pruning import prune_media
from messaging import relay
from messaging.broker import broker, dead_queue
from messaging.pairing import storage
from messaging.pruning import prune_batch
from messaging.worker import workers
from search.index import index
from tweets.models import RemoteTweet
from tweets.services.remote_pruning import prune_remote_posts

# Only every third day is simulated. The periods after which rows expire are the real ones.
DAYS_PER_STEP = 3
_DAYS_PER_MONTH = 30

# The maps of free space and visibility are left out, because their minimum size must not be scaled.
_SIZES_SQL = """
SELECT relname, pg_relation_size(relid) + (
    SELECT sum(pg_relation_size(indexrelid))::bigint FROM pg_index WHERE indrelid = relid
) FROM pg_stat_user_tables
"""
# The relay takes this time from the database's clock, which is not simulated.
_PUBLISHED_SQL = (
    "UPDATE messaging_outboxevent SET published_at = created_at WHERE published_at < created_at"
)


def main(file: Path) -> None:
    with claims.claim([claims.Database(settings.DATABASE_URL, is_temporary=True)]):
        call_command("migrate", verbosity=0)
        storage.may_delete()  # gives the empty storage this site's id
        index().prepare()
        execute("tweets", "SET synchronous_commit = off", [])
        connection.close_at = None
        file.write_text(json.dumps(list(_simulate())))
        connection.close()


def _simulate() -> Iterator[dict[str, tuple[int, int]]]:
    """Yields the sizes at the start, and after each month."""
    servers = Servers()
    client = cast(outgoing.Client, servers)
    runners: list[Runner[Any]] = [
        Runner(module.WORK, client) for module in (receiving, refreshing, downloading)
    ]
    list(actors.resolve(servers.add_person()["id"], Fetcher(client)))
    actor = Actor.objects.get()
    federating.write_following({federating.write_author("reader"): [actor]})
    yield _measure()
    for day in range(DAYS_PER_STEP, 12 * _DAYS_PER_MONTH + 1, DAYS_PER_STEP):
        with _clock_ahead(timedelta(days=day)):
            for document in servers.list_day(actor.uri, has_image=day % 5 == 0):
                activity = read_activity(document)._asdict()
                admitting.add_verified(
                    Incoming(fingerprint=document["id"], signer=actor, activity=activity)
                )
            for runner in runners:
                while runner.step():
                    pass
                _handle_events()
            _prune()
        if day % 2 == 0:  # a fifth of the posts has been replaced, so autovacuum would run
            execute("tweets", "VACUUM", [])
        if day % _DAYS_PER_MONTH == 0:
            _check()
            yield _measure()


@contextmanager
def _clock_ahead(offset: timedelta) -> Iterator[None]:
    """Moves `timezone.now` and the time in new ids."""
    nanoseconds = int(offset.total_seconds()) * 10**9
    with (
        patch(
            "django.utils.timezone.datetime",
            SimpleNamespace(now=lambda tz: datetime.now(tz) + offset),
        ),
        patch("common.ids.time", SimpleNamespace(time_ns=lambda: time.time_ns() + nanoseconds)),
    ):
        yield


def _handle_events() -> None:
    while relay.relay_all(broker()) + sum(map(broker().run_once, workers().values())):
        pass


def _prune() -> None:
    confirm_claims()
    while RemoteTweet.objects.filter(check_at__lte=timezone.now()).exists():
        prune_remote_posts()
    prune_people()
    _handle_events()
    prune_media()
    execute("tweets", _PUBLISHED_SQL, [])
    prune_batch("default")


def _check() -> None:
    if problems := [*Refusal.objects.all(), *Lane.objects.all()]:
        sys.exit(f"some work was not done: {problems}")
    if any(broker().depth(dead_queue(worker.queue)) for worker in workers().values()):
        sys.exit("a handler has failed")


def _measure() -> dict[str, tuple[int, int]]:
    """Returns the rows and bytes by table. The search index and the files are only counted."""
    sizes = {
        table: (execute("tweets", f"SELECT count(*) FROM {table}", [])[0][0], size)
        for table, size in execute("tweets", _SIZES_SQL, [])
    }
    with closing(sqlite3.connect(settings.SEARCH_INDEX["path"])) as file:
        for (table,) in file.execute(
            "SELECT name FROM sqlite_master WHERE type = 'table'"
        ).fetchall():
            sizes[f"search {table}"] = (
                file.execute(f"SELECT count(*) FROM {table}").fetchone()[0],
                0,
            )
    return sizes | {"files": (sum(map(Path.is_file, Path(settings.MEDIA_ROOT).rglob("*"))), 0)}

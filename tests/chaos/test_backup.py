"""`backup` and `restore` of a system of many processes, with RabbitMQ and Elasticsearch."""

import random
import re
import subprocess
import threading
from collections.abc import Iterator
from dataclasses import replace

import httpx
import psycopg2
import pytest

from deploy.local.conditions import wait_until
from deploy.services.servers import DATABASE, PASSWORD, USER
from tests.chaos.deployment import Deployment, process_component
from tests.chaos.load import Person
from tests.chaos.newcomers import Newcomers
from tests.chaos.people import SHORT_NODES, seed_people
from tests.chaos.verdict import find_wrong_writes, wait_until_idle
from tests.support.plugins.programs import environment_with, require_program

pytestmark = pytest.mark.chaos

PEOPLE = 4
TWEETS = 20  # posted before the dump, and again while it runs


@pytest.fixture
def restored(deployment: Deployment) -> Iterator[Deployment]:
    """A second system on the same servers, with a database, index and vhost of its own."""
    environment = deployment.environment | {
        "DATABASE_URL": deployment.targets.postgres_url.replace(DATABASE, "restored_test"),
        "REDIS_URL": f"redis://127.0.0.1:{deployment.targets.redis_port}/1",
        "RABBITMQ_URL": deployment.environment["RABBITMQ_URL"].replace("%2F", "restored"),
        "ELASTICSEARCH_INDEX": "restored",
        "DATA_DIR": str(deployment.folder / "restored_data"),
        "MEDIA_DIR": str(deployment.folder / "restored_test_media"),
        # the first system's gRPC servers use another database
        "USERS_GRPC": "",
        "TWEETS_GRPC": "",
    }
    parts = [
        process_component(deployment.folder, environment, f"restored {command}", command)
        for command in (
            "run_outbox_relay",
            "run_feed_worker",
            "run_search_worker",
            "run_tweets_worker",
            "run_notifications_worker",
            "run_media_worker",
            "run_live_worker",
        )
    ]
    with httpx.Client(
        base_url=deployment.management, auth=(USER, PASSWORD), timeout=10
    ) as management:
        management.put("/vhosts/restored", json={}).raise_for_status()
        yield replace(
            deployment,
            environment=environment,
            components=parts,
            targets=replace(deployment.targets, postgres_url=environment["DATABASE_URL"]),
        )
        for part in parts:
            part.end()
        management.delete("/vhosts/restored").raise_for_status()


def test_a_backup_under_load_restores_everything(
    deployment: Deployment, restored: Deployment
) -> None:
    names = seed_people(deployment, random.Random(1), SHORT_NODES)
    stop = threading.Event()
    people = [
        Person(number, name, deployment, stop, word="Backup", seed=1)
        for number, name in enumerate(names[:PEOPLE])
    ]
    for person in people:
        person.sign_in()
        person.start()
    newcomers = Newcomers(deployment, stop, seed=1)
    newcomers.start()

    def posted() -> int:
        return sum(len(person.ledger.posted) for person in people)

    wait_until(lambda: posted() >= TWEETS and any(one.ledger.media_urls for one in people), 60)
    wait_until(lambda: newcomers.rounds or newcomers.unexpected, 60)
    # Jobs go on in the restored system.
    kept = {one for one in newcomers.acknowledged.copy() if one[0] not in ("export", "import")}
    before = {text for person in people for text in person.ledger.posted}
    backups = str(deployment.folder / "backups")
    succeed(with_programs(deployment), "backup", backups)
    wait_until(lambda: posted() >= len(before) + TWEETS, 60)
    stop.set()
    for thread in (*people, newcomers):
        thread.join(60)

    create = ["createdb", f"--maintenance-db={deployment.targets.postgres_url}", "restored_test"]
    subprocess.run([require_program(create[0]), *create[1:]], check=True, cwd="/")
    succeed(with_programs(restored), "restore", backups)
    assert succeed(restored, "audit", "--wait", "1").splitlines()[-1] == "no differences"

    acknowledged = {
        text
        for person in people
        for text, id in person.ledger.posted.items()
        if text in before and id not in person.ledger.deletions_tried
    }
    rows = restored.query("SELECT content FROM tweets_tweet WHERE content LIKE 'Backup %'")
    assert len(acknowledged) >= TWEETS / 2
    assert acknowledged <= {text for (text,) in rows}

    assert restored.query("SELECT id FROM media_media WHERE state = 'ready'")

    for part in restored.components:
        part.start()
    wait_until_idle(restored)
    ids = restored.query("SELECT id FROM accounts_user")
    succeed(restored, "rebuild_feed", *(str(id) for (id,) in ids))

    assert find_wrong_writes(restored, newcomers, kept) == []
    with pytest.raises(psycopg2.Error):  # the log's triggers are restored, too
        restored.execute("DELETE FROM moderation_logentry")
    audit = succeed(restored, "audit", "--wait", "1")
    assert audit.splitlines()[-1] == "no differences"
    [(num_users,)] = restored.query("SELECT count(*) FROM accounts_user")
    assert f"timelines: {num_users} timelines" in audit
    assert int(re.findall(r"search: (\d+) documents", audit)[0]) >= 2 * len(rows)


def with_programs(deployment: Deployment) -> Deployment:
    path = environment_with("pg_dump")["PATH"]
    return replace(deployment, environment=deployment.environment | {"PATH": path})


def succeed(deployment: Deployment, *arguments: str) -> str:
    ended = deployment.manage(*arguments)
    assert ended.returncode == 0, (arguments, ended.stdout, ended.stderr)
    return ended.stdout

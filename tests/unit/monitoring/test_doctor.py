"""`manage.py doctor`: the problem that it reports for each fault."""

import time
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager
from datetime import timedelta
from pathlib import Path

import pika
import pytest
import redis
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone
from elasticsearch import Elasticsearch
from pytest_django import Settings

from accounts.models import User
from common.ids import new_id
from common.live import presence
from deploy.local.conditions import wait_until
from grpc_services.channels import channel
from media.models import Media, State
from messaging.models import OutboxEvent, QueuedMessage, RefusedMessage
from search import documents
from tests.support.channels import CLOSED_PORT, network
from tests.support.commands import run
from tests.support.features.live import Client, live_process
from tests.support.servers.proxy import rabbitmq_proxy
from tests.support.servers.rabbitmq import BLOCKED, PUBLISH
from tweets.models import Recount
from twitter_project.settings.local_keys import keys
from upkeep.doctor.configuration import check_secrets
from upkeep.doctor.databases import check_database
from upkeep.doctor.findings import Finding, check_version, compare_clock
from upkeep.doctor.live import check_live
from upkeep.doctor.rabbitmq import check_rabbitmq
from upkeep.doctor.redis import check_redis
from upkeep.doctor.runner import run_checks
from upkeep.doctor.servers import ELASTICSEARCH_VERSIONS, check_elasticsearch, check_grpc
from upkeep.doctor.storage import check_storage


@contextmanager
def new_channels() -> Iterator[None]:
    channel.cache_clear()
    yield
    channel("accounts").close()
    channel.cache_clear()


@pytest.fixture
def separate_processes(settings: Settings) -> None:
    """Configures a site with RabbitMQ. The checks that use this fixture do not connect to it."""
    settings.RABBITMQ_URL = settings.RABBITMQ_URL or "amqp://127.0.0.1:1/"


def problems(findings: Iterable[Finding]) -> list[Finding]:
    return [finding for finding in findings if finding.is_problem]


@pytest.mark.parametrize(
    ("setting", "url", "part"),
    [
        ("REDIS_URL", "redis://127.0.0.1:1/0", "redis"),
        ("RABBITMQ_URL", "amqp://127.0.0.1:1/", "rabbitmq"),
        ("ELASTICSEARCH_URL", "http://127.0.0.1:1", "elasticsearch"),
    ],
)
def test_a_server_that_is_down_stops_no_other_check(
    setting: str, url: str, part: str, db: None, settings: Settings
) -> None:
    for name in ("REDIS_URL", "RABBITMQ_URL", "ELASTICSEARCH_URL"):
        setattr(settings, name, url if name == setting else None)
    settings.GRPC_TARGETS = dict.fromkeys(settings.GRPC_TARGETS)

    findings = list(run_checks())

    [problem] = problems(findings)
    assert problem.component == part
    assert "does not answer" in problem.text
    assert all("\n" not in finding.text for finding in findings)
    assert {"secrets", "accounts by gRPC", "settings"} <= {
        finding.component for finding in findings
    }


def test_a_storage_that_takes_no_files(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = tmp_path / "no folder"
    settings.MEDIA_ROOT.touch()

    [problem] = problems(check_storage())

    assert "takes no files" in problem.text


@pytest.mark.usefixtures("separate_processes")
def test_pictures_on_another_machine_and_videos_that_wait(db: None) -> None:
    Media.objects.create(id=1, user_id=1, state=State.READY, file_key="elsewhere.jpg")
    due_at = timezone.now() - timedelta(hours=1)
    Media.objects.create(id=2, user_id=1, state=State.PROCESSING, due_at=due_at)

    unshared, late = problems(check_storage())

    assert "lacks 1 of the newest pictures" in unshared.text
    assert "run_media_worker" in late.remedy


def test_a_grpc_server_that_is_down_names_its_command(settings: Settings) -> None:
    settings.GRPC_TARGETS = dict.fromkeys(settings.GRPC_TARGETS) | {"accounts": "127.0.0.1:1"}
    settings.GRPC_CHANNELS = {"accounts": network(CLOSED_PORT)}

    with new_channels():
        [problem] = problems(check_grpc())

    assert "run_grpc_server accounts" in problem.remedy


@pytest.mark.embedded
def test_an_unapplied_migration(db: None) -> None:
    (newest,) = MigrationLoader(connection).graph.leaf_nodes("tweets")
    MigrationRecorder(connection).record_unapplied(*newest)

    [problem] = problems(check_database("default"))

    assert ".".join(newest) in problem.text
    assert problem.remedy == "manage.py migrate_databases"


@pytest.mark.usefixtures("separate_processes")
def test_events_that_no_relay_publishes(db: None) -> None:
    OutboxEvent.objects.create(
        id=new_id(),
        routing_key="tests.asked",
        body="{}",
        created_at=timezone.now() - timedelta(minutes=2),
    )

    [problem] = problems(check_database("default"))

    assert "1 events in the outbox, the oldest 120 s old" in problem.text
    assert problem.remedy == "start run_outbox_relay"


@pytest.mark.parametrize(("minutes", "remedy"), [(0, ""), (2, "start run_outbox_relay")])
@pytest.mark.usefixtures("separate_processes")
def test_an_unfinished_recount(minutes: int, remedy: str, db: None) -> None:
    Recount.objects.create(due_at=timezone.now() - timedelta(minutes=minutes))

    [finding] = [one for one in check_database("default") if "recount" in one.text]

    assert (finding.remedy, finding.is_problem) == (remedy, False)


@pytest.mark.parametrize(("mode", "count"), [("require", 1), ("verify-full", 0)])
def test_an_sslmode_that_does_not_verify_the_host(
    mode: str, count: int, db: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(connection.settings_dict["OPTIONS"], "sslmode", mode)

    found = problems(check_database("default"))

    assert [problem.remedy for problem in found] == ["set sslmode=verify-full in its URL"] * count


@pytest.mark.parametrize(("skew", "is_problem"), [(0.0, False), (5.0, True), (-5.0, True)])
def test_a_wrong_clock(skew: float, is_problem: bool) -> None:
    finding = compare_clock("redis", lambda: time.time() + skew)

    assert finding.is_problem is is_problem


def test_a_short_secret_key_and_token_keys_that_are_not_a_pair(
    settings: Settings, tmp_path: Path
) -> None:
    assert problems(check_secrets()) == []
    settings.SECRET_KEY = "short"
    other = keys(tmp_path / "keys.json")["verifying_key"]
    settings.SIMPLE_JWT = {**settings.SIMPLE_JWT, "VERIFYING_KEY": other}

    assert [problem.text.split()[0] for problem in problems(check_secrets())] == [
        "SECRET_KEY",
        "JWT_SIGNING_KEY",
    ]


def test_without_a_signing_key_the_verifying_key_is_checked(settings: Settings) -> None:
    settings.SIMPLE_JWT = {**settings.SIMPLE_JWT, "SIGNING_KEY": ""}
    assert problems(check_secrets()) == []

    settings.SIMPLE_JWT = {**settings.SIMPLE_JWT, "VERIFYING_KEY": "no key"}
    assert len(problems(check_secrets())) == 1


@pytest.mark.parametrize(
    ("version", "is_problem"),
    [("8.10.4", True), ("8.11.0", False), ("9.3.0", False), ("10.0.0", True)],
)
def test_an_unsupported_version(version: str, is_problem: bool) -> None:
    lowest, below = ELASTICSEARCH_VERSIONS

    finding = check_version("elasticsearch", "Elasticsearch", version, lowest, below=below)

    assert finding.is_problem is is_problem


def test_the_command_prints_a_line_for_each_problem_and_exits_with_1(tmp_path: Path) -> None:
    answer = run("manage.py", "doctor", "--quiet", environment={"DATA_DIR": str(tmp_path)})

    assert answer.returncode == 1
    [line] = answer.stdout.splitlines()
    assert line.startswith("PROBLEM  default database: ")
    assert line.endswith(" → manage.py migrate_databases")
    assert answer.stderr.strip().endswith("1 problem found")


@pytest.mark.embedded
def test_dead_letters_of_the_embedded_broker(db: None, settings: Settings) -> None:
    settings.RABBITMQ_URL = None
    QueuedMessage.objects.create(
        queue="general_tweets.dead", message_id="1", routing_key="tweet.created", body=b"{}"
    )

    [problem] = problems(check_database("default"))

    assert (problem.component, problem.text) == ("general_tweets", "1 dead letters")
    assert problem.remedy == "manage.py dead_letters show general_tweets"


@pytest.mark.usefixtures("separate_processes")
def test_messages_that_a_full_queue_refused(db: None) -> None:
    RefusedMessage.objects.create(
        queue="search_tweets", message_id="1", routing_key="tweet.created", body=b"{}", timestamp=0
    )

    [problem] = problems(check_database("default"))

    assert problem.text == "1 messages wait until the full queue search_tweets has room"
    assert problem.remedy == "start more run_search_worker"


@pytest.mark.real
def test_dead_letters_and_a_queue_without_a_worker(empty_queues: None, settings: Settings) -> None:
    parameters = pika.URLParameters(str(settings.RABBITMQ_URL))
    with closing(pika.BlockingConnection(parameters)) as broker:
        channel = broker.channel()
        channel.confirm_delivery()
        channel.basic_publish("", "general_tweets.dead", b"{}")

    found = {(problem.component, problem.remedy) for problem in problems(check_rabbitmq())}

    assert ("general_tweets", "manage.py dead_letters show general_tweets") in found
    assert ("search_tweets", "start run_search_worker") in found


@pytest.mark.real
def test_an_alarm_of_rabbitmq(empty_queues: None, settings: Settings) -> None:
    with rabbitmq_proxy() as (url, proxy):
        settings.RABBITMQ_URL = url
        proxy.stall(after=PUBLISH, reply=BLOCKED)
        findings = check_rabbitmq()

        problem = next(finding for finding in findings if finding.is_problem)

        proxy.resume()
        assert problems(findings)  # it checks the queues nevertheless
    assert problem.text == "RabbitMQ takes no messages: low on memory"
    assert "rabbitmqctl status" in problem.remedy


@pytest.mark.real
def test_the_version_of_elasticsearch_is_printed() -> None:
    finding = next(check_elasticsearch())

    assert finding.text.startswith("Elasticsearch 8.")
    assert not finding.is_problem


@pytest.mark.real
def test_an_index_without_its_template(settings: Settings) -> None:
    settings.ELASTICSEARCH_INDEX = "doctor-has-none"

    [problem] = problems(check_elasticsearch())

    assert problem.component == "doctor-has-none"
    assert problem.remedy == "start run_search_worker"


@pytest.mark.real
def test_an_index_without_newer_fields(settings: Settings) -> None:
    name = settings.ELASTICSEARCH_INDEX = f"{settings.ELASTICSEARCH_INDEX}_of_doctor"
    with Elasticsearch(settings.ELASTICSEARCH_URL) as client:
        client.indices.put_index_template(
            name=name, **documents.template() | {"index_patterns": [f"{name}-later"]}
        )
        client.indices.create(index=name, mappings={"properties": {"content": {"type": "text"}}})
        try:
            [problem] = problems(check_elasticsearch())
        finally:
            client.indices.delete(index=name)
            client.indices.delete_index_template(name=name)

    assert problem.remedy == "start run_search_worker"


@pytest.mark.real
def test_a_redis_that_evicts(own_redis: redis.Redis, settings: Settings) -> None:
    own_redis.config_set("maxmemory-policy", "allkeys-lru")
    assert problems(check_redis()) == []  # without a limit it never evicts
    own_redis.config_set("maxmemory", "100mb")

    [problem] = problems(check_redis())

    assert "allkeys-lru" in problem.text
    assert "noeviction" in problem.remedy


@pytest.mark.real
def test_a_redis_that_cannot_write_its_snapshots(
    own_redis: redis.Redis, tmp_path: Path, settings: Settings
) -> None:
    tmp_path.rmdir()
    own_redis.bgsave()
    wait_until(lambda: own_redis.info("persistence")["rdb_last_bgsave_status"] == "err")

    [problem] = problems(check_redis())

    assert "can't write to its disk" in problem.text


@pytest.mark.usefixtures("separate_processes")
def test_live_updates_that_nobody_serves(
    transactional_db: None, alice: User, settings: Settings
) -> None:
    settings.REDIS_URL = settings.REDIS_URL or "redis://embedded/0"
    presence.expect(alice.id)  # a page was opened
    [problem] = check_live()
    assert "run_live_server" in problem.remedy

    with live_process() as process:
        assert Client(process, alice).next()["event"] == "subscribed"
        assert problems(check_live()) == []

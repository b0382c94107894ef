"""Tests and benchmarks delete only data that is theirs."""

from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

import pika
import psycopg2
import pytest
import redis
from django.conf import settings
from elasticsearch import Elasticsearch

from deploy.local import claims
from deploy.local.conditions import wait_until
from deploy.local.errors import DeployError
from tests.support.commands import run
from tests.support.plugins.own_data import MAX_WORKERS, worker_variables

pytestmark = pytest.mark.real

# A store that is missing or empty, and a function that writes to it as another program would.
Sample = tuple[claims.Store, Callable[[], None]]


def name_own() -> str:
    """No other worker of pytest-xdist has this name."""
    return f"{settings.ELASTICSEARCH_INDEX}_claims"


def with_own_path(url: str) -> str:
    return urlsplit(url)._replace(path=f"/test_{name_own()}").geturl()


@pytest.fixture
def database() -> Iterator[Sample]:
    temporary = claims.Database(with_own_path(settings.DATABASE_URL), is_temporary=True)
    store = replace(temporary, is_temporary=False)

    def write() -> None:
        with closing(psycopg2.connect(store.url)) as connection, connection:
            connection.cursor().execute("CREATE TABLE orders (id integer)")

    yield store, write
    temporary.release()


@pytest.fixture
def redis_database(own_redis: redis.Redis) -> Sample:
    return claims.RedisDatabase(settings.REDIS_URL), lambda: own_redis.set("order", 1)


@pytest.fixture
def virtual_host() -> Iterator[claims.Queues]:
    temporary = claims.Queues(with_own_path(settings.RABBITMQ_URL), is_temporary=True)
    assert temporary.is_free()
    temporary.mark()
    yield replace(temporary, is_temporary=False)
    temporary.release()


@pytest.fixture
def queues(virtual_host: claims.Queues) -> Sample:
    def write() -> None:
        with pika.BlockingConnection(pika.URLParameters(virtual_host.url)) as connection:
            channel = connection.channel()
            channel.confirm_delivery()
            channel.queue_declare("general_tweets", durable=True)
            channel.basic_publish("", "general_tweets", b"{}")

    return virtual_host, write


@pytest.fixture
def index() -> Iterator[Sample]:
    store = claims.Index(settings.ELASTICSEARCH_URL, name_own())

    def write() -> None:
        """To the index of a rebuild, and before searches find it."""
        with Elasticsearch(store.url, request_timeout=30) as client:
            client.index(index=f"{store.name}-2026", document={"order": 1})

    yield store, write
    store.mark()
    store.release()


@pytest.mark.parametrize("kind", ["database", "redis_database", "queues", "index"])
def test_a_store_is_free_while_it_is_empty_or_marked(
    kind: str, request: pytest.FixtureRequest
) -> None:
    store, write = request.getfixturevalue(kind)
    assert store.is_free()

    store.mark()
    write()
    assert store.is_free()  # as after a killed run

    store.release()
    assert store.is_free()

    write()
    assert not store.is_free()


def test_empty_queues_with_a_consumer_are_not_free(virtual_host: claims.Queues) -> None:
    virtual_host.release()
    with pika.BlockingConnection(pika.URLParameters(virtual_host.url)) as connection:
        channel = connection.channel()
        channel.queue_declare("general_tweets", durable=True)
        assert virtual_host.is_free()

        channel.basic_consume("general_tweets", lambda *_: None)

        wait_until(lambda: not virtual_host.is_free())


def test_a_refused_claim_changes_no_store(own_redis: redis.Redis) -> None:
    own_redis.set("order", 1)
    empty = claims.RedisDatabase(settings.REDIS_URL.replace("/0", "/1"))

    with (
        pytest.raises(DeployError, match=r"the Redis database 0 \(REDIS_URL\) at .+ holds data"),
        claims.claim([empty, claims.RedisDatabase(settings.REDIS_URL)]),
    ):
        pass

    assert own_redis.keys() == [b"order"]
    assert list(own_redis.info("keyspace")) == ["db0"]


def test_a_claim_leaves_its_store_empty(own_redis: redis.Redis) -> None:
    with claims.claim([claims.RedisDatabase(settings.REDIS_URL)]):
        own_redis.set("feed:1", 1)

    assert own_redis.keys() == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    ["pytest tests/integration/ -v", pytest.param("benchmarks ndcg", marks=pytest.mark.long)],
)
def test_a_redis_with_other_data_ends_the_run_in_one_line(
    own_redis: redis.Redis, command: str
) -> None:
    own_redis.set("order", 1)
    environment = {
        "DATABASE_URL": with_own_path(settings.DATABASE_URL) + "_bench",
        "REDIS_URL": settings.REDIS_URL,
        "RABBITMQ_URL": settings.RABBITMQ_URL,
        "ELASTICSEARCH_URL": settings.ELASTICSEARCH_URL,
    }
    if command.startswith("benchmarks"):
        environment["RABBITMQ_URL"] = with_own_path(settings.RABBITMQ_URL) + "_bench"

    answer = run("-m", *command.split(), environment=environment)

    assert answer.returncode != 0
    lines = answer.stderr.strip().splitlines()
    [line] = [line for line in lines if not line.startswith("ndcg ")]  # without its progress bar
    assert f"(REDIS_URL) at {urlsplit(settings.REDIS_URL).netloc} holds data" in line
    assert own_redis.keys() == [b"order"]


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.parametrize(
    ("module", "refusal"),
    [("settings.test", "(REDIS_URL) at"), ("settings.dev", "settings.dev is not for tests")],
)
def test_a_redis_is_safe_beside_embedded_backends(
    own_redis: redis.Redis, tmp_path: Path, module: str, refusal: str
) -> None:
    own_redis.set("order", 1)
    environment = {
        "DJANGO_SETTINGS_MODULE": module,
        "DATABASE_URL": f"sqlite:///{tmp_path}/test.sqlite3",
        "REDIS_URL": settings.REDIS_URL,
        **dict.fromkeys(("RABBITMQ_URL", "ELASTICSEARCH_URL"), ""),
    }

    answer = run("-m", "pytest", "tests/unit/common/test_times.py", environment=environment)

    assert refusal in answer.stderr
    assert own_redis.keys() == [b"order"]


@pytest.mark.slow
@pytest.mark.long
def test_an_existing_sqlite_file_is_refused(tmp_path: Path) -> None:
    (file := tmp_path / "latest.sqlite3").write_text("orders")
    environment = {"DATABASE_URL": f"sqlite:///{file}"}

    answer = run("-m", "pytest", "--ds", "settings.test", environment=environment)

    assert f"{file} holds data that this run would delete" in answer.stderr
    assert file.read_text() == "orders"


def test_other_data_on_our_own_server_is_refused() -> None:
    """As that of `make stack`, or of the worker in docs/workers.md."""
    with redis.Redis.from_url(settings.REDIS_URL) as client:
        client.flushdb()
        client.set("order", 1)

    with (
        pytest.raises(DeployError, match="holds data"),
        claims.claim([claims.RedisDatabase(settings.REDIS_URL)]),
    ):
        pass


def test_no_two_further_workers_share_a_store() -> None:
    names = [worker_variables(worker) for worker in range(1, MAX_WORKERS)]

    for variable in ("DATABASE_URL", "REDIS_URL", "RABBITMQ_URL", "ELASTICSEARCH_INDEX"):
        assert len({own[variable] for own in names}) == len(names), variable

"""Creates and drops the stack's databases, virtual host, index and Redis database."""

import json
from collections.abc import Collection, Iterator
from contextlib import closing, contextmanager

import httpx
import psycopg2
import redis

from deploy.local import ports
from deploy.local.errors import DeployError
from deploy.local.rabbitmq_management import call_management_api
from deploy.services import servers
from deploy.stack.environment import RABBITMQ_URL, SERVER_PORTS, redis_url
from deploy.stack.topology import TOPOLOGIES, name_databases


def create(stack: str, databases: Collection[str]) -> None:
    """Creates the databases and the virtual host if they are missing. Existing data is kept."""
    with _postgres() as cursor:
        cursor.execute("SELECT datname FROM pg_database")
        existing = {name for (name,) in cursor.fetchall()}
        for name in sorted(set(databases) - existing):
            cursor.execute(f'CREATE DATABASE "{name}"')
    _call_rabbitmq("PUT", f"vhosts/{stack}")


def drop(stack: str, redis_db: int) -> None:
    """Drops the data of every topology."""
    databases = {
        name for topology in TOPOLOGIES for name in name_databases(topology, stack).values()
    }
    with _postgres() as cursor:
        for name in sorted(databases):
            cursor.execute(f'DROP DATABASE IF EXISTS "{name}" WITH (FORCE)')
    _call_rabbitmq("DELETE", f"vhosts/{stack}")
    index = f"{stack}-tweets"
    indexes_json = _call_elasticsearch(
        "GET", f"/{index},{index}-*?allow_no_indices=true&ignore_unavailable=true"
    )
    for index_name in json.loads(indexes_json):
        _call_elasticsearch("DELETE", f"/{index_name}")
    _call_elasticsearch("DELETE", f"/_index_template/{index}")
    with redis.Redis.from_url(redis_url(redis_db)) as client:
        client.flushdb()


@contextmanager
def _postgres() -> Iterator[psycopg2.extensions.cursor]:
    try:
        connection = psycopg2.connect(
            host=ports.LOOPBACK,
            port=SERVER_PORTS.postgres,
            user=servers.USER,
            password=servers.PASSWORD,
            dbname=servers.DATABASE,
        )
    except psycopg2.OperationalError:
        raise DeployError("PostgreSQL does not answer: start it with `make services`") from None
    connection.autocommit = True
    with closing(connection), connection.cursor() as cursor:
        yield cursor


def _call_rabbitmq(method: str, path: str) -> None:
    with _explain_errors("RabbitMQ"):
        call_management_api(RABBITMQ_URL, method, path)


def _call_elasticsearch(method: str, path: str) -> bytes:
    """Sends a request and returns the body. Deleting a missing resource is not an error."""
    url = f"http://{ports.LOOPBACK}:{SERVER_PORTS.elasticsearch}{path}"
    with _explain_errors("Elasticsearch"):
        response = httpx.request(method, url, timeout=30, trust_env=False)
        if (method, response.status_code) != ("DELETE", httpx.codes.NOT_FOUND):
            response.raise_for_status()
    return response.content


@contextmanager
def _explain_errors(server: str) -> Iterator[None]:
    try:
        yield
    except httpx.HTTPError as error:
        reason = str(error).partition("\n")[0]
        raise DeployError(f"a request to {server} failed: {reason}") from error

"""The site's role in PostgreSQL, and the fault that takes one of its privileges away."""

import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import psycopg2

from deploy.services.servers import DATABASE, PASSWORD, USER

# The servers' own role is a superuser, on which REVOKE has no effect.
ROLE = "site"
# Without these privileges, the relay, the sender of pushes and the sender of activities can take no
# work. Requests and the handlers of events do not need them, so they must go on succeeding.
BACKGROUND_PRIVILEGES = (
    ("UPDATE", "messaging_outboxevent"),
    ("UPDATE", "notifications_push"),
    ("UPDATE", "federation_delivery"),
)
# A loop may first have to wait for a server that the previous fault has killed.
_MAX_REFUSAL_WAIT_SECONDS = 30.0


def create_role(superuser_url: str) -> None:
    """Creates the role as the database's owner, as the guide for one server does."""
    execute(superuser_url, f"CREATE ROLE {ROLE} LOGIN PASSWORD '{PASSWORD}'")
    execute(superuser_url, f"ALTER DATABASE {DATABASE} OWNER TO {ROLE}")


def with_role(superuser_url: str) -> str:
    return superuser_url.replace(f"//{USER}:", f"//{ROLE}:", 1)


def execute(url: str, sql: str) -> None:
    with closing(psycopg2.connect(url, connect_timeout=5)) as connection:
        connection.autocommit = True
        with connection.cursor() as cursor:
            cursor.execute(sql)


def count_refusals(postgres_log: Path, table: str) -> int:
    """Counts the statements that PostgreSQL has refused for lack of a privilege on the table."""
    return postgres_log.read_bytes().count(f"permission denied for table {table}\n".encode())


@contextmanager
def until_refused(postgres_log: Path, table: str) -> Iterator[None]:
    """Waits after the block until PostgreSQL refuses a further statement, or the time is up."""
    count = count_refusals(postgres_log, table)
    yield
    deadline = time.monotonic() + _MAX_REFUSAL_WAIT_SECONDS
    while count_refusals(postgres_log, table) == count and time.monotonic() < deadline:
        time.sleep(0.2)

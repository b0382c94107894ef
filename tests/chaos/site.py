"""`Site`, the interface through which the load and the checks access a system on 1 or 3 hosts."""

import subprocess
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, ClassVar

import psycopg2

START_SECONDS = 180.0


@dataclass(frozen=True)
class WebServers:
    """The part of a site that its clients see."""

    # The statuses that say "try again".
    unavailable: ClassVar[tuple[int, ...]] = (503,)
    # The factor by which the pauses between the load's requests are multiplied.
    slowness: ClassVar[float] = 1.0

    webs: list[str]  # the URLs to which clients send requests


class Site(WebServers, ABC):
    folder: Path

    @property
    @abstractmethod
    def postgres_url(self) -> str: ...

    @abstractmethod
    def manage(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Runs a command and waits for its end."""

    @abstractmethod
    def list_queues(self) -> list[dict[str, Any]]:
        """Lists the queues as RabbitMQ's management API does."""

    def query(self, sql: str) -> list[tuple[Any, ...]]:
        with self._cursor() as cursor:
            cursor.execute(sql)
            rows: list[tuple[Any, ...]] = cursor.fetchall()
            return rows

    def execute(self, sql: str) -> None:
        """Runs the statement without a transaction."""
        with self._cursor() as cursor:
            cursor.execute(sql)

    def depths(self) -> dict[str, int]:
        """Returns each queue's recent number of messages, including unacknowledged messages.

        Just after its start, RabbitMQ has no count for some queues. These are reported as
        non-empty.
        """
        return {queue["name"]: int(queue.get("messages", 1)) for queue in self.list_queues()}

    @contextmanager
    def _cursor(self) -> Iterator[Any]:
        with closing(psycopg2.connect(self.postgres_url)) as connection:
            connection.autocommit = True
            with connection.cursor() as cursor:
                yield cursor

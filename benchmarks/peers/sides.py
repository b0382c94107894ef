"""Shared parts of the comparison. A side is one of the compared systems: ours or a peer."""

from collections.abc import Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from typing import Any

from benchmarks.http_load import Check, Connection, Load
from benchmarks.samples import Measure


@dataclass(frozen=True, kw_only=True)
class Side:
    name: str
    measures: Mapping[str, Measure] = field(default_factory=dict)  # by the name of a quantity


PAGE, TWEET, FANOUT = "feed page", "tweet", "fan-out"

ROUND_SECONDS = 1.0
WORKERS, THREADS, CONNECTIONS = 2, 4, 16
READER_COUNT = 100
PAGE_SIZE = 20  # tweets on a page


def send(url: str, requests: Sequence[bytes], check: Check) -> int:
    """Sends requests for one round, and returns the number of responses.

    It opens new connections each time, because the servers close idle connections.
    """
    with closing(Load(url, connections=CONNECTIONS)) as load:
        return load.run(requests, ROUND_SECONDS, check)


def fetch_json(url: str, request: bytes) -> Any:
    with closing(Connection(url)) as connection:
        return connection.fetch_json(request)

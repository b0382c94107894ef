"""Keeps ranked hits in this process's memory, for a query's later pages."""

import secrets
import threading
import time
from collections import OrderedDict
from typing import NamedTuple

from search.backends.sqlite.hits import RankedHits
from search.index import cursor_expired_error

MAX_SNAPSHOTS = 100
SNAPSHOT_SECONDS = 120.0


class _Snapshot(NamedTuple):
    expires_at: float
    ranked: RankedHits


class Snapshots:
    """An LRU cache of at most `MAX_SNAPSHOTS` snapshots. Each use extends a snapshot's expiry."""

    def __init__(self) -> None:
        self._snapshots: OrderedDict[str, _Snapshot] = OrderedDict()
        self._lock = threading.Lock()

    def add(self, ranked: RankedHits) -> str:
        """Stores the hits as a new snapshot, and returns its name."""
        name = secrets.token_urlsafe(8)
        with self._lock:
            self._put(name, ranked)
            while len(self._snapshots) > MAX_SNAPSHOTS:
                self._snapshots.popitem(last=False)
        return name

    def get(self, name: str) -> RankedHits:
        """Returns a snapshot's hits. Raises `Malformed` if the snapshot has expired."""
        with self._lock:
            snapshot = self._snapshots.pop(name, None)
            if snapshot is None or snapshot.expires_at < time.monotonic():
                raise cursor_expired_error()
            self._put(name, snapshot.ranked)
        return snapshot.ranked

    def clear(self) -> None:
        with self._lock:
            self._snapshots.clear()

    def _put(self, name: str, ranked: RankedHits) -> None:
        self._snapshots[name] = _Snapshot(time.monotonic() + SNAPSHOT_SECONDS, ranked)

"""Counts dropped activities by host and reason, for the admin and the metrics."""

from collections.abc import Mapping
from itertools import batched

from django.db import connections
from django.utils import timezone

from common.database.transactions import alias, execute
from common.observability.metrics import FEDERATION_ACTIVITIES
from federation.models import Actor, Refusal

# Anybody can make up a host's name. An unknown host is named only while the table is small, and
# only if the site could not use its key, which is how two servers usually fail to meet.
_FETCH_REASONS = ("bad_actor", "failed", "fetch_refused", "wrong_media_type")
_MAX_ROWS = 5000
_BATCH_SIZE = 500
_COUNT_SQL = """
INSERT INTO federation_refusal (host, reason, count, last_at) VALUES {rows}
ON CONFLICT (host, reason)
DO UPDATE SET count = federation_refusal.count + excluded.count, last_at = excluded.last_at
"""


def count(host: str, reason: str) -> None:
    """Counts an activity from the host that the site has dropped."""
    FEDERATION_ACTIVITIES.labels(reason).inc()
    is_named = Actor.objects.filter(host=host).exists() or (
        reason in _FETCH_REASONS and Refusal.objects.all()[:_MAX_ROWS].count() < _MAX_ROWS
    )
    add_counts({host if is_named else "": 1}, reason)


def add_counts(counts_by_host: Mapping[str, int], reason: str) -> None:
    now = connections[alias("federation")].ops.adapt_datetimefield_value(timezone.now())
    for hosts in batched(sorted(counts_by_host), _BATCH_SIZE):
        statement = _COUNT_SQL.format(rows=", ".join(["(%s, %s, %s, %s)"] * len(hosts)))
        values = [value for host in hosts for value in (host, reason, counts_by_host[host], now)]
        execute("federation", statement, values)

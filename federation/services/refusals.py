"""Counts dropped activities by host and reason, for the admin and the metrics."""

from django.db import connections
from django.utils import timezone

from common.database.transactions import alias, execute
from common.observability.metrics import FEDERATION_ACTIVITIES

_COUNT_SQL = """
INSERT INTO federation_refusal (host, reason, count, last_at)
VALUES (COALESCE((SELECT host FROM federation_actor WHERE host = %s LIMIT 1), ''), %s, 1, %s)
ON CONFLICT (host, reason)
DO UPDATE SET count = federation_refusal.count + 1, last_at = excluded.last_at
"""


def count(host: str, reason: str) -> None:
    FEDERATION_ACTIVITIES.labels(reason).inc()
    now = connections[alias("federation")].ops.adapt_datetimefield_value(timezone.now())
    execute("federation", _COUNT_SQL, [host, reason, now])

"""Counts dropped activities by host and reason, for the admin and the metrics."""

from django.db import connections
from django.utils import timezone

from common.database.transactions import alias, execute
from common.observability.metrics import FEDERATION_ACTIVITIES
from federation.models import Refusal

# Anybody can make up a host's name. An unknown host is named only while the table is small, and
# only if the site could not use its key, which is how two servers usually fail to meet.
_FETCH_REASONS = ("bad_actor", "failed", "fetch_refused", "wrong_media_type")
_MAX_ROWS = 5000
_COUNT_SQL = """
INSERT INTO federation_refusal (host, reason, count, last_at)
VALUES (COALESCE((SELECT host FROM federation_actor WHERE host = %s LIMIT 1), %s), %s, 1, %s)
ON CONFLICT (host, reason)
DO UPDATE SET count = federation_refusal.count + 1, last_at = excluded.last_at
"""


def count(host: str, reason: str) -> None:
    FEDERATION_ACTIVITIES.labels(reason).inc()
    now = connections[alias("federation")].ops.adapt_datetimefield_value(timezone.now())
    names_stranger = (
        reason in _FETCH_REASONS and Refusal.objects.all()[:_MAX_ROWS].count() < _MAX_ROWS
    )
    execute("federation", _COUNT_SQL, [host, host if names_stranger else "", reason, now])

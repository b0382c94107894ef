"""Records why activities did not arrive, for the admin and the metrics."""

from collections import Counter
from collections.abc import Iterable
from functools import partial

from django.db import connections
from django.utils import timezone

from common.batches import batched
from common.database.transactions import alias, execute, on_commit
from federation.models import Delivery, FailedAttempt
from federation.protocol import uris

MAX_ATTEMPTS_PER_HOST = 20
# The reasons for dropping a delivery, as the admin explains them.
REASONS = {
    "out_barred": "We did not send it, because the host was suspended or not allowed.",
    "out_dead": "We did not send it, because the host was dead.",
    "out_expired": "We gave up after 8 days, or after 90 for deletions and the like.",
    "out_refused": "The inbox refused it.",
    "out_skipped": "We did not send it, because it was deleted or had no reader there any more.",
}
_BATCH_SIZE = 500
_COUNT_SQL = """
INSERT INTO federation_refusal (host, reason, count, last_at) VALUES {rows}
ON CONFLICT (host, reason)
DO UPDATE SET count = federation_refusal.count + excluded.count, last_at = excluded.last_at
"""


def count(deliveries: Iterable[Delivery], reason: str) -> None:
    """Counts dropped deliveries by host, once the caller's transaction has released its lanes."""
    if counts := Counter(uris.host_of_stored(row.inbox) for row in deliveries):
        on_commit("federation", partial(_write_counts, counts, reason))


def _write_counts(counts: Counter[str], reason: str) -> None:
    now = connections[alias("federation")].ops.adapt_datetimefield_value(timezone.now())
    for batch in batched(sorted(counts), _BATCH_SIZE):
        statement = _COUNT_SQL.format(rows=", ".join(["(%s, %s, %s, %s)"] * len(batch)))
        values = [value for host in batch for value in (host, reason, counts[host], now)]
        execute("federation", statement, values)


def record_attempt(delivery: Delivery, error: str, outcome: FailedAttempt.Outcome) -> None:
    host = uris.host_of_stored(delivery.inbox)
    attempts = FailedAttempt.objects.filter(host=host)
    attempts.create(
        host=host, inbox=delivery.inbox, kind=delivery.kind, error=error, outcome=outcome
    )
    attempts.filter(id__in=attempts.order_by("-id").values("id")[MAX_ATTEMPTS_PER_HOST:]).delete()
    if outcome == FailedAttempt.Outcome.REFUSED:
        count([delivery], "out_refused")

"""Records why activities did not arrive, for the admin and the metrics."""

from collections import Counter
from collections.abc import Iterable
from functools import partial

from django.utils.translation import gettext_noop

from common.database.transactions import on_commit
from federation.models import Delivery, FailedAttempt
from federation.protocol import uris
from federation.services import refusals

MAX_ATTEMPTS_PER_HOST = 20
# The reasons for dropping a delivery, as the admin explains them.
REASONS = {
    "out_barred": gettext_noop(
        "We did not send it, because the host was suspended or not allowed."
    ),
    "out_dead": gettext_noop("We did not send it, because the host was dead."),
    "out_expired": gettext_noop("We gave up after 8 days, or after 90 for deletions and the like."),
    "out_refused": gettext_noop("The inbox refused it."),
    "out_skipped": gettext_noop(
        "We did not send it, because it was deleted or had no reader there any more."
    ),
}


def count(deliveries: Iterable[Delivery], reason: str) -> None:
    """Counts dropped deliveries by host, once the caller's transaction has released its lanes."""
    if counts := Counter(uris.host_of_stored(row.inbox) for row in deliveries):
        on_commit("federation", partial(refusals.add_counts, counts, reason))


def record_attempt(delivery: Delivery, error: str, outcome: FailedAttempt.Outcome) -> None:
    host = uris.host_of_stored(delivery.inbox)
    attempts = FailedAttempt.objects.filter(host=host)
    attempts.create(
        host=host, inbox=delivery.inbox, kind=delivery.kind, error=error, outcome=outcome
    )
    attempts.filter(id__in=attempts.order_by("-id").values("id")[MAX_ATTEMPTS_PER_HOST:]).delete()
    if outcome == FailedAttempt.Outcome.REFUSED:
        count([delivery], "out_refused")

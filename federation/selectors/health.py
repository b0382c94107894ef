"""Measures the backlogs and the hosts, for metrics and `doctor`."""

from datetime import timedelta

from django.db.models import Count, Min, Q
from django.utils import timezone

from federation.models import DEAD_AFTER, Delivery, Host, Incoming, Job, Lane, Unverified

_MAX_COUNT = 1_000_000
_MAX_WAIT = timedelta(seconds=10)


def count_backlogs() -> dict[str, int]:
    return {
        "unverified": Unverified.objects.count(),
        "incoming": Incoming.objects.all()[:_MAX_COUNT].count(),
        "outgoing": Delivery.objects.all()[:_MAX_COUNT].count(),
    }


def measure_waits() -> dict[str, float]:
    """Returns, for each job, the seconds since its oldest lane became due."""
    now = timezone.now()
    oldest = dict(Lane.objects.filter(due_at__lt=now).values_list("job").annotate(Min("due_at")))
    return {job: (now - oldest.get(job, now)).total_seconds() for job in Job.values}


def has_overdue_deliveries() -> bool:
    """Returns whether lanes wait for a worker. A single slow or dead host does not cause that."""
    now = timezone.now()
    overdue_lanes = Lane.objects.filter(job=Job.SEND, due_at__lt=now - _MAX_WAIT)
    return overdue_lanes.exclude(leased_until__gt=now).exists()


def host_conditions() -> dict[str, Q]:
    dead_since = timezone.now() - DEAD_AFTER
    return {
        "reachable": Q(failing_since=None),
        "failing": Q(failing_since__gte=dead_since),
        "dead": Q(failing_since__lt=dead_since),
    }


def count_hosts() -> dict[str, int]:
    return Host.objects.aggregate(
        **{state: Count("id", filter=condition) for state, condition in host_conditions().items()}
    )


def list_dead_hosts() -> list[str]:
    return _list_names(host_conditions()["dead"])


def list_refusing_hosts() -> list[str]:
    """Returns the hosts whose last response refused our signature."""
    return _list_names(Q(last_error="status 401"))


def _list_names(condition: Q) -> list[str]:
    return list(Host.objects.filter(condition).order_by("name").values_list("name", flat=True))

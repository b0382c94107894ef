"""Pauses the deliveries to a host that fails, and resumes them."""

from collections.abc import Collection
from datetime import timedelta

from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from federation.models import Host, Job, Lane
from federation.selectors.rows import find_first
from federation.services import lanes

FIRST_PAUSE = timedelta(seconds=15)
MAX_PAUSE = timedelta(hours=6)
_MAX_DOUBLINGS = 12


def record_failure(name: str, error: str, *, retry_after: timedelta = timedelta(0)) -> None:
    now = timezone.now()
    with atomic("federation"):
        host, _ = Host.objects.select_for_update().get_or_create(name=name)
        if host.paused_until and host.paused_until > now:
            return  # another lane has met the same outage
        pause = max(FIRST_PAUSE * 2 ** min(host.num_failures, _MAX_DOUBLINGS), retry_after)
        host.paused_until = now + min(pause, MAX_PAUSE)
        host.failing_since = host.failing_since or now
        host.num_failures += 1
        host.last_error = error
        host.save()


def record_success(names: Collection[str]) -> None:
    """Ends the hosts' failures. A pause that another lane has just begun stays."""
    failed_hosts = Host.objects.filter(name__in=names).exclude(failing_since=None, last_error="")
    if failed_hosts.update(failing_since=None, num_failures=0, last_error=""):
        Host.objects.filter(name__in=names, paused_until__lt=timezone.now()).update(
            paused_until=None
        )


def record_refusal(name: str, error: str) -> None:
    """Ends the host's failures, because it has responded. The admin still shows the error."""
    record_success([name])
    Host.objects.filter(name=name).update(last_error=error)


def record_request(name: str) -> None:
    """Revives a dead host, because it has sent a verified request."""
    host = find_first(Host, "name = %(name)s", name=name)
    if host and host.is_dead:
        retry([name])


def retry(names: Collection[str]) -> None:
    """Makes the hosts' deliveries due, and forgets their failures."""
    with atomic("federation"):
        Host.objects.filter(name__in=names).update(paused_until=None)
        record_success(names)
        wake(Lane.objects.filter(host__in=names))


def wake(waiting_lanes: QuerySet[Lane]) -> None:
    """Makes the sender look at these lanes again."""
    now = timezone.now()
    with atomic("federation"):
        lanes.lock_lanes(waiting_lanes.filter(job=Job.SEND, due_at__gt=now)).update(due_at=now)

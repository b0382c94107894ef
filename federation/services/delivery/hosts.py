"""Pauses the deliveries to a host or to one person's inbox, and resumes them."""

from collections.abc import Collection
from datetime import datetime, timedelta

from django.db.models import Exists, F, Q, QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from federation.models import DEAD_AFTER, Delivery, FailingInbox, Host, Job, Lane, Wait
from federation.protocol import uris
from federation.selectors import inboxes
from federation.services import lanes
from federation.services.delivery import waiting

FIRST_PAUSE = timedelta(seconds=15)
MAX_PAUSE = timedelta(hours=6)
# The requests of a host end its pauses only this often.
RESUMING_INTERVAL = timedelta(minutes=5)
# When this many personal inboxes begin to fail without a success between, their host is down.
MAX_FAILING_INBOXES = 3
_MAX_DOUBLINGS = 12


def record_failure(name: str, error: str, *, retry_after: timedelta = timedelta(0)) -> None:
    now = timezone.now()
    with atomic("federation"):
        host, _ = Host.objects.select_for_update().get_or_create(name=name)
        # A host that is paused already has met the same outage in another lane.
        if not host.paused_until or host.paused_until <= now:
            host.paused_until = _end_of_pause(host.num_failures)
            host.num_failures += 1
        firm_until = now + min(retry_after, MAX_PAUSE)
        host.paused_until = max(host.paused_until, firm_until)
        host.firm_until = max(host.firm_until or now, firm_until)
        host.failing_since = host.failing_since or now
        host.last_error = error
        host.save()


def record_inbox_failure(
    delivery: Delivery, name: str, error: str, *, retry_after: timedelta, may_pause_host: bool
) -> None:
    """Pauses the inbox. Only its first failure counts against the host, whose others may work."""
    firm_until = timezone.now() + min(retry_after, MAX_PAUSE)
    with atomic("federation"):
        host, _ = Host.objects.select_for_update().get_or_create(name=name)
        waiting.lock(name)
        inbox, is_new = FailingInbox.objects.get_or_create(
            url=delivery.inbox, defaults={"host": name, "firm_until": firm_until}
        )
        if inbox.paused_until is None:
            inbox.paused_until = max(_end_of_pause(inbox.num_failures), firm_until)
            inbox.firm_until = firm_until
            inbox.num_failures += 1
            inbox.save()
        step_aside(delivery)
        counts = is_new and may_pause_host
        Host.objects.filter(id=host.id).update(
            last_error=error, num_failing_inboxes=F("num_failing_inboxes") + int(counts)
        )
        if counts and host.num_failing_inboxes + 1 >= MAX_FAILING_INBOXES:
            record_failure(name, error, retry_after=retry_after)
        elif may_pause_host and not inboxes.has_working_inbox(name):  # it may become dead
            Host.objects.filter(id=host.id, failing_since=None).update(failing_since=timezone.now())


def _end_of_pause(num_failures: int) -> datetime:
    pause: timedelta = FIRST_PAUSE * 2 ** min(num_failures, _MAX_DOUBLINGS)
    return timezone.now() + min(pause, MAX_PAUSE)


def list_paused_inboxes(names: Collection[str]) -> set[str]:
    rows = FailingInbox.objects.filter(host__in=names, paused_until__isnull=False)
    return set(rows.values_list("url", flat=True))


def step_aside(head: Delivery) -> None:
    """Sets a lane's deliveries for this inbox aside, unless its pause has just ended."""
    with atomic("federation"):
        waiting.lock(uris.host_of_stored(head.inbox))
        inbox = FailingInbox.objects.filter(url=head.inbox).first()
        if inbox and inbox.paused_until:
            waiting.set_aside(head, Q(inbox=head.inbox), Wait.PAUSE, inbox.paused_until)


def record_success(urls: Collection[str]) -> None:
    """Ends the failures of the inboxes and their hosts. A pause that has just begun stays."""
    names = {*map(uris.host_of_stored, urls)}
    FailingInbox.objects.filter(url__in=urls, paused_until=None).delete()
    _forget_failures(names)


def _forget_failures(names: Collection[str]) -> None:
    failed_hosts = Host.objects.filter(name__in=names).exclude(failing_since=None, last_error="")
    if failed_hosts.update(
        failing_since=None, num_failures=0, num_failing_inboxes=0, last_error=""
    ):
        Host.objects.filter(name__in=names, paused_until__lt=timezone.now()).update(
            paused_until=None
        )


def record_refusal(inbox: str, error: str) -> None:
    """Ends the failures, because the inbox has responded. The admin still shows the error."""
    record_success([inbox])
    Host.objects.filter(name=uris.host_of_stored(inbox)).update(last_error=error)


def record_request(name: str) -> None:
    """Ends the pauses of a host that has sent a verified request, and revives a dead one.

    If its inboxes still fail, the next pause is as long as it would have been.
    """
    now = timezone.now()
    paused_inboxes = FailingInbox.objects.filter(
        host=name, paused_until__gt=now, firm_until__lte=now
    )
    is_paused = Q(paused_until__gt=now) | Q(Exists(paused_inboxes))
    is_dead = Q(failing_since__lt=now - DEAD_AFTER)
    host = Host.objects.filter(is_paused | is_dead, name=name).exclude(firm_until__gt=now).first()
    if host is None:
        return
    with atomic("federation"):
        unchanged_host = Host.objects.filter(id=host.id, firm_until=host.firm_until)
        if unchanged_host.update(paused_until=None, firm_until=now + RESUMING_INTERVAL):
            if host.is_dead:
                _forget_failures([name])
            _end_pauses(name, FailingInbox.objects.filter(firm_until__lte=now))


def retry(names: Collection[str]) -> None:
    """Makes the hosts' deliveries due, and forgets their failures."""
    for name in names:
        with atomic("federation"):
            Host.objects.filter(name=name).update(paused_until=None, firm_until=None)
            _forget_failures([name])
            _end_pauses(name, FailingInbox.objects.all())
            waiting.end_waits(name, Q(waits_for=Wait.REFUSAL))


def _end_pauses(name: str, resumable: QuerySet[FailingInbox]) -> None:
    waiting.lock(name)
    paused_inboxes = resumable.filter(host=name, paused_until__isnull=False)
    is_paused = Q(waits_for=Wait.PAUSE, inbox__in=paused_inboxes.values("url"))
    waiting.end_waits(name, is_paused | Q(waits_for=Wait.REMOVAL))
    paused_inboxes.update(paused_until=timezone.now())
    wake(Lane.objects.filter(host=name))


def wake(waiting_lanes: QuerySet[Lane]) -> None:
    """Makes the sender look at these lanes again."""
    now = timezone.now()
    with atomic("federation"):
        lanes.lock_lanes(waiting_lanes.filter(job=Job.SEND, due_at__gt=now)).update(due_at=now)

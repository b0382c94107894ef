"""The worker's periodic jobs. Each has its own thread and HTTP client, so none delays another."""

import time
from functools import cache, partial
from typing import TYPE_CHECKING, Any

from django.utils import timezone

from common.observability.metrics import FEDERATION_BACKLOG, FEDERATION_HOSTS, FEDERATION_WAIT
from federation.models import Job
from federation.selectors import health
from federation.services import lanes, site
from messaging import periodic

if TYPE_CHECKING:
    from federation.services.delivery.sender import Sender
    from federation.services.runner import Runner

_RUN_SECONDS = 5.0  # a busy job returns after this time, so that its process can stop


@periodic.high_frequency
@periodic.when(partial(lanes.select_due, Job.SEND))
def send_activities() -> None:
    _run(Job.SEND)


@periodic.high_frequency
@periodic.when(partial(lanes.select_due, Job.VERIFY))
def verify_activities() -> None:
    _run(Job.VERIFY)


@periodic.high_frequency
@periodic.when(partial(lanes.select_due, Job.RECEIVE))
def receive_activities() -> None:
    _run(Job.RECEIVE)


@periodic.high_frequency
@periodic.when(partial(lanes.select_due, Job.LOOK_UP))
def look_up_people() -> None:
    _run(Job.LOOK_UP)


@periodic.high_frequency
@periodic.when(partial(lanes.select_due, Job.IMPORT))
def look_up_for_imports() -> None:
    _run(Job.IMPORT)


@periodic.when(partial(lanes.select_due, Job.REFRESH))
def refresh_people() -> None:
    _run(Job.REFRESH)


@periodic.high_frequency
@periodic.when(partial(lanes.select_due, Job.IMAGE))
def fetch_images() -> None:
    _run(Job.IMAGE)


@periodic.high_frequency
@periodic.when(partial(lanes.select_due, Job.FILL))
def fill_profiles_and_threads() -> None:
    _run(Job.FILL)


@periodic.every(periodic.GAUGE_SECONDS)
def measure_federation() -> None:
    gauges = (
        (FEDERATION_BACKLOG, health.count_backlogs()),
        (FEDERATION_WAIT, health.measure_waits()),
        (FEDERATION_HOSTS, health.count_hosts()),
    )
    for gauge, values in gauges:
        for label, value in values.items():
            gauge.labels(label).set(value)


def _run(job: Job) -> None:
    """Works until nothing is due, or time runs out."""
    if not lanes.select_due(job, timezone.now()).exists() or not site.is_active():
        return
    runner, until = _get_runner(job), time.monotonic() + _RUN_SECONDS
    while runner.step() and time.monotonic() < until:
        pass


@cache
def _get_runner(job: Job) -> Runner[Any] | Sender:
    """Returns the job's runner. The imports are lazy, so a site without peers loads no aiohttp."""
    from common.outgoing.client import Client
    from federation.services.delivery.sender import Sender
    from federation.services.inbox import receiving, verifying
    from federation.services.remote import (
        downloading,
        filling,
        import_lookups,
        looking_up,
        refreshing,
    )
    from federation.services.runner import Runner, Work

    if job == Job.SEND:
        return Sender(Client())
    works: list[Work[Any]] = [
        verifying.WORK,
        receiving.WORK,
        looking_up.WORK,
        refreshing.WORK,
        downloading.WORK,
        import_lookups.WORK,
        filling.WORK,
    ]
    return Runner(next(work for work in works if work.job == job), Client())

"""Checks federation's settings, backlogs and hosts. It makes no request to another server."""

from collections.abc import Iterator, Sequence

from django.conf import settings
from django.core.management.base import CommandError
from django.db import Error

from federation.selectors import health
from federation.services import site
from media.services import evicting
from upkeep.backups.reporting import describe_count
from upkeep.doctor.findings import Finding
from upkeep.doctor.remedies import fit_to_processes
from upkeep.program import PROGRAM

_COMPONENT = "federation"
# The alerts in deploy/monitoring/alerts.yml have the same limits.
_MAX_BACKLOGS = {"unverified": 5000, "incoming": 5000, "outgoing": 100_000}
_MAX_WAIT_SECONDS = 300
_MAX_NAMES = 5


def check_federation() -> Iterator[Finding]:
    """Yields nothing if federation is off and has never been on."""
    try:
        state = site.find_state()
    except Error, CommandError:  # the check of the database reports it
        return
    if state and state.is_paused:
        remedy = f"if this is the real site, run {PROGRAM} resume_federation"
        yield Finding(_COMPONENT, "is paused since a restore", remedy)
    try:
        site.check_settings(state)
    except CommandError as error:
        yield Finding(_COMPONENT, "has wrong settings", str(error))
        return
    if settings.FEDERATION == "off" or (state and state.is_paused):
        return
    if not settings.FEDERATES:
        yield Finding(_COMPONENT, "is stopped, because the site is for members only")
    elif state is None:
        yield Finding(_COMPONENT, f"begins at the next start, as {settings.SITE_URL}")
    else:
        yield Finding(_COMPONENT, f"is {settings.FEDERATION}, as {state.url}")
        yield from _check_backlogs()
        yield from _check_hosts()
        yield from _check_images()


def _check_backlogs() -> Iterator[Finding]:
    counts = health.count_backlogs()
    is_long = any(count > _MAX_BACKLOGS[kind] for kind, count in counts.items())
    remedy = "see FederationBacklog in docs/runbooks.md" if is_long else ""
    yield Finding(_COMPONENT, f"activities: {_format_counts(counts)}", remedy, is_warning=is_long)
    for job, seconds in health.measure_waits().items():
        if seconds > _MAX_WAIT_SECONDS:
            remedy = fit_to_processes("start run_notifications_worker, or read its log")
            text = f"the job {job} has waited {seconds / 60:.0f} minutes for a worker"
            yield Finding(_COMPONENT, text, remedy)


def _check_hosts() -> Iterator[Finding]:
    yield Finding(_COMPONENT, f"hosts: {_format_counts(health.count_hosts())}")
    if names := health.list_dead_hosts():
        text = f"deliveries have failed for a week at {_format_hosts(names)}"
        remedy = "if they still exist, read their last errors in the admin"
        yield Finding(_COMPONENT, text, remedy, is_warning=True)
    if names := health.list_refusing_hosts():
        text = f"our signatures are refused by {_format_hosts(names)}"
        remedy = f"check the clock, and that {settings.SITE_URL}/ap/site responds from outside"
        yield Finding(_COMPONENT, text, remedy, is_warning=True)


def _check_images() -> Iterator[Finding]:
    if gigabytes := evicting.measure_bytes() / evicting.GIGABYTE:
        limit = settings.FEDERATION_MEDIA_GB
        yield Finding(_COMPONENT, f"remote images: {gigabytes:.1f} of {limit:g} GB")


def _format_counts(counts: dict[str, int]) -> str:
    return ", ".join(f"{count:,} {label}" for label, count in counts.items())


def _format_hosts(names: Sequence[str]) -> str:
    ellipsis = ", …" if len(names) > _MAX_NAMES else ""
    return f"{describe_count(len(names), 'host')} ({', '.join(names[:_MAX_NAMES])}{ellipsis})"

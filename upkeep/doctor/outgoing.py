"""Checks push notifications and link previews from their tables, without network requests."""

from collections.abc import Iterator
from contextlib import suppress
from datetime import timedelta

from django.conf import settings
from django.db import Error
from django.utils import timezone

from media.models import LinkPreview
from notifications.models import Push, Subscription
from upkeep.doctor.findings import Finding
from upkeep.doctor.remedies import fit_to_processes
from upkeep.program import PROGRAM

_MAX_DELAY = timedelta(minutes=5)
_SAMPLE_SIZE = 20  # this many of the newest link previews are checked


def check_push() -> Iterator[Finding]:
    if not settings.PUSH:
        yield Finding("push", "is turned off")
        return
    with suppress(Error):  # the check of the database reports it
        yield from _check_pushes()


def check_link_previews() -> Iterator[Finding]:
    yield Finding("link previews", "are on" if settings.LINK_PREVIEWS else "are off")
    with suppress(Error):
        yield from _check_fetches()


def _check_pushes() -> Iterator[Finding]:
    yield Finding("push", f"{Subscription.objects.count()} devices are subscribed")

    if num_late := Push.objects.filter(due_at__lt=timezone.now() - _MAX_DELAY).count():
        text = f"{num_late} pushes have been due for over five minutes"
        yield Finding("push", text, fit_to_processes(f"start {PROGRAM} run_notifications_worker"))
    # These are only warnings, because any user can subscribe with a push service that refuses or
    # never responds.
    if num_retried := Push.objects.filter(num_failures__gte=2).count():
        text = f"{num_retried} pushes have failed twice or more"
        remedy = "check that the notifications worker can reach the internet on port 443"
        yield Finding("push", text, remedy, is_warning=True)
    refused_subscriptions = Subscription.objects.exclude(refusal=0)
    if example := refused_subscriptions.order_by("-renewed_at").first():
        text = (
            f"the last push to {refused_subscriptions.count()} devices was refused, "
            f"for example by {example.host} with status {example.refusal}"
        )
        remedy = "check this machine's clock, and that SITE_URL is the site's public HTTPS URL"
        yield Finding("push", text, remedy, is_warning=True)


def _check_fetches() -> Iterator[Finding]:
    component = "link previews"
    if num_late := LinkPreview.objects.filter(due_at__lt=timezone.now() - _MAX_DELAY).count():
        text = f"{num_late} have been due for over five minutes"
        yield Finding(component, text, fit_to_processes(f"start {PROGRAM} run_media_worker"))
    newest_previews = LinkPreview.objects.filter(due_at=None).order_by("-id")[:_SAMPLE_SIZE]
    if (
        settings.LINK_PREVIEWS
        and list(newest_previews.values_list("title", flat=True)) == [""] * _SAMPLE_SIZE
    ):
        remedy = "check that the media worker can reach the internet on ports 80 and 443"
        yield Finding(component, f"the last {_SAMPLE_SIZE} links got none", remedy, is_warning=True)

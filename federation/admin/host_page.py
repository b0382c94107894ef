"""One host's page, which shows why activities from it or to it did not arrive."""

from typing import NamedTuple

from django.contrib import admin
from django.db.models import Count
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from common.admin import format_admin_time
from federation import errors
from federation.models import (
    Actor,
    Delivery,
    FailedAttempt,
    FailingInbox,
    Host,
    Lane,
    Refusal,
    Wait,
)
from federation.selectors import policies
from federation.services.delivery import losses, waiting

_MAX_INBOXES = 20
_WAITS = {
    Wait.PAUSE: gettext_lazy("Their inbox is paused."),
    Wait.REFUSAL: gettext_lazy(
        "The inboxes that were tried have refused them. They are tried once a day."
    ),
    Wait.RULE: gettext_lazy("They are for people whose own host is suspended, or not allowed."),
    Wait.CONFIRMATION: gettext_lazy(
        "The host may still confirm that a member has removed a follower."
    ),
    Wait.SPACING: gettext_lazy(
        "They wait a few seconds, until the host has applied an earlier activity."
    ),
    Wait.CONSENT: gettext_lazy(
        "They ask again for the consent to a quote, unless the host responds first."
    ),
}


class _Table(NamedTuple):
    title: str
    headings: tuple[str, ...]
    rows: list[tuple[object, ...]]


def render_link(name: str) -> SafeString:
    return format_html('<a href="{}">{}</a>', reverse("admin:federation_host", args=[name]), name)


def format_state(host: Host) -> str:
    if host.failing_since is None:
        return pgettext("host", "Reachable")
    since = format_admin_time(host.failing_since)
    state = _("Dead; failing since %(time)s") if host.is_dead else _("Failing since %(time)s")
    return state % {"time": since}


def render_page(request: HttpRequest, name: str) -> HttpResponse:
    """Serves a host that has only sent something, too. That one has no `Host`."""
    host = Host.objects.filter(name=name).first()
    refusals = list(Refusal.objects.filter(host=name).order_by("-last_at"))
    if not host and not refusals:
        raise Http404
    tables = [
        _list_attempts(name),
        _list_drops(_("Dropped activities to this host"), refusals, losses.REASONS),
        _list_drops(_("Dropped activities from this host"), refusals, errors.REASONS),
        _list_waits(name),
        _list_inboxes(name),
    ]
    outsiders = Actor.objects.filter(host=name, inbox_host__gt="")
    inbox_hosts = outsiders.values_list("inbox_host", flat=True).order_by("inbox_host").distinct()
    lane_ids = Lane.objects.filter(host=name).values("id")
    paused_until = host.paused_until if host and host.failing_since else None
    context = {
        **admin.site.each_context(request),
        "title": name,
        "state": format_state(host) if host else _("Nothing was sent to it yet"),
        "paused_until": format_admin_time(paused_until) if paused_until else "",
        "num_deliveries": Delivery.objects.filter(lane_id__in=lane_ids).count(),
        "may_talk": policies.may_talk_to(name),
        "inbox_hosts": [*map(render_link, inbox_hosts[:_MAX_INBOXES])],
        "tables": tables,
    }
    return render(request, "federation/host.html", context)


def _list_attempts(name: str) -> _Table:
    return _Table(
        _("Its last refusals and failures"),
        (
            _("Time"),
            _("Activity"),
            _("Error"),
            _("Outcome"),
            pgettext("of another server", "Inbox"),
        ),
        [
            (
                format_admin_time(attempt.at),
                attempt.get_kind_display(),
                attempt.error,
                attempt.get_outcome_display(),
                attempt.inbox.removeprefix(f"https://{name}"),
            )
            for attempt in FailedAttempt.objects.filter(host=name).order_by("-id")
        ],
    )


def _list_drops(title: str, refusals: list[Refusal], explanations: dict[str, str]) -> _Table:
    return _Table(
        title,
        (_("Reason"), pgettext("noun", "Count"), _("Latest")),
        [
            (_(explanations[row.reason]), row.count, format_admin_time(row.last_at))
            for row in refusals
            if row.reason in explanations
        ],
    )


def _list_waits(name: str) -> _Table:
    counts = waiting.select_waiting(name).values_list("waits_for").annotate(Count("id"))
    return _Table(
        _("Activities that are set aside"),
        (_("Reason"), pgettext("noun", "Count")),
        [(_WAITS[Wait(reason)], count) for reason, count in counts if reason],
    )


def _list_inboxes(name: str) -> _Table:
    inboxes = FailingInbox.objects.filter(host=name).order_by("-num_failures")[:_MAX_INBOXES]
    return _Table(
        _("Failing inboxes of single people"),
        (pgettext("of another server", "Inbox"), _("Failures"), _("Paused until")),
        [
            (
                inbox.url.removeprefix(f"https://{name}"),
                inbox.num_failures,
                format_admin_time(inbox.paused_until) if inbox.paused_until else "",
            )
            for inbox in inboxes
        ],
    )

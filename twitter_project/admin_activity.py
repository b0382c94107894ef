"""The admin's charts of the last weeks. The first page fetches them, so it never waits for them."""

from typing import Any, cast

from django.contrib import admin
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from accounts.models import User
from common.languages import format_number
from tweets.selectors.activity import Week, list_weeks


@require_safe
def render_activity(request: HttpRequest) -> HttpResponse:
    if not cast(User, request.user).is_superuser:
        raise PermissionDenied
    weeks = list_weeks()
    authors = _build_chart(_("Members who posted"), weeks, [week.num_authors for week in weeks])
    tweets = _build_chart(_("New posts"), weeks, [week.num_tweets for week in weeks])
    context = admin.site.each_context(request) | {
        "title": _("The last twelve weeks"),
        "charts": [authors, tweets],
        "rows": list(zip(authors["bars"], tweets["bars"], strict=True)),
    }
    return TemplateResponse(request, "admin/activity.html", context)


def _build_chart(title: str, weeks: list[Week], counts: list[int]) -> dict[str, Any]:
    """Scales the bars to a height of 100. An empty week is a thin line, and any other is higher."""
    bars = [
        {
            "monday": week.monday,
            "label": format_number(count) + ("+" if week.is_capped else ""),
            "height": max(5, round(100 * count / max(counts))) if count else 1,
        }
        for week, count in zip(weeks, counts, strict=True)
    ]
    return {
        "title": title,
        "bars": bars,
        "current": bars[-1],
        "peak": bars[counts.index(max(counts))],
    }

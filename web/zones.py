"""The visitor's time zone. A script suggests the browser's zone, and a cookie stores the choice."""

from datetime import UTC, datetime
from functools import cache
from zoneinfo import ZoneInfo, available_timezones

from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from common.errors import Invalid
from common.languages import memoize_by_language
from web.cookies import COOKIE_LIFETIME

_COOKIE = "zone"
_REGIONS = {
    "Africa": gettext_lazy("Africa"),
    "America": gettext_lazy("America"),
    "Asia": gettext_lazy("Asia"),
    "Atlantic": gettext_lazy("Atlantic"),
    "Australia": gettext_lazy("Australia"),
    "Europe": gettext_lazy("Europe"),
    # Translators: These are the time zones of the Indian Ocean.
    "Indian": gettext_lazy("Indian"),
    "Pacific": gettext_lazy("Pacific"),
}


@cache
def list_names() -> tuple[str, ...]:
    """Returns the zone names, including old aliases that browsers report (Asia/Calcutta)."""
    return ("UTC", *sorted(name for name in available_timezones() if "/" in name))


@memoize_by_language(32)
def group_by_region() -> dict[str, list[tuple[str, str]]]:
    """Returns the name and label of each zone, grouped by region.

    A label begins with the city, so that typing the city selects the zone in the menu.
    """
    labels = {region: str(label) for region, label in _REGIONS.items()}
    other = pgettext("time zones", "Other")
    groups: dict[str, list[tuple[str, str]]] = {label: [] for label in (*labels.values(), other)}
    for name in list_names():
        region, *places = name.replace("_", " ").split("/")
        if label := labels.get(region):
            groups[label].append((name, ", ".join([*reversed(places), label])))
        else:
            groups[other].append((name, name.replace("_", " ")))
    return {region: sorted(zones, key=lambda zone: zone[1]) for region, zones in groups.items()}


def choose(request: HttpRequest) -> ZoneInfo:
    name = request.COOKIES.get(_COOKIE)
    return ZoneInfo(name if name and name in list_names() else "UTC")


def remember(response: HttpResponse, name: str) -> None:
    response.set_cookie(_COOKIE, name, max_age=COOKIE_LIFETIME, httponly=True, samesite="Lax")


def read_time(local_time: str, zone_name: str) -> datetime:
    """Parses a local time in the given zone.

    If the time occurs twice because clocks are set back, the first occurrence is used.
    """
    if zone_name not in list_names():
        raise Invalid(_("choose a time zone from the list"))
    zone = ZoneInfo(zone_name)
    try:
        moment = datetime.fromisoformat(local_time).replace(tzinfo=zone)
        round_trip = moment.astimezone(UTC).astimezone(zone)
    except ValueError, OverflowError:
        raise Invalid(_("enter a date and a time, such as 2027-03-01 09:00")) from None
    if round_trip != moment:
        raise Invalid(_("clocks skip this time when summer time begins; choose another one"))
    return moment

"""Ties the site to the URL under which it began to federate, and pauses a restored copy."""

import re
from contextlib import suppress

from django.conf import settings
from django.core.management.base import CommandError

from common.errors import OUTAGES
from federation.models import DomainRule, SiteState

_SITE_URL = re.compile(r"https://[a-z0-9-]+(\.[a-z0-9-]+)+(:(?!443$)[0-9]+)?")


def check_at_start() -> None:
    """Raises `CommandError` if this process must not run. During an outage it checks nothing."""
    with suppress(*OUTAGES):
        state = find_state()
        if not (state and state.is_paused):
            check_settings(state)
            if settings.FEDERATES:
                _get_state()


def check_settings(state: SiteState | None) -> None:
    """Raises `CommandError` if the variables would cut off the site's remote followers."""
    if state and settings.FEDERATION == "off":
        raise CommandError(
            "this site has federated, so FEDERATION cannot be off: set it to open or listed. To "
            "stop federating, choose listed and allow no domain"
        )
    if state and state.url != settings.SITE_URL:
        raise CommandError(
            f"other servers know this site as {state.url}, so SITE_URL must have that value"
        )
    if settings.FEDERATES and not _SITE_URL.fullmatch(settings.SITE_URL):
        raise CommandError(
            "FEDERATION needs a SITE_URL such as https://example.com: with https, in lower case "
            "and ASCII, and without a path"
        )
    if state and settings.MEMBERS_ONLY and DomainRule.objects.filter(is_allowed=True).exists():
        raise CommandError(
            "MEMBERS_ONLY cannot be on while domains are allowed: start without it, and delete "
            "these domain rules in the admin"
        )


def find_state() -> SiteState | None:
    """Returns None if the site has never federated."""
    return SiteState.objects.first()


def is_active() -> bool:
    """Returns whether this process may speak for the site."""
    if not settings.FEDERATES or not _SITE_URL.fullmatch(settings.SITE_URL):
        return False
    state = _get_state()
    return not state.is_paused and state.url == settings.SITE_URL


def pause() -> bool:
    """Pauses federation. Returns False if the site has never federated."""
    return bool(SiteState.objects.update(is_paused=True))


def _get_state() -> SiteState:
    return SiteState.objects.get_or_create(id=SiteState.ID, defaults={"url": settings.SITE_URL})[0]

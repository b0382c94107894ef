"""The administrator's announcements, on Home and on the About page."""

from contextlib import suppress

from django.http import HttpResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.errors import NotFound, TooMany, Unauthenticated, Unavailable
from hydration.shapes import Json
from web.pages.decorators import signed_in
from web.visitors import Request


def list_current(request: Request) -> list[Json]:
    """Returns the announcements for the visitor. It makes no call while the site has none."""
    if request.visitor and accounts.get_cached_site_profile().has_announcements:
        with suppress(TooMany, Unauthenticated, Unavailable):  # the page also works without them
            return list(accounts.list_announcements()["announcements"])
    return []


@signed_in
def dismiss(request: Request, announcement_id: int) -> HttpResponse:
    with suppress(NotFound):  # it was deleted after the page had been loaded
        accounts.mark_announcement_read(str(announcement_id))
    return redirect("/home")

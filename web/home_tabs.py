"""Home's tabs on a members-only site. A cookie remembers the last choice."""

from django.conf import settings
from django.http import HttpResponse

from web.cookies import COOKIE_LIFETIME
from web.pages.rendering import is_partial, pin_to_next_page
from web.visitors import Request

EVERYBODY, FOLLOWING = "everybody", "following"
_COOKIE = "home_tab"


def choose(request: Request) -> str:
    """Returns the tab to show, or an empty string on a public site, whose Home has no tabs."""
    if not settings.MEMBERS_ONLY:
        return ""
    choice = request.GET.get("tab") or request.COOKIES.get(_COOKIE)
    return FOLLOWING if choice == FOLLOWING else EVERYBODY


def pin(request: Request, tab: str) -> None:
    """Adds the tab to the next page's URL, because another window may change the cookie."""
    if tab:
        pin_to_next_page(request, "tab", tab)


def remember(request: Request, response: HttpResponse, tab: str) -> None:
    """Stores the tab of a whole page. Loading more posts is no choice."""
    if tab and request.COOKIES.get(_COOKIE) != tab and not is_partial(request):
        response.set_cookie(_COOKIE, tab, max_age=COOKIE_LIFETIME, httponly=True, samesite="Lax")

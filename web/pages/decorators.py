"""The decorators of views: `page` for everyone, and `signed_in` for logged-in visitors."""

import re
from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from typing import Any

from django.http import HttpResponse

from common.errors import OUTAGES, ServiceError
from common.live import presence
from web.pages.errors import outage_error, redirect_to_login, render_error
from web.pages.rendering import is_partial
from web.visitors import (
    Request,
)

View = Callable[..., HttpResponse]

# The `live` cookie holds the visitor's id, the number of unread notifications, and the position of
# the last live event.
_LIVE_COOKIE_PATTERN = re.compile(
    r"(?P<visitor_id>[0-9]{1,19})\.(?P<num_unread>[0-9]{1,9})"
    r"\.(?P<position>[0-9a-f]{8}-[0-9]{1,15}-[0-9]{1,15})"
)


def page(view: View) -> View:
    """Decorates a view, so that the errors of its operations become error pages."""

    @wraps(view)
    def wrapper(request: Request, **kwargs: Any) -> HttpResponse:
        try:
            if request.visitor and not is_partial(request):
                _set_live_position(request)
            return _pass_redirect_to_script(request, view(request, **kwargs))
        except ServiceError as error:
            return render_error(request, error)
        except OUTAGES:
            return render_error(request, outage_error())

    return wrapper


def signed_in(view: View) -> View:
    """Decorates a view like `page`, and sends anonymous visitors to the log-in page."""

    @wraps(view)
    def wrapper(request: Request, **kwargs: Any) -> HttpResponse:
        return view(request, **kwargs) if request.visitor else redirect_to_login(request)

    return page(wrapper)


def _pass_redirect_to_script(request: Request, response: HttpResponse) -> HttpResponse:
    """Turns the redirect after a script's POST into a 204 with an `X-Location` header.

    The script then decides whether to navigate to that URL.
    """
    if response.status_code == 302 and request.method == "POST" and is_partial(request):
        response.status_code = 204
        response["X-Location"] = response["Location"]
        del response["Location"]
    return response


def _set_live_position(request: Request) -> None:
    """Sets `request.live_position`, the point in the event stream at which live updates start.

    The previous page's scripts store their position and the number of unread notifications in a
    cookie, which saves a query and a Redis command. The notifications page ignores the cookie,
    because replayed events would announce notifications that the page already lists.
    """
    assert request.visitor
    cookie = _LIVE_COOKIE_PATTERN.fullmatch(request.COOKIES.get("live", ""))
    may_use_cookie = request.path != "/notifications"
    if cookie and may_use_cookie and int(cookie["visitor_id"]) == request.visitor.id:
        request.num_unread, request.live_position = int(cookie["num_unread"]), cookie["position"]
        return
    with suppress(*OUTAGES):  # the page also works without a position
        request.live_position = presence.expect(request.visitor.id)

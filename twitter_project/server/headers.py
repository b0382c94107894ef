"""Security headers: a response may not be framed, sniffed or cached, and may load nothing."""

from collections.abc import Mapping
from functools import wraps
from typing import Any

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase

from twitter_project.server.routes import Decorator, View

API_HEADERS = {
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "Referrer-Policy": "same-origin",  # the admin's CSRF check reads the Referer
    "Cross-Origin-Resource-Policy": "same-origin",
    "Cache-Control": "no-store",  # feeds, accounts and tokens are private
    "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
}

ADMIN_HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
        "font-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "
        "frame-ancestors 'none'"
    ),
}


# Unlike `no-store`, `no-cache` lets the browser keep a page for its back button.
WEB_HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
        "connect-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; "
        "media-src 'self'; frame-ancestors 'none'"
    ),
    "Cache-Control": "private, no-cache",
}


def route_headers(headers: Mapping[str, str]) -> Decorator:
    """Sends these headers with every response of the route, errors included.

    They replace API_HEADERS of the same name. An inner decorator takes precedence over an outer
    one, and the view itself over both.
    """

    def decorate(view: View) -> View:
        @wraps(view)
        def copy(*args: Any, **kwargs: Any) -> Any:  # other routes may share `view`
            return view(*args, **kwargs)

        vars(copy)["route_headers"] = {**headers, **getattr(view, "route_headers", {})}
        return copy

    return decorate


def add_headers(request: HttpRequest, response: HttpResponseBase) -> None:
    match = request.resolver_match
    extra_headers = getattr(match.func, "route_headers", None) if match else None
    headers = {**API_HEADERS, **extra_headers} if extra_headers else API_HEADERS
    for name, value in headers.items():
        response.setdefault(name, value)
    if settings.MEMBERS_ONLY:
        response.setdefault("X-Robots-Tag", "noindex")
    if request.is_secure():  # over plain HTTP browsers ignore it and log an error
        response.setdefault("Cross-Origin-Opener-Policy", "same-origin")

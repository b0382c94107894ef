"""Responds to errors outside any view, with HTML for browsers and JSON for other clients."""

from typing import cast

from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseRedirect, QueryDict
from django.urls import is_valid_path
from django.utils.encoding import escape_uri_path

from common import errors
from common.http import exceptions
from twitter_project.server.headers import WEB_HEADERS
from web.middleware import Sessions
from web.pages.errors import render_error
from web.visitors import Request


def not_found(request: HttpRequest, exception: Exception | None = None) -> HttpResponseBase:
    """Responds with 404, or redirects if the URL exists without its trailing slash.

    Browsers are always redirected. Other clients, such as crawlers, are redirected only to HTML
    pages.
    """
    page = f"/{request.path_info.strip('/')}"
    match = is_valid_path(page) if page != request.path_info else None
    if match and (_is_browser(request) or match.func.__module__.startswith("web.")):
        query = request.GET.urlencode()
        return HttpResponseRedirect(escape_uri_path(page) + (f"?{query}" if query else ""))
    return _respond(
        request, exceptions.not_found(request), errors.NotFound("there is no such page")
    )


def forbidden(
    request: HttpRequest, exception: Exception | None = None, *, reason: str = ""
) -> HttpResponseBase:
    """Responds with 403.

    It also handles CSRF failures: cross-site forms, and admin forms that were loaded before a
    log-in.
    """
    error = errors.Forbidden(
        "this form is out of date or came from another site: load the page again, and retry"
    )
    return _respond(request, exceptions.forbidden(request), error)


def too_large(request: HttpRequest, json_response: HttpResponse) -> HttpResponseBase:
    """Responds to a request whose body or query is too large to be read."""
    request.POST = request.GET = QueryDict()
    error = errors.Malformed("that was too long to send: go back and shorten it")
    response = _respond(request, json_response, error)
    response.status_code = json_response.status_code
    return response


def _respond(
    request: HttpRequest, json_response: HttpResponse, error: errors.ServiceError
) -> HttpResponseBase:
    if not _is_browser(request):
        return json_response
    # Django calls this outside the website's middleware, so `Sessions` is applied here.
    response = Sessions(lambda page_request: render_error(cast(Request, page_request), error))(
        request
    )
    for name, value in WEB_HEADERS.items():
        response.headers[name] = value
    return response


def _is_browser(request: HttpRequest) -> bool:
    return request.get_preferred_type(["application/json", "text/html"]) == "text/html"

"""Errors outside any view: a page for browsers, JSON for programs."""

from typing import cast

from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseRedirect, QueryDict
from django.urls import is_valid_path
from django.utils.encoding import escape_uri_path

from common import errors
from common.http import exceptions
from twitter_project.headers import WEB_HEADERS
from web.middleware import Sessions
from web.pages import show_error
from web.visitors import Request


def not_found(request: HttpRequest, exception: Exception | None = None) -> HttpResponseBase:
    """A page's address with a slash at its end leads to the page, also for link previews."""
    page = f"/{request.path_info.strip('/')}"
    match = is_valid_path(page) if page != request.path_info else None
    if match and (_is_browser(request) or match.func.__module__.startswith("web.")):
        query = request.GET.urlencode()
        return HttpResponseRedirect(escape_uri_path(page) + (f"?{query}" if query else ""))
    return _answer(request, exceptions.not_found(request), errors.NotFound("there is no such page"))


def forbidden(
    request: HttpRequest, exception: Exception | None = None, *, reason: str = ""
) -> HttpResponseBase:
    """Also the view for forms of other sites, and for the admin's that are older than a log-in."""
    error = errors.Forbidden(
        "this form is out of date or came from another site: load the page again, and retry"
    )
    return _answer(request, exceptions.forbidden(request), error)


def too_large(request: HttpRequest, json: HttpResponse) -> HttpResponseBase:
    """For a body or a query that was not read."""
    request.POST = request.GET = QueryDict()
    error = errors.Malformed("that was too long to send: go back and shorten it")
    response = _answer(request, json, error)
    response.status_code = json.status_code
    return response


def _answer(
    request: HttpRequest, json: HttpResponse, error: errors.ServiceError
) -> HttpResponseBase:
    if not _is_browser(request):
        return json
    # Django calls this outside the middleware of the pages.
    response = Sessions(lambda it: show_error(cast(Request, it), error))(request)
    for name, value in WEB_HEADERS.items():
        response.headers[name] = value
    return response


def _is_browser(request: HttpRequest) -> bool:
    return request.get_preferred_type(["application/json", "text/html"]) == "text/html"

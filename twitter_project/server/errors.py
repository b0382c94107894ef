"""Responds to errors outside any view, with HTML for browsers and JSON for other clients."""

from typing import cast

from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseRedirect, QueryDict
from django.urls import is_valid_path
from django.utils.encoding import escape_uri_path
from django.utils.translation import gettext, gettext_noop

from common import errors
from common.http import exceptions
from twitter_project.server.headers import WEB_HEADERS
from twitter_project.server.page_language import PageLanguage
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
    if match and (is_browser(request) or match.func.__module__.startswith("web.")):
        query = request.GET.urlencode()
        return HttpResponseRedirect(escape_uri_path(page) + (f"?{query}" if query else ""))
    message = gettext_noop("there is no such page")
    return _respond(request, exceptions.not_found(request), errors.NotFound, message)


def forbidden(
    request: HttpRequest, exception: Exception | None = None, *, reason: str = ""
) -> HttpResponseBase:
    """Responds with 403.

    It also handles CSRF failures: cross-site forms, and admin forms that were loaded before a
    log-in.
    """
    message = gettext_noop(
        "this form is out of date or came from another site: load the page again, and retry"
    )
    return _respond(request, exceptions.forbidden(request), errors.Forbidden, message)


def too_large(request: HttpRequest, json_response: HttpResponse) -> HttpResponseBase:
    """Responds to a request whose body or query is too large to be read."""
    request.POST = request.GET = QueryDict()
    message = gettext_noop("that was too long to send: go back and shorten it")
    response = _respond(request, json_response, errors.Malformed, message)
    response.status_code = json_response.status_code
    return response


def _respond(
    request: HttpRequest,
    json_response: HttpResponse,
    error_class: type[errors.ServiceError],
    message: str,
) -> HttpResponseBase:
    if not is_browser(request):
        return json_response

    def render(page_request: HttpRequest) -> HttpResponse:
        return render_error(cast(Request, page_request), error_class(gettext(message)))

    # Django calls this outside the website's middleware, so that is applied here.
    response = PageLanguage(Sessions(render))(request)
    for name, value in WEB_HEADERS.items():
        response.headers[name] = value
    return response


def is_browser(request: HttpRequest) -> bool:
    return request.get_preferred_type(["application/json", "text/html"]) == "text/html"

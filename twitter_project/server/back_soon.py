"""The response to a request that a busy server refuses.

The event loop builds it, so it must not wait for any backend, and does not know the visitor.
"""

from contextlib import suppress
from io import BytesIO
from urllib.parse import quote

from django.conf import settings
from django.core.exceptions import BadRequest, SuspiciousOperation
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.http.multipartparser import MultiPartParserError
from django.middleware.security import SecurityMiddleware
from django.template.loader import render_to_string
from django.utils.translation import gettext as _

from common.http.exceptions import error_body
from common.http.multipart import MULTIPART
from common.languages import current_language
from mastodon_api import response_format
from twitter_project.server.errors import is_browser
from twitter_project.server.headers import add_headers
from twitter_project.server.interfaces import Response, Scope
from twitter_project.server.page_language import PageLanguage
from twitter_project.server.routes import Handler
from twitter_project.server.wsgi_environ import make_environ
from twitter_project.server.wsgi_handler import read_headers
from web.pages.rendering import is_partial

_RETRY_AFTER_SECONDS = 5
# The page has its styles inline, because a request for them would have to wait, too.
_PAGE_POLICY = (
    "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none'; "
    "frame-ancestors 'none'"
)


def refuse(scope: Scope, form: bytes = b"") -> Response:
    """Returns a 503. A page offers to send `form` again, which is a body without files."""
    request = read_headers(make_environ(scope, BytesIO(form)) | {"CONTENT_LENGTH": str(len(form))})
    respond: Handler = _respond
    if settings.CORS_ALLOWED_ORIGINS:
        from twitter_project.server.cors import ApiCors

        respond = ApiCors(respond)  # type: ignore[assignment]
    response = respond(request)
    assert isinstance(response, HttpResponse)

    response.headers["Retry-After"] = str(_RETRY_AFTER_SECONDS)
    response.headers["Content-Length"] = str(len(response.content))
    SecurityMiddleware(respond).process_response(request, response)
    add_headers(request, response)
    if request.path_info.startswith(response_format.PATHS):
        response_format.apply(response)
    return Response(response.status_code, list(response.items()), [response.content])


def _respond(request: HttpRequest) -> HttpResponse:
    if is_partial(request):
        render = _render_reason
    elif is_browser(request):
        render = _render_page
    else:
        body = error_body("unavailable", "the server is busy: try again in a few seconds")
        return JsonResponse(body, status=503)
    response = PageLanguage(render)(request)
    assert isinstance(response, HttpResponse)
    return response


def _render_reason(request: HttpRequest) -> HttpResponse:
    """Responds to a script, which shows the reason on the open page."""
    reason = _("The site is busy. Try again in a few seconds.")
    return HttpResponse(status=503, headers={"X-Reason": quote(reason, safe=" ,:;")})


def _render_page(request: HttpRequest) -> HttpResponse:
    context = {
        "page_language": current_language(),
        "is_form": request.method == "POST",
        "sent": _read_own_form(request),
        "is_upload": request.content_type == MULTIPART,
    }
    page = render_to_string("web/back_soon.html", context)
    return HttpResponse(page, status=503, headers={"Content-Security-Policy": _PAGE_POLICY})


def _read_own_form(request: HttpRequest) -> list[tuple[str, list[str]]]:
    """Returns the fields of a form, unless it is unreadable or from another site.

    Sent again from our own page, another site's form would pass the CSRF check.
    """
    origin_host = request.headers.get("Origin", "").partition("://")[2]
    if origin_host and origin_host == request.headers.get("Host"):
        with suppress(BadRequest, MultiPartParserError, SuspiciousOperation):
            return list(request.POST.lists())
    return []

"""Limits on requests before a view runs: their rate and their size."""

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase, JsonResponse

from common import file_urls
from common.http.exceptions import RETRY_AFTER_SECONDS, error_body
from common.http.throttling import Verdict, client_address, count_file, count_ip_address
from twitter_project.server import errors, request_bodies
from twitter_project.server.routes import Handler

# A page loads dozens of scripts, styles and images from these paths.
FILE_PREFIXES = (
    *(settings.STATIC_URL, f"/{file_urls.ROUTE}"),
    *("/avatars/", "/jsi18n/", "/about/site.css", "/about/images/"),
)


def apply_limits(request: HttpRequest, get_response: Handler) -> HttpResponseBase:
    """Checks the rate and size limits, cheapest first, and adds the `RateLimit-*` headers."""
    verdict = _count(request)
    if verdict and verdict.wait:
        response: HttpResponseBase = _too_many(verdict)
    else:
        response = _read_and_respond(request, get_response)
    if verdict and "RateLimit-Limit" not in response.headers:  # a view's limit takes precedence
        for name, value in verdict.headers().items():
            response.headers[name] = value
    return response


def _count(request: HttpRequest) -> Verdict | None:
    """Counts files apart from other requests, because one page loads dozens of them."""
    if request.method == "GET" and request.path_info.startswith(FILE_PREFIXES):
        return count_file(client_address(request))
    return count_ip_address("address", client_address(request))


def _read_and_respond(request: HttpRequest, get_response: Handler) -> HttpResponseBase:
    if len(request.META.get("QUERY_STRING", "")) > settings.MAX_QUERY_BYTES:
        body = error_body("too_large", "the query is too long")
        return errors.too_large(request, JsonResponse(body, status=414))
    try:
        request_bodies.read(request)
    except request_bodies.Refused as refusal:
        body = error_body(refusal.code, str(refusal))
        headers = {"Retry-After": str(RETRY_AFTER_SECONDS)} if refusal.status == 503 else {}
        response = JsonResponse(body, status=refusal.status, headers=headers)
        return errors.too_large(request, response) if refusal.status == 413 else response
    return get_response(request)


def _too_many(verdict: Verdict) -> JsonResponse:
    message = f"too many requests from this address: try again in {verdict.wait} seconds"
    return JsonResponse(error_body("too_many_requests", message), status=429)

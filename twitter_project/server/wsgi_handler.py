"""A WSGI handler that corrects a request's headers before Django reads them."""

from collections.abc import Callable, Iterable
from typing import Any, cast

from django.core.exceptions import BadRequest, SuspiciousOperation
from django.core.handlers.wsgi import WSGIHandler, WSGIRequest
from django.http import HttpRequest
from django.urls import ResolverMatch, get_resolver

from twitter_project.server import request_bodies
from twitter_project.server.forwarded import trust_forwarded
from twitter_project.server.route_index import resolve


def read_headers(environ: dict[str, Any]) -> WSGIRequest:
    """Builds Django's request from corrected headers, and drops an unreadable Content-Type.

    The constructor raises for an unknown charset, and Django's handler calls it outside its own
    exception handling.
    """
    trust_forwarded(environ)
    request_bodies.expect_unknown_length(environ)
    try:
        return WSGIRequest(environ)
    except BadRequest, LookupError, ValueError, SuspiciousOperation:
        environ["CONTENT_TYPE"] = ""
        return WSGIRequest(environ)


class Handler(WSGIHandler):
    request_class = staticmethod(read_headers)  # type: ignore[assignment]

    def resolve_request(self, request: HttpRequest) -> ResolverMatch:
        request.resolver_match = resolve(get_resolver(), request.path_info)
        return request.resolver_match

    def __call__(  # type: ignore[override]
        self, environ: dict[str, Any], start_response: Callable[..., Any]
    ) -> Iterable[bytes]:
        """Handles a request, and returns the body as a list unless the response is streamed.

        granian sends a list at once, but calls back into Python for each item of another iterable.

        For a file, Django may return the server's own wrapper, which has no `streaming` attribute.
        """
        response: Any = super().__call__(environ, start_response)
        if getattr(response, "streaming", True):
            return cast(Iterable[bytes], response)
        body = [response.content]
        response.close()
        return body

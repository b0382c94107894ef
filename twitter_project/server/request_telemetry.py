"""Metrics, traces and the access log of requests."""

import logging
import random
import re
from time import perf_counter

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase

from common.observability import tracing
from common.observability.logs import log_context
from common.observability.metrics import http_requests
from twitter_project.server.routes import Handler

# Other methods, and paths that match no route, share one metric label. Otherwise clients could
# create any number of time series.
_METHODS = {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"}
_OTHER_LABEL = "other"
_REQUEST_ID_PATTERN = re.compile(r"[A-Za-z0-9._-]{8,64}", re.ASCII)

# Operators select the access log by this name.
log = logging.getLogger("twitter_project.request_telemetry")


def observe(request: HttpRequest, get_response: Handler) -> HttpResponseBase:
    """Counts, traces and logs the request under the id that its response has in X-Request-ID."""
    request_id = _request_id(request)
    with log_context(request_id, request):
        respond = _trace if tracing.is_on() else _measure
        response = respond(request, get_response)
    response.headers["X-Request-ID"] = request_id
    return response


def _measure(request: HttpRequest, get_response: Handler) -> HttpResponseBase:
    if not (settings.MONITOR_LISTEN or settings.ACCESS_LOG):
        return get_response(request)
    started_at = perf_counter()
    response = get_response(request)
    seconds = perf_counter() - started_at
    http_requests(_method(request), route(request), response.status_code).observe(seconds)
    if settings.ACCESS_LOG:
        _log(request, response, seconds)
    return response


def _trace(request: HttpRequest, get_response: Handler) -> HttpResponseBase:
    with tracing.span(_method(request), "server") as span:
        response = _measure(request, get_response)
        span.update_name(f"{_method(request)} {route(request)}")
        span.set_attribute("http.request.method", _method(request))
        span.set_attribute("http.route", route(request))
        span.set_attribute("http.response.status_code", response.status_code)
    return response


def route(request: HttpRequest) -> str:
    """Returns the URL pattern. Labelling by the path would create a time series for each id."""
    match = request.resolver_match
    return f"/{match.route}" if match else _OTHER_LABEL


def _request_id(request: HttpRequest) -> str:
    client_id: str = request.META.get("HTTP_X_REQUEST_ID", "")
    if client_id and _REQUEST_ID_PATTERN.fullmatch(client_id):
        return client_id
    # The id need not be secret, so this avoids the system's generator, which releases the GIL.
    return f"{random.getrandbits(64):016x}"


def _method(request: HttpRequest) -> str:
    return request.method if request.method in _METHODS else _OTHER_LABEL


def _log(request: HttpRequest, response: HttpResponseBase, seconds: float) -> None:
    """Writes a line of the access log.

    It omits the path and the query, because they contain usernames, cursors and search terms.
    """
    method, pattern, status = _method(request), route(request), response.status_code
    fields = {"method": method, "route": pattern, "status": status, "ms": round(seconds * 1000, 2)}
    if log.isEnabledFor(logging.INFO):  # faster than `log.info`, which inspects the stack
        message = f"{method} {pattern} {status}"
        log.handle(log.makeRecord(log.name, logging.INFO, "", 0, message, (), None, extra=fields))

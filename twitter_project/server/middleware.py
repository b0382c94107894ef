"""The only global middleware. Its steps are implemented in neighbouring modules.

It is a single layer, because Django wraps every layer in an exception handler, which costs time.
See docs/decisions/README.md#api-views-are-ordinary-drf-views.
"""

from typing import Any, cast

from django.conf import settings
from django.core.handlers.exception import convert_exception_to_response
from django.http import FileResponse, HttpRequest, HttpResponse, HttpResponseBase
from django.middleware.security import SecurityMiddleware

from mastodon_api import response_format
from twitter_project.server.downloads import limit_download_threads
from twitter_project.server.headers import add_headers
from twitter_project.server.request_limits import apply_limits
from twitter_project.server.request_telemetry import observe
from twitter_project.server.routes import Handler
from twitter_project.views import HealthView, ReadyView


class EveryRequest:
    """Applies security headers, probes, telemetry, CORS, HTTPS, limits and the host check.

    The steps are nested in that order, from the outside in.
    """

    def __init__(self, get_response: Handler) -> None:
        self._get_response = get_response
        self._probes = {"/health": HealthView.as_view(), "/ready": ReadyView.as_view()}
        self._https = SecurityMiddleware(get_response)
        # Exceptions become responses here, so that the outer steps see a response.
        self._respond = cast(Handler, convert_exception_to_response(self._redirect_or_respond))
        if settings.CORS_ALLOWED_ORIGINS:
            from twitter_project.server.cors import ApiCors

            self._respond = cast(Handler, ApiCors(self._respond))
        self._respond_checked = cast(
            Handler, convert_exception_to_response(self._check_and_respond)
        )

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        response = self._probe(request) or observe(request, self._respond)
        add_headers(request, response)
        if request.path_info.startswith(response_format.PATHS):
            response_format.apply(response)
        return response

    def _probe(self, request: HttpRequest) -> HttpResponseBase | None:
        """Serves /health and /ready before the Host header is checked or HTTPS required.

        Load balancers and Kubernetes probe a process by its IP address, which ALLOWED_HOSTS lacks.
        """
        view = self._probes.get(request.path_info)
        if view is None:
            return None
        response: HttpResponse = view(request).render()
        return response

    def _redirect_or_respond(self, request: HttpRequest) -> HttpResponseBase:
        redirect = self._https.process_request(request)
        response: Any = redirect or apply_limits(request, self._respond_checked)
        return self._https.process_response(request, response)  # adds HSTS

    def _check_and_respond(self, request: HttpRequest) -> HttpResponseBase:
        """Checks the host, calls the view and sets Content-Length."""
        request.get_host()  # raises `DisallowedHost` for an unknown host
        response = self._get_response(request)
        if isinstance(response, HttpResponse) and "Content-Length" not in response.headers:
            response.headers["Content-Length"] = str(len(response.content))
        elif isinstance(response, FileResponse):
            return limit_download_threads(response)
        return response

"""Views that belong to no service: the API's docs and schema, static files, health checks."""

import threading
from functools import cache, wraps
from typing import Any

import orjson
from django.http import HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.shortcuts import render
from drf_spectacular.generators import SchemaGenerator
from drf_spectacular.utils import OpenApiExample, extend_schema
from rest_framework import serializers
from rest_framework.permissions import AllowAny
from rest_framework.request import Request
from rest_framework.response import Response

from common import lifecycle
from common.http.exceptions import RETRY_AFTER_SECONDS, error_body
from common.http.views import APIView
from twitter_project.server.errors import not_found
from twitter_project.server.headers import route_headers
from twitter_project.server.routes import View
from twitter_project.server.static_files import StaticFiles
from upkeep import probes

# The page may not load anything from other origins. Swagger UI uses inline styles and images.
_DOCS_POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; "
    "img-src 'self' data:; font-src 'self' data:; connect-src 'self'; "
    "base-uri 'none'; frame-ancestors 'none'"
)


def _read_only(view: View) -> View:
    """Works like Django's `require_safe`, with an error in the API's format."""

    @wraps(view)
    def wrapper(request: HttpRequest, **kwargs: str) -> Any:
        if request.method in ("GET", "HEAD"):
            return view(request, **kwargs)
        body = error_body("method_not_allowed", f'Method "{request.method}" not allowed.')
        return JsonResponse(body, status=405, headers={"Allow": "GET, HEAD"})

    return wrapper


@route_headers({"Content-Security-Policy": _DOCS_POLICY})
@_read_only
def docs(request: HttpRequest) -> HttpResponse:
    return render(request, "twitter_project/docs.html")


@route_headers(
    {"Content-Security-Policy": "default-src 'none'; base-uri 'none'; frame-ancestors 'none'"}
)
@_read_only
def schema(request: HttpRequest) -> HttpResponse:
    with _schema_lock:
        body = _schema()
    return HttpResponse(body, content_type="application/vnd.oai.openapi+json")


# drf-spectacular loads its extensions at its first use, which is not thread-safe.
_schema_lock = threading.Lock()


@cache
def _schema() -> bytes:
    """Generates the schema once, because it is slow and the same for all requests."""
    generator = SchemaGenerator()  # type: ignore[no-untyped-call]
    return orjson.dumps(generator.get_schema(request=None, public=True))  # type: ignore[no-untyped-call]


@_read_only
def static_file(request: HttpRequest, path: str) -> HttpResponseBase:
    return _static_files()(request)


@cache
def _static_files() -> StaticFiles:
    """Returns the handler of static files. It is created lazily, because it lists all files."""
    return StaticFiles(not_found)


class HealthSerializer(serializers.Serializer[Any]):
    status = serializers.ChoiceField(["ok"])


class ReadySerializer(serializers.Serializer[Any]):
    status = serializers.ChoiceField(["ok", "degraded", "down", "stopping"])
    parts = serializers.DictField(child=serializers.ChoiceField(["ok", "down"]))


class MonitoringView(APIView):
    """A view for load balancers and monitoring, which have no account."""

    authentication_classes = ()
    permission_classes = (AllowAny,)
    throttle_classes = ()


class HealthView(MonitoringView):
    @extend_schema(
        operation_id="health",
        summary="Whether this process answers",
        tags=["operation"],
        responses=HealthSerializer,
        examples=[OpenApiExample("alive", value={"status": "ok"})],
    )
    def get(self, request: Request) -> Response:
        """Reports liveness, without I/O."""
        return Response({"status": "ok"})


_EXAMPLE_BACKENDS = {"database": "ok", "redis": "ok", "broker": "ok", "search": "ok"}


class ReadyView(MonitoringView):
    @extend_schema(
        operation_id="ready",
        summary="Whether this process can do its work, and which parts answer",
        tags=["operation"],
        responses={200: ReadySerializer, 503: ReadySerializer},
        examples=[
            OpenApiExample(
                "all parts answer",
                value={"status": "ok", "parts": _EXAMPLE_BACKENDS},
                status_codes=["200"],
            ),
            OpenApiExample(
                "search is down, the rest works",
                value={"status": "degraded", "parts": {**_EXAMPLE_BACKENDS, "search": "down"}},
                status_codes=["200"],
            ),
            OpenApiExample(
                "nothing works without the database",
                value={"status": "down", "parts": {**_EXAMPLE_BACKENDS, "database": "down"}},
                status_codes=["503"],
            ),
        ],
    )
    def get(self, request: Request) -> Response:
        """Responds with 503 only while its own database is down or the server is stopping."""
        database_probes = probes.databases()
        is_up = probes.run_probes({**database_probes, **probes.other_backends()})
        status = _status(is_up, database_names=set(database_probes))
        is_unready = status in ("down", "stopping")
        backends = {
            name: "ok" if is_backend_up else "down" for name, is_backend_up in is_up.items()
        }
        return Response(
            {"status": status, "parts": backends},
            status=503 if is_unready else 200,
            headers={"Retry-After": str(RETRY_AFTER_SECONDS)} if is_unready else None,
        )


def _status(is_up: dict[str, bool], *, database_names: set[str]) -> str:
    if lifecycle.is_stopping():
        return "stopping"
    if not all(is_up[name] for name in database_names):
        return "down"
    return "ok" if all(is_up.values()) else "degraded"

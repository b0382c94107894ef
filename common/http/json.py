"""Parses and renders JSON."""

from collections.abc import Iterable, Mapping
from typing import IO, Any

import orjson
from django.http import HttpResponse
from rest_framework.exceptions import ParseError
from rest_framework.negotiation import DefaultContentNegotiation
from rest_framework.parsers import BaseParser
from rest_framework.renderers import BaseRenderer
from rest_framework.request import Request

JSON = "application/json"


def read_json(body: bytes) -> Any:
    """Parses the body with orjson, which refuses NaN, lone surrogates and 1,024 nested levels."""
    try:
        return orjson.loads(body)
    except orjson.JSONDecodeError as error:
        raise ParseError(f"the body is not valid JSON: {error}") from None


class StrictJSONParser(BaseParser):
    media_type = JSON

    def parse(
        self,
        stream: IO[Any],
        media_type: str | None = None,
        parser_context: Mapping[str, Any] | None = None,
    ) -> Any:
        return read_json(stream.read())


class JSONRenderer(BaseRenderer):
    media_type = JSON
    format = "json"
    charset = None

    def render(
        self,
        data: Any,
        accepted_media_type: str | None = None,
        renderer_context: Mapping[str, Any] | None = None,
    ) -> bytes:
        return b"" if data is None else orjson.dumps(data)


class OnlyJSON(DefaultContentNegotiation):
    """Ignores `Accept`, because JSON is the only format."""

    def select_renderer(
        self, request: Request, renderers: Iterable[BaseRenderer], format_suffix: str | None = None
    ) -> tuple[BaseRenderer, str]:
        (renderer,) = renderers
        return renderer, str(renderer.media_type)


def json_response(data: Any) -> HttpResponse:
    """Returns the rendered equivalent of DRF's `Response(data)`, in a third of the time."""
    return HttpResponse(orjson.dumps(data), content_type=JSON)


def rendered_json(body: bytes) -> HttpResponse:
    """Returns a response whose JSON was assembled from cached fragments."""
    return HttpResponse(body, content_type=JSON)

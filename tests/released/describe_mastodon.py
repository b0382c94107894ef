"""Describes Mastodon's API and OAuth, which `/schema` lacks, in the form of `describe_http`.

The routes and scopes are those that the endpoints declare, and the entities are their return types.
"""

import re
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints, is_typeddict

from django.core.cache import caches
from django.test import Client
from django.urls import is_valid_path

from common.errors import Invalid
from mastodon_api import streaming, views  # noqa: F401 declares the endpoints
from mastodon_api.endpoints import ANY_SCOPE, DECLARED, Endpoint, find_token
from mastodon_api.params import Params
from mastodon_api.streams import read_stream
from tests.released.describe_http import Json
from tests.released.find_parameters import find_parameters

_TYPES = {str: "string", bool: "boolean", int: "integer", float: "number", NoneType: "null"}
# The routes that no endpoint declares. Authlib reads the parameters of the consent page, and
# `tests/formats` sends them.
_OTHER_PATHS = ("/oauth/authorize", "/api/v1/streaming/health")
# Mastodon's streams. The description lists the streams that the server accepts.
_STREAMS = (
    *("user", "user:notification", "direct", "list", "hashtag", "hashtag:local"),
    *(f"public{of}{only}" for of in ("", ":local", ":remote") for only in ("", ":media")),
)


def describe() -> Json:
    """Returns the description of the Mastodon API. It needs a database."""
    entities = Entities()
    operations = {}
    for path, endpoints in DECLARED.items():
        route = re.sub(r"<\w+:(\w+)>", r"{\1}", path)
        for method, endpoint in endpoints.items():
            operations[f"{method} {route}"] = operation = describe_endpoint(endpoint, entities)
            if method == "GET" and endpoint.scope is None and route == path:
                operation["responses"]["200"] |= _sample(path)
    for path in filter(is_valid_path, _OTHER_PATHS):
        operations[f"GET {path}"] = {"authentication": ["none"], "responses": {}}
    return {"operations": operations | _describe_streaming(), "schemas": entities.schemas}


def describe_endpoint(endpoint: Endpoint, entities: Entities) -> Json:
    """Describes an endpoint. Each alternative of its return type is listed under status 200."""
    function, scope = endpoint.function, endpoint.scope
    returned = get_type_hints(getattr(function, "func", function))["return"]
    kinds = get_args(returned) if get_origin(returned) in (Union, UnionType) else [returned]
    forms = {
        f"form {number}": {} if kind is NoneType else entities.describe(kind)
        for number, kind in enumerate(kinds, 1)
    }
    description = {
        "authentication": [{None: "none", ANY_SCOPE: "any scope"}.get(scope, scope)],
        "responses": {"200": forms},
    }
    parameters = find_parameters(function)
    return description | ({"parameters": parameters} if parameters else {})


class Entities:
    """Turns types into JSON schemas, and collects the schemas of the `TypedDict`s by name."""

    def __init__(self) -> None:
        self.schemas: Json = {}
        self._classes: dict[str, type] = {}

    def describe(self, kind: Any) -> Json:
        origin, arguments = get_origin(kind), get_args(kind)
        if is_typeddict(kind):
            return {"$ref": self._add(kind)}
        if origin in (Union, UnionType):
            return {"anyOf": [self.describe(alternative) for alternative in arguments]}
        if origin is Literal:
            return {"enum": list(arguments)}
        if origin is list:
            return {"type": "array", "items": self.describe(arguments[0])}
        if origin is dict:
            return {"type": "object", "additionalProperties": self.describe(arguments[1])}
        return {"type": _TYPES[NoneType if kind is None else kind]}

    def _add(self, kind: type) -> str:
        name = kind.__name__
        assert self._classes.setdefault(name, kind) is kind, f"two entities are named {name}"
        if name not in self.schemas:
            self.schemas[name] = schema = {"type": "object"}  # an entity may contain itself
            fields = get_type_hints(kind)
            schema["properties"] = {field: self.describe(fields[field]) for field in fields}
            schema["required"] = sorted(kind.__required_keys__)
        return name


def _sample(path: str) -> Json:
    """Describes an actual response, since the types of the instance endpoints omit some fields."""
    body = Client(headers={"host": "localhost"}).get(path).json()
    caches["process"].clear()  # the request has cached this database's push key
    return {"sample": describe_value(body)} if isinstance(body, dict) else {}


def describe_value(value: Any) -> Json:
    if isinstance(value, dict):
        fields = {name: describe_value(item) for name, item in value.items()}
        return {"type": "object", "properties": fields}
    if isinstance(value, list):
        return {"type": "array"} | ({"items": describe_value(value[0])} if value else {})
    return {} if value is None else {"type": _TYPES[type(value)]}


def _describe_streaming() -> Json:
    """Describes the streaming routes, with the parameters of URLs and WebSocket messages.

    Events are not described, because they contain the same entities as other responses.
    """
    routes = {str(route.pattern): route.callback for route in streaming.routes(connect=None)}
    schema = find_parameters(*routes.values(), find_token, streaming.AppClient.handle_message)
    streams = {"enum": list(filter(_is_stream, _STREAMS))}
    parameters = {"properties": schema["properties"] | {"stream": streams}}
    operation = {"authentication": ["any scope"], "parameters": parameters, "responses": {}}
    return {
        f"GET /api/{path.replace('<path:name>', '{name}')}": operation
        for path in routes.keys() & {"v1/streaming", "v1/streaming/<path:name>"}
    }


def _is_stream(name: str) -> bool:
    try:
        read_stream(name, Params({"list": "1", "tag": "snow"}))
    except Invalid:
        return False
    return True

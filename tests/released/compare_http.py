"""Finds the changes between two descriptions of the HTTP API that break a client."""

import json
import re
from collections.abc import Iterator

from tests.released.compare_schemas import Requests, Responses
from tests.released.describe_http import Json


def find_breaks(old: Json, new: Json) -> Iterator[str]:
    yield from compare_operations(old, new)
    for name, schema in old["schemas"].items():
        # drf-spectacular renames an enum when another field gets the same name.
        if name not in new["schemas"] and "enum" not in schema:
            yield f"schema {name}: is gone"
    for name, scheme in old["authentication"].items():
        if scheme != new["authentication"].get(name):
            yield f"authentication {name}: was {scheme}, is {new['authentication'].get(name)}"


def compare_operations(old: Json, new: Json) -> Iterator[str]:
    """Compares the routes with their requests and responses. Schemas may be renamed."""
    requests = Requests(old["schemas"], new["schemas"])
    responses = Responses(old["schemas"], new["schemas"])
    by_route = {_route(name): operation for name, operation in new["operations"].items()}
    for name, before in old["operations"].items():
        after = by_route.get(_route(name))
        if after is None:
            yield f"{name}: is gone"
            continue
        if before.get("id") != after.get("id"):  # generated clients name their methods after it
            yield f"{name}: operationId was {before['id']}, is {after['id']}"
        yield from _compare_requests(name, before, after, requests)
        yield from _compare_responses(name, before["responses"], after["responses"], responses)


def _route(name: str) -> str:
    return re.sub(r"{\w+}", "{}", name)


def _compare_requests(name: str, old: Json, new: Json, schemas: Requests) -> Iterator[str]:
    for scheme in old["authentication"]:
        if scheme not in new["authentication"] and "none" not in new["authentication"]:
            yield f"{name}: authentication was {scheme}, is {' or '.join(new['authentication'])}"

    yield from schemas.compare(name, _parameters_as_sent(old), _parameters_as_sent(new))

    no_body = {"required": False, "content": {}}
    before, after = old.get("body", no_body), new.get("body", no_body)
    if after["required"] and not before["required"]:
        yield f"{name} > body: is newly required"
    yield from _compare_content(f"{name} > body", before["content"], after["content"], schemas)


def _parameters_as_sent(operation: Json) -> Json:
    """Describes each boolean parameter as the two words that a client puts into the URL."""
    parameters: Json = operation.get("parameters", {})
    if not parameters:
        return parameters
    properties = {
        name: _as_words(schema) if schema.get("type") == "boolean" else schema
        for name, schema in parameters["properties"].items()
    }
    return parameters | {"properties": properties}


def _as_words(flag: Json) -> Json:
    default = {"default": json.dumps(flag["default"])} if "default" in flag else {}
    return flag | {"type": "string", "enum": ["true", "false"]} | default


def _compare_responses(name: str, old: Json, new: Json, schemas: Responses) -> Iterator[str]:
    for status, content in old.items():
        location = f"{name} > response {status}"
        if status in new:
            yield from _compare_content(location, content, new[status], schemas)
        elif status < "400":
            yield f"{location}: is gone"


def _compare_content(
    location: str, old: Json, new: Json, schemas: Requests | Responses
) -> Iterator[str]:
    for media_type, schema in old.items():
        if media_type in new:
            yield from schemas.compare(location, schema, new[media_type])
        else:
            yield f"{location}: media type {media_type} is gone"

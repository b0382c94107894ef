"""Describes the HTTP API: `/schema` without its prose and examples."""

import re
from typing import Any

from django.test import Client

Json = dict[str, Any]

_PROSE = {"description", "title", "example", "examples", "deprecated"}


def describe() -> Json:
    return condense(Client(headers={"host": "localhost"}).get("/schema").json())


def condense(openapi: Json) -> Json:
    components = openapi["components"]
    return {
        "operations": {
            f"{method.upper()} {path}": _operation(path, operation)
            for path, methods in openapi["paths"].items()
            for method, operation in methods.items()
        },
        "schemas": {name: _schema(schema) for name, schema in components["schemas"].items()},
        "authentication": {
            name: _schema(scheme) for name, scheme in components["securitySchemes"].items()
        },
    }


def _operation(path: str, operation: Json) -> Json:
    # Each entry is one way to authenticate.
    ways = [" and ".join(sorted(way)) or "none" for way in operation.get("security") or [{}]]
    description = {"id": operation["operationId"], "authentication": sorted(ways)}
    if parameters := _parameters(path, operation.get("parameters", [])):
        description["parameters"] = parameters
    if body := operation.get("requestBody"):
        description["body"] = {"required": body.get("required", False), "content": _content(body)}

    # Removing an error status does not break clients, so all error statuses with the usual body
    # share one entry.
    responses = {status: _content(response) for status, response in operation["responses"].items()}
    errors = [content for status, content in responses.items() if status >= "400" and content]
    usual = max(errors, key=errors.count, default=None)
    description["responses"] = {
        status if status < "400" or content != usual else "errors": content
        for status, content in responses.items()
        if status < "400" or content
    }
    return description


def _parameters(path: str, parameters: list[Json]) -> Json:
    """Returns the schema of an object, with a property for each parameter.

    Path parameters are identified by position and headers by their lower-case name, because neither
    a path parameter's name nor a header's case matters to clients.
    """
    in_path = re.findall(r"{(\w+)}", path)
    properties, required = {}, []
    for parameter in parameters:
        location, name = parameter["in"], parameter["name"]
        if location == "path":
            name = in_path.index(name) + 1
        key = f"{location} {name.lower() if location == 'header' else name}"
        properties[key] = _schema(parameter["schema"])
        if parameter.get("required") and location != "path":
            required.append(key)
    if not properties:
        return {}
    return {"properties": properties} | ({"required": required} if required else {})


def _content(message: Json) -> Json:
    content = message.get("content", {})
    return {media_type: _schema(body.get("schema", {})) for media_type, body in content.items()}


def _schema(schema: Any) -> Any:
    if not isinstance(schema, dict):
        return schema
    result = {keyword: value for keyword, value in schema.items() if keyword not in _PROSE}
    for keyword, value in result.items():
        if keyword == "properties":
            result[keyword] = {name: _schema(field) for name, field in value.items()}
        elif keyword in ("allOf", "anyOf", "oneOf"):
            result[keyword] = [_schema(alternative) for alternative in value]
        elif keyword in ("items", "additionalProperties"):
            result[keyword] = _schema(value)
        elif keyword == "$ref":
            result[keyword] = value.rpartition("/")[2]
    return result

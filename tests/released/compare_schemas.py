"""Compares JSON schemas. A request may accept more than before, and a response may promise more."""

import math
from collections.abc import Iterator
from typing import Any

from tests.released.describe_http import Json

_LOWER_LIMITS = {"minimum": -math.inf, "exclusiveMinimum": -math.inf, "minLength": 0, "minItems": 0}
_UPPER_LIMITS = ("maximum", "exclusiveMaximum", "maxLength", "maxItems")
# Keywords that have a rule of their own, or restrict nothing.
_KNOWN_KEYWORDS = {
    *("type", "enum", "properties", "required", "items", "additionalProperties"),
    *("needs", "forms"),  # `_expand` makes these from `anyOf` and `oneOf`
    *("readOnly", "writeOnly", "default", *_LOWER_LIMITS, *_UPPER_LIMITS),
}
_TYPES = {str: "string", bool: "boolean", int: "integer", float: "number", type(None): "null"}


class _Comparison:
    """Reports a break in a named schema once, under that name, however many operations use it."""

    direction: str

    def __init__(self, old_schemas: Json, new_schemas: Json) -> None:
        self._old_schemas, self._new_schemas = old_schemas, new_schemas
        self._compared: set[tuple[str, str]] = set()

    def compare(self, location: str, old: Json, new: Json) -> Iterator[str]:
        before, after = _expand(old, self._old_schemas), _expand(new, self._new_schemas)
        yield from self._compare_types(location, before, after)
        for type, schema in before.items():
            if (successor := _find(type, after)) is not None:
                yield from self._compare_same_type(location, schema, successor)

    def _compare_same_type(self, location: str, old: Json, new: Json) -> Iterator[str]:
        names = old.pop("$ref", None), new.pop("$ref", None)
        if all(names) and "properties" in old:
            if names in self._compared:  # this also stops at recursive schemas
                return
            self._compared.add(names)
            if names[0] == names[1]:
                location = f"{names[0]} in {self.direction}"

        if "enum" in new:
            for value in old.get("enum", []):
                if value not in new["enum"]:
                    yield f"{location}: value {value!r} is gone"
        yield from self._compare_keywords(location, old, new)
        for name, field in old.get("properties", {}).items():
            if name in new.get("properties", {}):
                yield from self.compare(f"{location} > {name}", field, new["properties"][name])
            else:
                yield f"{location} > {name}: is gone"
        for keyword in ("items", "additionalProperties"):
            inner = old.get(keyword, {}), new.get(keyword, {})
            if any(inner) and all(isinstance(schema, dict) for schema in inner):
                yield from self.compare(f"{location} > {keyword}", *inner)

    def _compare_types(self, location: str, old: Json, new: Json) -> Iterator[str]:
        raise NotImplementedError

    def _compare_keywords(self, location: str, old: Json, new: Json) -> Iterator[str]:
        raise NotImplementedError


class Requests(_Comparison):
    direction = "requests"

    def _compare_types(self, location: str, old: Json, new: Json) -> Iterator[str]:
        if any(_find(type, new) is None for type in old):
            yield _describe_types(location, old, new)

    def _compare_keywords(self, location: str, old: Json, new: Json) -> Iterator[str]:
        was_required = set(old.get("required", []))
        for name in sorted(set(new.get("required", [])) - was_required):
            yield f"{location} > {name}: is newly required"
        if needs := new.get("needs"):
            sent = [was_required | set(names) for names in old.get("needs", [[]])]
            if not all(any(fields >= set(names) for names in needs) for fields in sent):
                yield f"{location}: newly requires one of {needs}"
        for form in old.get("forms", [old]) if "forms" in new else []:
            if form not in new["forms"]:
                yield f"{location}: form {form} is gone"

        narrowed = [
            *(k for k, unset in _LOWER_LIMITS.items() if new.get(k, unset) > old.get(k, unset)),
            *(k for k in _UPPER_LIMITS if new.get(k, math.inf) < old.get(k, math.inf)),
            # Any change of a pattern or format is reported, because it may accept fewer values.
            *(k for k in sorted(new.keys() - _KNOWN_KEYWORDS) if new[k] != old.get(k)),
        ]
        if "enum" in new and "enum" not in old:
            narrowed.append("enum")
        if new.get("readOnly") and not old.get("readOnly"):
            narrowed.append("readOnly")
        if new.get("additionalProperties") is False is not old.get("additionalProperties"):
            narrowed.append("additionalProperties")
        if "default" in old and old["default"] != new.get("default", old["default"]):
            narrowed.append("default")
        for keyword in narrowed:
            yield _describe_change(location, keyword, old, new)


class Responses(_Comparison):
    """Compares response schemas. New fields and new enum values are not breaking changes."""

    direction = "responses"

    def _compare_types(self, location: str, old: Json, new: Json) -> Iterator[str]:
        if any(_find(type, old) is None for type in new):
            yield _describe_types(location, old, new)

    def _compare_keywords(self, location: str, old: Json, new: Json) -> Iterator[str]:
        for name in old.get("required", []):
            if name in new.get("properties", {}) and name not in new.get("required", []):
                yield f"{location} > {name}: became optional"
        if "format" in old and old["format"] != new.get("format"):
            yield _describe_change(location, "format", old, new)


def _describe_types(location: str, old: Json, new: Json) -> str:
    return f"{location}: type was {' or '.join(sorted(old))}, is {' or '.join(sorted(new))}"


def _describe_change(location: str, keyword: str, old: Json, new: Json) -> str:
    return f"{location}: {keyword} was {old.get(keyword, 'unset')}, is {new.get(keyword, 'unset')}"


def _find(type: str, by_type: Json) -> Json | None:
    """Returns the schema that accepts values of this type."""
    names = (type, "number", "any") if type == "integer" else (type, "any")
    return next((dict(by_type[name]) for name in names if name in by_type), None)


def _expand(schema: Json, named_schemas: Json) -> Json:
    """Returns a schema for each allowed type, with `allOf`, `anyOf` and `oneOf` resolved."""
    schema = dict(schema)
    if "allOf" in schema:
        [inner] = schema.pop("allOf")  # drf-spectacular wraps a reference that has siblings
        schema |= inner
    if "$ref" in schema:
        schema = named_schemas[schema["$ref"]] | schema
    alternatives = schema.pop("oneOf", None) or schema.pop("anyOf", [])
    if alternatives and all(other.keys() == {"required"} for other in alternatives):
        schema["needs"] = [other["required"] for other in alternatives]
    elif alternatives:
        schema.pop("$ref", None)
        by_type: Json = {}
        for alternative in alternatives:
            for type, inner in _expand(schema | alternative, named_schemas).items():
                by_type[type] = _unite(by_type[type], inner) if type in by_type else inner
        return by_type

    if "const" in schema:
        schema["enum"] = [schema.pop("const")]
    types = schema.get("type") or [_name_type(value) for value in schema.get("enum", [])] or "any"
    return {
        type: _restrict(schema, type) for type in ([types] if isinstance(types, str) else types)
    }


def _restrict(schema: Json, type: str) -> Json:
    if type == "null":
        return {}
    if "enum" in schema:
        return schema | {"enum": [value for value in schema["enum"] if value is not None]}
    return dict(schema)


def _unite(first: Json, second: Json) -> Json:
    """Merges two alternatives of one type, such as an enum and the empty string."""
    if "enum" in first and "enum" in second:
        return first | {"enum": first["enum"] + second["enum"]}
    return {"forms": [*first.get("forms", [first]), *second.get("forms", [second])]}


def _name_type(value: Any) -> str:
    return _TYPES[type(value)]

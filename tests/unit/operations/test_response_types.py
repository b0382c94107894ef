"""The types of `operations.responses` agree with the serializers, as `/schema` describes them."""

from collections.abc import Iterator
from importlib.util import find_spec
from types import NoneType
from typing import (
    Any,
    Literal,
    NotRequired,
    TypedDict,
    get_args,
    get_origin,
    get_type_hints,
    is_typeddict,
)

import pytest
from django.conf import settings
from drf_spectacular.generators import SchemaGenerator

from accounts.urls import federating_patterns
from operations.declaring import Json, Operation, operations_of
from operations.http import routes
from twitter_project.urls import urlpatterns

pytestmark = pytest.mark.embedded

SERVICES = [service for service in settings.SERVICES if find_spec(f"{service}.operations")]
JSON_TYPES = {str: "string", int: "integer", float: "number", bool: "boolean", list: "array"}


@pytest.fixture(scope="module")
def schema() -> Json:
    """The schema, including the routes that only a federating site has."""
    patterns = [*urlpatterns, *federating_patterns, *routes("federation")]
    return SchemaGenerator(patterns=patterns).get_schema(public=True)


def list_responses(schema: Json) -> Iterator[tuple[Operation, Json]]:
    for service in SERVICES:
        for operation in operations_of(service):
            if operation.path and "response" in operation.options:
                route = schema["paths"][operation.path][operation.method.lower()]
                yield operation, route["responses"]["200"]["content"]["application/json"]["schema"]


def unwrap(node: Json, components: Json) -> tuple[Json, bool]:
    """Follows references. Returns the definition, and whether the value may be null."""
    if "$ref" in node:
        return components[node["$ref"].rpartition("/")[2]], False
    if choices := node.get("oneOf") or node.get("allOf"):
        nulls = ({"type": "null"}, {"$ref": "#/components/schemas/NullEnum"})
        return unwrap(choices[0], components)[0], any(null in choices for null in nulls)
    if isinstance(node["type"], list):
        return node | {"type": node["type"][0]}, "null" in node["type"]
    return node, False


def find_differences(pairs: list[tuple[Any, Json]], components: Json) -> set[str]:
    """Compares types with schemas. A type may cover several, if each key is in one of them."""
    differences: set[str] = set()
    definitions: dict[type, list[Json]] = {}

    def compare(hint: Any, node: Json, name: str) -> None:
        definition, is_nullable = unwrap(node, components)
        if is_nullable != (NoneType in get_args(hint)):
            differences.add(f"{name} differs in whether it may be None")
        if NoneType in get_args(hint):
            hint = get_args(hint)[0]
        if get_origin(hint) is Literal:
            if set(definition.get("enum", get_args(hint))) != set(get_args(hint)):
                differences.add(f"{name} has other choices")
            hint = str

        if definition["type"] != JSON_TYPES.get(get_origin(hint) or hint, "object"):
            differences.add(f"{name} has another type")
        elif get_origin(hint) is list:
            compare(get_args(hint)[0], definition["items"], name)
        elif is_typeddict(hint) and definition not in definitions.setdefault(hint, []):
            definitions[hint].append(definition)
            compare_keys(hint, definition)

    def compare_keys(hint: Any, definition: Json) -> None:
        hints = get_type_hints(hint)
        for key in hint.__required_keys__ - set(definition["required"]):
            differences.add(f"{hint.__name__}.{key} may be absent")
        for key, node in definition["properties"].items():
            if key in hints:
                compare(hints[key], node, f"{hint.__name__}.{key}")
            else:
                differences.add(f"{hint.__name__} lacks {key}")

    for hint, node in pairs:
        compare(hint, node, hint.__name__)
    for hint, nodes in definitions.items():
        for key in hint.__optional_keys__.difference(*(node["properties"] for node in nodes)):
            differences.add(f"{hint.__name__}.{key} is in no response")
    return differences


def test_each_type_agrees_with_its_serializers(schema: Json) -> None:
    pairs = [
        (operation.returns, node) for operation, node in list_responses(schema) if operation.returns
    ]

    assert pairs
    assert find_differences(pairs, schema["components"]["schemas"]) == set()


@pytest.mark.parametrize("component", ["Tweet", "User", "Author", "Upload", "Notification"])
def test_each_operation_that_responds_with_one_has_a_type(schema: Json, component: str) -> None:
    components = schema["components"]["schemas"]
    operations = [
        operation
        for operation, node in list_responses(schema)
        if f"/{component}'" in str(unwrap(node, components))
    ]

    assert operations
    assert [operation.name for operation in operations if not operation.returns] == []


def test_the_comparison_finds_each_kind_of_difference() -> None:
    class Point(TypedDict):
        x: str
        y: int
        z: int
        colour: Literal["red"]
        label: NotRequired[str]

    properties = {
        "x": {"type": "integer"},
        "y": {"type": ["integer", "null"]},
        "z": {"type": "integer"},
        "colour": {"type": "string", "enum": ["red", "blue"]},
        "size": {"type": "integer"},
    }
    node = {"type": "object", "properties": properties, "required": ["x", "y", "colour"]}

    assert find_differences([(Point, node)], {}) == {
        "Point.x has another type",
        "Point.y differs in whether it may be None",
        "Point.z may be absent",
        "Point.colour has other choices",
        "Point.label is in no response",
        "Point lacks size",
    }

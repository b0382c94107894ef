"""Which changes of Mastodon's API count as breaks."""

from collections.abc import Callable
from copy import deepcopy
from typing import Literal, NotRequired, TypedDict

import pytest

from mastodon_api.endpoints import DECLARED, Call, Endpoint
from mastodon_api.params import Params
from tests.released.compare_http import compare_operations
from tests.released.describe_http import Json
from tests.released.describe_mastodon import Entities, describe, describe_endpoint
from tests.released.descriptions import read_released
from tests.released.find_parameters import find_parameters

pytestmark = pytest.mark.embedded

SIZES = {"small": 1, "large": 2}
_FLAGS = ("hot", "sweet")


class Cup(TypedDict):
    id: str
    size: Literal["small", "large"]


def order(call: Call) -> Cup:
    params = call.params
    params.required("drink")
    params.option("size", SIZES)
    _read_extras(params.nested("extras"))
    for guest in params.nested_list("guests"):
        guest.id("id")


def _read_extras(extras: Params) -> list[str]:
    return [name for name in _FLAGS if extras.flag(name)]


def reading(read: Callable[[Params], object]) -> Endpoint:
    return Endpoint(read, "read", takes_files=False)


def returning(kind: object, scope: str | None = "read") -> Endpoint:
    def respond() -> kind:
        pass

    return Endpoint(respond, scope, takes_files=False)


def cup(**fields: object) -> type:
    return TypedDict("Cup", fields)


def compare(old: Endpoint, new: Endpoint) -> list[str]:
    def describe_alone(endpoint: Endpoint) -> Json:
        entities = Entities()
        operations = {"GET /tea": describe_endpoint(endpoint, entities)}
        return {"operations": operations, "schemas": entities.schemas}

    return list(compare_operations(describe_alone(old), describe_alone(new)))


def test_parameters_are_found_in_helpers_loops_and_nested_objects() -> None:
    assert find_parameters(order) == {
        "properties": {
            "drink": {},
            "size": {"enum": ["large", "small"]},
            "extras[hot]": {"type": "boolean"},
            "extras[sweet]": {"type": "boolean"},
            "guests[][id]": {"type": "integer"},
        },
        "required": ["drink"],
    }


def test_a_computed_name_is_not_skipped_silently() -> None:
    def read(params: Params) -> None:
        params.text("Drink".lower())

    with pytest.raises(AssertionError, match="computes a parameter's name"):
        find_parameters(read)


def read_nothing(params: Params) -> None:
    pass


def read_text(params: Params) -> None:
    params.text("size")


def read_number(params: Params) -> None:
    params.number("size")


def read_required(params: Params) -> None:
    params.required("size")


@pytest.mark.parametrize(
    ("old", "new", "line"),
    [
        (read_text, read_nothing, "GET /tea > size: is gone"),
        (read_text, read_required, "GET /tea > size: is newly required"),
        (read_text, read_number, "GET /tea > size: type was any, is integer"),
    ],
)
def test_a_parameter_may_only_accept_more(old: Callable, new: Callable, line: str) -> None:
    assert compare(reading(old), reading(new)) == [line]
    assert compare(reading(new), reading(old)) == []


@pytest.mark.parametrize(
    ("new", "line"),
    [
        (cup(), "id: is gone"),
        (cup(id=int), "id: type was string, is integer"),
        (cup(id=str | None), "id: type was string, is null or string"),
        (cup(id=NotRequired[str]), "id: became optional"),
    ],
)
def test_a_field_keeps_its_promise(new: type, line: str) -> None:
    old = cup(id=str)

    assert compare(returning(list[old]), returning(list[new])) == [f"Cup in responses > {line}"]


def test_an_entity_may_get_another_name_and_more_fields() -> None:
    assert compare(returning(TypedDict("Mug", {"id": str})), returning(Cup)) == []


def test_a_route_may_not_need_another_scope() -> None:
    assert compare(returning(Cup), returning(Cup, "write")) == [
        "GET /tea: authentication was read, is write"
    ]
    assert compare(returning(Cup), returning(Cup, None)) == []


@pytest.mark.django_db
def test_a_removed_endpoint_is_a_break(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(DECLARED["/oauth/revoke"], "POST")

    assert "POST /oauth/revoke: is gone" in compare_operations(
        read_released("mastodon"), describe()
    )


@pytest.fixture(scope="module")
def released() -> Json:
    return read_released("mastodon")


def test_each_released_entity_is_compared(released: Json) -> None:
    """The fields that lead to other entities stay, so that the comparison reaches those."""
    changed, gone = deepcopy(released), set()
    for entity, schema in changed["schemas"].items():
        for field in list(schema["properties"]):
            if "$ref" not in str(schema["properties"][field]):
                del schema["properties"][field]
                gone.add(f"{entity} in responses > {field}: is gone")

    assert set(compare_operations(released, changed)) == gone
    assert "Token in responses > access_token: is gone" in gone


def test_each_released_parameter_is_compared(released: Json) -> None:
    changed, gone = deepcopy(released), set()
    for route, operation in changed["operations"].items():
        names = operation.pop("parameters", {}).get("properties", {})
        gone |= {f"{route} > {name}: is gone" for name in names}

    assert set(compare_operations(released, changed)) == gone
    assert {
        "POST /api/v1/statuses > poll[options]: is gone",
        "POST /api/v2/media > file: is gone",
        "POST /oauth/token > code_verifier: is gone",
        "GET /api/v1/streaming > stream: is gone",
    } < gone


def test_a_field_that_no_type_names_is_compared(released: Json) -> None:
    route, changed = "GET /.well-known/oauth-authorization-server", deepcopy(released)
    del changed["operations"][route]["responses"]["200"]["sample"]["properties"]["token_endpoint"]

    assert list(compare_operations(released, changed)) == [
        f"{route} > response 200 > token_endpoint: is gone"
    ]

"""Which changes of an OpenAPI document count as breaks."""

from typing import Any

import pytest

from tests.released.compare_http import find_breaks
from tests.released.describe_http import Json, condense

pytestmark = pytest.mark.embedded

TEXT, INTEGER, NULL = {"type": "string"}, {"type": "integer"}, {"type": "null"}
TEXT_OR_NULL = {"type": ["string", "null"]}
DIGITS, BLANK = TEXT | {"pattern": "[0-9]+"}, TEXT | {"maxLength": 0}
TOKEN, OPTIONAL_TOKEN = [{"token": []}], [{"token": []}, {}]
NAMED = {"$ref": "#/components/schemas/Named"}


def document(path: str = "/t", schemas: Json | None = None, **operation: Any) -> Json:
    operation = {"operationId": "post", "responses": {"204": {}}} | operation
    components = {"schemas": schemas or {}, "securitySchemes": {"token": {"scheme": "bearer"}}}
    return {"paths": {path: {"post": operation}}, "components": components}


def compare(old: Json, new: Json) -> list[str]:
    return list(find_breaks(condense(old), condense(new)))


def content(schema: Json, media_type: str = "application/json", **more: Any) -> Json:
    return {"content": {media_type: {"schema": schema}}, **more}


def fields(*required: str, **properties: Json) -> Json:
    return {"type": "object", "properties": properties, "required": list(required)}


def choice(*values: str) -> Json:
    return TEXT | {"enum": list(values)}


def array(items: Json, **limits: int) -> Json:
    return {"type": "array", "items": items, **limits}


def needs_one_of(*names: str) -> Json:
    return fields(a=TEXT, b=TEXT) | {"anyOf": [{"required": [name]} for name in names]}


def parameter(name: str, place: str = "query", schema: Json = TEXT, **more: Any) -> Json:
    return {"parameters": [{"name": name, "in": place, "schema": schema, **more}]}


def takes(schema: Json) -> Json:
    return document(requestBody=content(schema))


def returns(schema: Json) -> Json:
    return document(responses={"200": content(schema)})


# In each row the first schema accepts more. So the way back is a harmless addition.
@pytest.mark.parametrize(
    ("wide", "narrow", "message"),
    [
        ({"type": "number"}, INTEGER, ": type was number, is integer"),
        ({}, TEXT, ": type was any, is string"),
        (TEXT_OR_NULL, TEXT, ": type was null or string, is string"),
        ({"oneOf": [TEXT, NULL]}, TEXT, ": type was null or string, is string"),
        (choice("a", "b"), choice("a"), ": value 'b' is gone"),
        ({"oneOf": [choice("a"), {"enum": [""]}]}, choice("a"), ": value '' is gone"),
        ({"oneOf": [DIGITS, BLANK]}, DIGITS, ": pattern was unset, is [0-9]+"),
        (TEXT, {"oneOf": [DIGITS, BLANK]}, ": form {'type': 'string'} is gone"),
        (TEXT, choice("a"), ": enum was unset, is ['a']"),
        (TEXT | {"maxLength": 9}, TEXT | {"maxLength": 8}, ": maxLength was 9, is 8"),
        (TEXT, TEXT | {"maxLength": 8}, ": maxLength was unset, is 8"),
        (TEXT, TEXT | {"minLength": 1}, ": minLength was unset, is 1"),
        (INTEGER | {"minimum": 0}, INTEGER | {"minimum": 1}, ": minimum was 0, is 1"),
        (INTEGER | {"maximum": 9}, INTEGER | {"maximum": 8}, ": maximum was 9, is 8"),
        (TEXT, TEXT | {"pattern": "^a"}, ": pattern was unset, is ^a"),
        (TEXT, TEXT | {"format": "email"}, ": format was unset, is email"),
        (INTEGER, INTEGER | {"multipleOf": 2}, ": multipleOf was unset, is 2"),
        (TEXT, TEXT | {"readOnly": True}, ": readOnly was unset, is True"),
        (array(TEXT, maxItems=4), array(TEXT, maxItems=3), ": maxItems was 4, is 3"),
        (array(TEXT), array(TEXT, minItems=1), ": minItems was unset, is 1"),
        (array(choice("a", "b")), array(choice("a")), " > items: value 'b' is gone"),
        (fields(a=TEXT, b=TEXT), fields(a=TEXT), " > b: is gone"),
        (fields(title=TEXT), fields(), " > title: is gone"),  # also a keyword of JSON Schema
        (fields(a=TEXT), fields("a", a=TEXT), " > a: is newly required"),
        (needs_one_of("a", "b"), needs_one_of("a"), ": newly requires one of [['a']]"),
        (fields(a=TEXT, b=TEXT), needs_one_of("a", "b"), ": newly requires one of [['a'], ['b']]"),
        (
            fields(),
            fields() | {"additionalProperties": False},
            ": additionalProperties was unset, is False",
        ),
    ],
)
def test_a_request_may_accept_more_but_not_less(wide: Json, narrow: Json, message: str) -> None:
    assert compare(takes(wide), takes(narrow)) == [f"POST /t > body{message}"]
    assert compare(takes(narrow), takes(wide)) == []


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (TEXT, INTEGER, ": type was string, is integer"),
        (TEXT | {"pattern": "^a"}, TEXT | {"pattern": "^b"}, ": pattern was ^a, is ^b"),
        (INTEGER | {"default": 50}, INTEGER | {"default": 20}, ": default was 50, is 20"),
        (fields(), fields("a", a=TEXT), " > a: is newly required"),
    ],
)
def test_a_request_that_accepts_other_values_is_a_break(old: Json, new: Json, message: str) -> None:
    assert compare(takes(old), takes(new)) == [f"POST /t > body{message}"]


@pytest.mark.parametrize(
    ("more", "less", "message"),
    [
        (fields("a", a=TEXT), fields(), " > a: is gone"),
        (fields("a", a=TEXT), fields(a=TEXT), " > a: became optional"),
        (TEXT, TEXT_OR_NULL, ": type was string, is null or string"),
        (INTEGER, {"type": "number"}, ": type was integer, is number"),
        (choice("a", "b"), choice("a"), ": value 'b' is gone"),
        (TEXT | {"format": "date-time"}, TEXT, ": format was date-time, is unset"),
        (array(fields(a=TEXT)), array(fields()), " > items > a: is gone"),
    ],
)
def test_a_response_may_promise_more_but_not_less(more: Json, less: Json, message: str) -> None:
    assert compare(returns(more), returns(less)) == [f"POST /t > response 200{message}"]
    assert compare(returns(less), returns(more)) == []


@pytest.mark.parametrize(
    ("wide", "narrow", "message"),
    [
        ({}, {"security": TOKEN}, ": authentication was none, is token"),
        ({"security": OPTIONAL_TOKEN}, {"security": TOKEN}, ": authentication was none, is token"),
        (parameter("q"), {}, " > query q: is gone"),
        (parameter("Key", "header"), {}, " > header key: is gone"),
        (parameter("q"), parameter("q", required=True), " > query q: is newly required"),
        (
            parameter("q", schema=choice("a", "b")),
            parameter("q", schema=choice("a")),
            " > query q: value 'b' is gone",
        ),
        (
            parameter("q", schema=choice("true", "false", "auto")),
            parameter("q", schema={"type": "boolean"}),
            " > query q: value 'auto' is gone",
        ),
        ({"requestBody": content(TEXT)}, {}, " > body: media type application/json is gone"),
        (
            {"requestBody": content(TEXT)},
            {"requestBody": content(TEXT, required=True)},
            " > body: is newly required",
        ),
        ({"responses": {"202": {}, "204": {}}}, {}, " > response 202: is gone"),
        (
            {"responses": {"200": content(TEXT, "application/zip")}},
            {"responses": {"200": {}}},
            " > response 200: media type application/zip is gone",
        ),
        (
            {"responses": {"404": content(fields(code=TEXT))}},
            {"responses": {"404": content(fields())}},
            " > response errors > code: is gone",
        ),
    ],
)
def test_an_operation_may_offer_more_but_not_less(wide: Json, narrow: Json, message: str) -> None:
    assert compare(document(**wide), document(**narrow)) == [f"POST /t{message}"]
    assert compare(document(**narrow), document(**wide)) == []


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (document("/t"), document("/u"), "POST /t: is gone"),
        (document(), document(operationId="send"), "POST /t: operationId was post, is send"),
        (document(schemas={"Named": fields()}), document(), "schema Named: is gone"),
        (
            returns(fields(id=TEXT)),
            returns(fields(id=INTEGER)),
            "POST /t > response 200 > id: type was string, is integer",
        ),
    ],
)
def test_a_replacement_is_a_break(old: Json, new: Json, message: str) -> None:
    assert compare(old, new) == [message]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (takes(TEXT | {"description": "old"}), takes(TEXT | {"description": "new"})),
        (takes(TEXT_OR_NULL), takes({"oneOf": [TEXT, NULL]})),
        (takes(TEXT), document(schemas={"Named": TEXT}, requestBody=content({"allOf": [NAMED]}))),
        (takes(fields("a", a=TEXT, b=TEXT)), takes(needs_one_of("a", "b"))),
        (document(**parameter("Key", "header")), document(**parameter("KEY", "header"))),
        (
            document("/t/{id}", **parameter("id", "path", required=True)),
            document("/t/{tweet_id}", **parameter("tweet_id", "path", required=True)),
        ),
        (document(responses={"204": {}, "409": content(TEXT)}), document()),
        (
            document(**parameter("q", schema=choice("true", "false") | {"default": "false"})),
            document(**parameter("q", schema={"type": "boolean", "default": False})),
        ),
    ],
    ids=["prose", "spelling", "reference", "alternative", "header", "path", "fewer errors", "flag"],
)
def test_a_change_that_no_client_notices_is_no_break(old: Json, new: Json) -> None:
    assert compare(old, new) == []


def test_a_break_in_a_named_schema_is_reported_once_even_if_it_contains_itself() -> None:
    responses = {"200": content(NAMED), "202": content({"oneOf": [NAMED, NULL]})}
    old = document(schemas={"Named": fields(id=TEXT, replies=array(NAMED))}, responses=responses)
    new = document(schemas={"Named": fields(replies=array(NAMED))}, responses=responses)

    assert compare(old, new) == ["Named in responses > id: is gone"]


def test_another_kind_of_token_is_a_break() -> None:
    new = document()
    new["components"]["securitySchemes"]["token"] = {"scheme": "basic"}

    assert compare(document(), new) == [
        "authentication token: was {'scheme': 'bearer'}, is {'scheme': 'basic'}"
    ]

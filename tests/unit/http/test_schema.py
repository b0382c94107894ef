"""The OpenAPI schema at /schema."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from django.core.management import call_command
from django.test import Client

from common.http.schema import BODY_STATUSES
from tests.support.commands import run
from tests.unit.access import permission_table

ERROR = {"$ref": "#/components/schemas/Error"}
METHODS = {"get", "post", "put", "patch", "delete"}


@pytest.fixture(scope="module")
def schema() -> dict[str, Any]:
    answer: dict[str, Any] = Client().get("/schema").json()
    return answer


# Runs in a new process, so that these are its first requests.
_REQUEST_CONCURRENTLY = """
import sys
from concurrent.futures import ThreadPoolExecutor

import django

django.setup()
from django.test import Client

sys.setswitchinterval(1e-6)
client = Client(raise_request_exception=False, headers={"host": "localhost"})
with ThreadPoolExecutor(4) as pool:
    print({answer.status_code for answer in pool.map(client.get, ["/schema"] * 4)})
"""


@pytest.mark.long
def test_the_first_requests_may_be_concurrent(tmp_path: Path) -> None:
    embedded = {
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.dev",
        "DATA_DIR": str(tmp_path),
        "MONITOR_LISTEN": "",
    }

    answer = run("-c", _REQUEST_CONCURRENTLY, environment=embedded)

    assert answer.stdout == "{200}\n", answer.stderr


def operations(schema: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Each operation with its name, such as `GET /feed`."""
    for path, item in schema["paths"].items():
        for method in METHODS & set(item):
            yield f"{method.upper()} {path}", item[method]


def bodies(answers: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """The JSON bodies of the responses by status."""
    for status, answer in answers.items():
        if answer.get("content", {}).keys() - {"application/zip", "*/*"}:
            yield status, answer["content"]["application/json"]


def has_example(body: dict[str, Any]) -> bool:
    return bool(body.get("examples") or body.get("example"))


@pytest.mark.parametrize("validate", [False, pytest.param(True, marks=pytest.mark.long)])
def test_it_is_valid_and_generated_without_warnings(tmp_path: Path, validate: bool) -> None:
    call_command(
        "spectacular", validate=validate, fail_on_warn=True, file=str(tmp_path / "schema.yaml")
    )


def test_it_has_every_operation_of_the_permission_table(schema: dict[str, Any]) -> None:
    described = {name.replace("{", "<").replace("}", ">") for name, _ in operations(schema)}
    routes = {
        " ".join(line.split()[:2]) for line in permission_table.API.splitlines() if "/" in line
    }

    files = {"GET /static/<path>", "GET /media/files/<file_name>"}
    assert described == routes - files - {"GET /docs", "GET /schema", "GET /live"}


def test_every_operation_has_a_summary_and_an_example_of_its_body(schema: dict[str, Any]) -> None:
    for name, call in operations(schema):
        assert call.get("summary"), name
        if "requestBody" in call:
            assert all(map(has_example, call["requestBody"]["content"].values())), name


def test_every_response_has_an_example_of_its_shape(schema: dict[str, Any]) -> None:
    for name, call in operations(schema):
        for status, body in bodies(call["responses"]):
            assert has_example(body), (name, status)
            for example in body.get("examples", {}).values():
                assert fits(example["value"], body["schema"], schema), (name, status)
            if status >= "400" and name != "GET /ready":
                assert body["schema"] == ERROR, (name, status)


def test_every_operation_lists_the_errors_that_its_parameters_imply(schema: dict[str, Any]) -> None:
    lacking = []
    for name, call in operations(schema):
        expected: set[str] = set()
        if call.get("security") and {} not in call["security"]:
            expected.add("401")
        if "requestBody" in call:
            expected |= {str(status) for status in BODY_STATUSES}
        places = {parameter["in"] for parameter in call.get("parameters", [])}
        if "query" in places:
            expected.add("400")
        if "path" in places:
            expected.add("404")
        lacking += [f"{name}: {status}" for status in sorted(expected - set(call["responses"]))]

    assert lacking == []


def test_it_declares_the_token_for_operations_that_need_one(schema: dict[str, Any]) -> None:
    assert schema["components"]["securitySchemes"] == {
        "token": {"type": "http", "scheme": "bearer", "bearerFormat": "JWT"}
    }
    secured = {name for name, call in operations(schema) if call.get("security") == [{"token": []}]}
    assert {"GET /hello", "GET /feed", "GET /search", "POST /tweet", "POST /follow"} <= secured


def fits(value: Any, shape: dict[str, Any], schema: dict[str, Any]) -> bool:
    if "$ref" in shape:
        shape = schema["components"]["schemas"][shape["$ref"].rpartition("/")[2]]
    if isinstance(value, list):
        return all(fits(item, shape.get("items", {}), schema) for item in value)
    if not isinstance(value, dict) or "properties" not in shape:
        return True
    required = set(shape.get("required", []))
    return required <= set(value) <= set(shape["properties"]) and all(
        fits(item, shape["properties"][key], schema) for key, item in value.items()
    )

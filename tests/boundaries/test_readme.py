"""The commands, output and routes in README.md and the manual, checked against the system."""

import re

import pytest
from django.conf import settings
from django.test import Client

from tests.support.servers.serving import Server
from tests.support.visitors.readme_session import run, run_for_json, run_session

README = (settings.BASE_DIR / "README.md").read_text()


@pytest.mark.slow
def test_the_session_works_as_printed(served: Server) -> None:
    run_session(served.address)


@pytest.mark.slow
def test_the_manual_shows_what_the_demo_prints_and_returns(served: Server) -> None:
    page = (settings.BASE_DIR / "docs/demo.md").read_text()
    shown = re.search(r"```\n(Serving on .*?)```", page, re.DOTALL)
    example = re.search(r"\$ (curl .+)\n.*(\"username\".*), …", page)

    assert shown
    assert example
    printed = served.process.find_in_log(r"(?s)(Serving on .*?curl [^\n]+\n)")
    assert printed == shown[1].replace("http://127.0.0.1:8000", served.address).replace(
        "/home/you/microblog/var", str(served.data)
    )
    assert run_for_json(printed.splitlines()[-1])["user"]["username"] == "alice"
    command = example[1].replace("http://127.0.0.1:8000", served.address)
    assert example[2] in run(command).stdout


def test_the_speed_in_the_readme_is_the_result_of_its_benchmark() -> None:
    section = README.partition("\n## Speed\n")[2].partition("\n## ")[0]
    results = (settings.BASE_DIR / "docs/performance.md").read_text()
    measured = re.search(r"(?m)^\| `everyday\.home`[^|]+\| (\d\S* \w+)", results)[1]

    shown = re.findall(r"(?:[\d.]+ to )?[\d.]+ (?:ms|MB|s)\b", section)

    assert shown == [measured.replace("\u2013", " to ")]


def test_the_api_guide_lists_every_route_with_its_need_for_a_token() -> None:
    docs = settings.BASE_DIR / "docs"
    guide = "".join(page.read_text() for page in [docs / "api.md", *docs.glob("api/*.md")])
    listed = dict(re.findall(r"^\| `([A-Z]+ /\S+)` \| (\w+) \|", guide, re.MULTILINE))

    described = {
        f"{method.upper()} {path}": need_for_a_token(operation.get("security", []))
        for path, operations in Client().get("/schema").json()["paths"].items()
        for method, operation in operations.items()
    }
    outside_the_schema = {"GET /docs": "no", "GET /schema": "no", "GET /live": "required"}
    assert listed == described | outside_the_schema


def test_a_search_for_its_method_and_path_finds_each_operation() -> None:
    """docs/architecture.md promises this, so a route must not be put together from parts."""
    root = settings.BASE_DIR
    files = [*root.glob("*/operations.py"), *root.glob("*/operations/**/*.py")]
    source = "".join(file.read_text() for file in files)
    routes = {
        f"{method.upper()} {path}"
        for path, operations in Client().get("/schema").json()["paths"].items()
        for method in operations
    }

    missing = {route for route in routes if f'"{route}"' not in source}

    downloads = {"GET /users/me/export", "GET /media/{media_id}/file"}
    assert missing == {"GET /health", "GET /ready", "GET /live/events", *downloads}


def need_for_a_token(security: list[dict[str, list[str]]]) -> str:
    """In OpenAPI, an empty requirement allows a request without credentials."""
    if not any(security):
        return "no"
    return "required" if all(security) else "optional"

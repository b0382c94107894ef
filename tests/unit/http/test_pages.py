"""Pages in a browser, and errors of addresses that don't exist."""

import re

import pytest
from django.test import Client
from rest_framework.test import APIClient

PAGES = ["/", "/docs", "/admin/login/"]


@pytest.mark.parametrize("path", PAGES)
def test_a_page_loads_only_what_this_site_serves(path: str, db: None) -> None:
    answer = Client().get(path)

    assert answer.status_code == 200
    html = answer.content.decode()
    linked = re.findall(r"""(?:src|href)=["']([^"']+)""", html)
    assert linked
    assert all(address.startswith(("/", "#")) for address in linked)
    for address in linked:
        assert Client().get(address, follow=True).status_code == 200, address
    policy = answer["Content-Security-Policy"]
    assert "default-src 'none'" in policy
    assert "http" not in policy


@pytest.mark.parametrize("path", ["/", "/docs"])
def test_a_page_has_no_inline_script_or_style(path: str, db: None) -> None:
    html = Client().get(path).content.decode()

    assert re.findall(r"<script(?![^>]*\ssrc=)", html) == []
    assert "<style" not in html
    assert re.findall(r"\s(?:on\w+|style)=", html) == []


@pytest.mark.parametrize(
    ("method", "path", "status", "code"),
    [
        ("GET", "/nowhere", 404, "not_found"),
        ("GET", "/user", 404, "not_found"),
        ("GET", "/tweet/", 404, "not_found"),
        ("GET", "/feed/", 404, "not_found"),
        ("GET", "/users/", 404, "not_found"),
        ("GET", "/health/", 404, "not_found"),
        ("GET", "/static/nowhere.css", 404, "not_found"),
        ("GET", "/%00", 404, "not_found"),
        ("GET", "/%ff%fe", 404, "not_found"),
        ("POST", "/nowhere", 404, "not_found"),
        ("DELETE", "/docs", 405, "method_not_allowed"),
        ("PUT", "/schema", 405, "method_not_allowed"),
        ("POST", "/health", 405, "method_not_allowed"),
        ("PATCH", "/ready", 405, "method_not_allowed"),
        ("PUT", "/users/register", 405, "method_not_allowed"),
        ("POST", "/admin/login/", 403, "forbidden"),
    ],
)
@pytest.mark.django_db
def test_every_error_has_the_common_shape(method: str, path: str, status: int, code: str) -> None:
    answer = Client(enforce_csrf_checks=True).generic(method, path)

    assert answer.status_code == status
    assert answer["Content-Type"] == "application/json"
    assert answer.json()["error"]["code"] == code
    assert set(answer.json()["error"]) == {"code", "message", "fields"}


@pytest.mark.parametrize("path", ["/", "/docs", "/schema", "/health", "/ready"])
def test_a_page_answers_head(path: str, api: APIClient, db: None) -> None:
    assert api.head(path).status_code == 200

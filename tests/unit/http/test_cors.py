"""Pages on other origins may call the API where the operator allows it."""

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.test import Client
from pytest_django import Settings

from twitter_project.settings.addresses import read_origin

APP = "http://localhost:5173"

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def allowed(settings: Settings) -> None:
    settings.CORS_ALLOWED_ORIGINS = [APP]


def test_a_preflight_allows_the_headers_of_the_api_and_no_cookies(client: Client) -> None:
    response = client.options(
        "/users/login", headers={"origin": APP, "access-control-request-method": "POST"}
    )

    assert response.status_code == 200
    assert response["Access-Control-Allow-Origin"] == APP
    allowed_headers = set(response["Access-Control-Allow-Headers"].split(", "))
    assert {"authorization", "content-type", "idempotency-key"} <= allowed_headers
    assert "Access-Control-Allow-Credentials" not in response


@pytest.mark.parametrize(("size", "status"), [(2, 401), (70_000, 413)])
def test_the_page_can_read_a_refusal(client: Client, size: int, status: int) -> None:
    response = client.post("/tweet", "x" * size, "application/json", headers={"origin": APP})

    assert response.status_code == status
    assert response["Access-Control-Allow-Origin"] == APP
    assert "Retry-After" in response["Access-Control-Expose-Headers"]
    assert "origin" in response["Vary"]


@pytest.mark.parametrize("method", ["GET", "OPTIONS"])
@pytest.mark.parametrize(
    ("origin", "path"),
    [
        (APP, "/login"),
        (APP, "/admin/login/"),
        ("http://localhost:5174", "/feed"),
        ("null", "/feed"),
    ],
)
def test_pages_and_other_origins_stay_closed(
    client: Client, method: str, origin: str, path: str
) -> None:
    headers = {"origin": origin, "access-control-request-method": "GET"}

    assert "Access-Control-Allow-Origin" not in client.generic(method, path, headers=headers)


@pytest.mark.parametrize(
    ("written", "origin"),
    [(" https://App.example.com:443/", "https://app.example.com"), (APP, APP)],
)
def test_an_origin_is_read_as_a_browser_sends_it(written: str, origin: str) -> None:
    assert read_origin("CORS_ALLOWED_ORIGINS", written) == origin


@pytest.mark.parametrize("written", ["*", "example.com", "https://*.a.com", "https://a.com/app"])
def test_anything_but_an_origin_is_refused(written: str) -> None:
    with pytest.raises(ImproperlyConfigured, match=r"^CORS_ALLOWED_ORIGINS: "):
        read_origin("CORS_ALLOWED_ORIGINS", written)

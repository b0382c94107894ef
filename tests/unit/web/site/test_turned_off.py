"""With `PRIVACY=off` or `SECOND_FACTOR=off`, members read that the operator has turned it off."""

from html import unescape
from typing import Any
from urllib.parse import unquote

import pytest
from pytest_django import Settings

from accounts.models import User
from tests.support.fixture_types import SignIn
from tests.support.visitors.third_party import app_of
from tests.unit.web.conftest import Visit

NO_PRIVACY = (
    "the site's operator has turned off blocking, locking an account, "
    "and tweets that are not public"
)
NO_PRIVACY_ON_PAGES = (
    "The site's operator has turned off blocking, locking an account, and posts that are not public"
)
NO_FACTORS = "the site's operator has turned off adding second factors"


@pytest.fixture(autouse=True)
def _switches_off(settings: Settings) -> None:
    settings.PRIVACY = settings.SECOND_FACTOR = False


@pytest.mark.parametrize(
    ("method", "path", "body", "message"),
    [
        ("post", "/users/bob/block", None, NO_PRIVACY),
        ("patch", "/users/me", {"locked": True}, NO_PRIVACY),
        ("post", "/tweet", {"content": "hi", "visibility": "followers"}, NO_PRIVACY),
        ("post", "/users/me/factors/authenticator/key", None, NO_FACTORS),
    ],
)
def test_the_api_names_the_reason(
    sign_in: SignIn, alice: User, bob: User, method: str, path: str, body: Any, message: str
) -> None:
    response = getattr(sign_in(alice), method)(path, body)

    assert response.status_code == 503
    assert response.json()["error"] == {"code": "unavailable", "message": message, "fields": {}}


def test_an_app_gets_the_reason(alice: User, bob: User) -> None:
    assert app_of(alice).refusal("POST", f"accounts/{bob.id}/block") == (503, NO_PRIVACY)


@pytest.mark.parametrize(
    ("path", "reason"),
    [("/@bob/block", NO_PRIVACY_ON_PAGES), ("/settings/security/app", NO_FACTORS.capitalize())],
)
def test_the_error_page_names_the_reason_instead_of_an_outage(
    visit: Visit, alice: User, bob: User, path: str, reason: str
) -> None:
    response = visit(alice).post(path)

    assert response.status_code == 503
    assert reason in unescape(response.text)
    assert "Try again" not in response.text


def test_the_script_of_a_chat_learns_that_a_retry_is_useless(
    visit: Visit, alice: User, bob: User
) -> None:
    form = {"to": bob.id, "content": "Tea?"}

    response = visit(alice).post("/messages/send", form, headers={"HX-Request": "true"})

    assert (response.status_code, response["X-Turned-Off"]) == (503, "yes")
    assert unquote(response["X-Reason"]) == NO_PRIVACY_ON_PAGES


def test_the_settings_say_why_they_offer_no_factor(visit: Visit, alice: User) -> None:
    page = visit(alice).get("/settings/security").text

    assert f"{NO_FACTORS.capitalize()}." in page
    assert 'href="/settings/security/app"' not in page

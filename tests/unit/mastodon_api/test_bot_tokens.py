"""A member makes a token for a bot in the settings."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.test import Client
from selectolax.lexbor import LexborHTMLParser

from accounts import services
from accounts.models import App, Grant, User
from accounts.services.auth import apps
from tests.support.factories import PASSWORD
from tests.support.visitors.third_party import AppClient
from tests.unit.mastodon_api.logging_in import works
from tests.unit.web.conftest import Visit

PAGE = "/settings/apps/token"
FORM = {
    "name": "Weather <q>",
    "scopes": ["profile", "write:statuses write:media"],
    "key": "1",
    "password": PASSWORD,
}

pytestmark = pytest.mark.django_db


def make_bot(browser: Client, **fields: Any) -> AppClient:
    [token] = LexborHTMLParser(browser.post(PAGE, FORM | fields).text).css("#token")
    return AppClient(token.text())


def test_the_token_has_the_chosen_scopes_and_no_others(alice: User, visit: Visit) -> None:
    bot = make_bot(visit(alice))

    assert bot.post("statuses", status="Rain")["account"]["username"] == "alice"
    assert bot.get("apps/verify_credentials")["name"] == "Weather <q>"
    assert bot.refusal("GET", "timelines/home")[0] == 403
    assert bot.client.get("/users/me").status_code == 401


def test_the_token_is_not_stored_or_shown_again(alice: User, visit: Visit) -> None:
    browser = visit(alice)
    response = browser.post(PAGE, FORM)
    token = LexborHTMLParser(response.text).css("#token")[0].text()
    overview = browser.get("/settings/apps").text

    assert "no-store" in response["Cache-Control"]
    assert "<q>" not in response.text
    assert "Weather &lt;q&gt;" in overview
    assert token not in f"{overview} {App.objects.values()} {Grant.objects.values()}"


def test_a_form_that_is_sent_twice_makes_one_token(alice: User, bob: User, visit: Visit) -> None:
    bot = make_bot(visit(alice))

    page = visit(alice).post(PAGE, FORM).text

    assert "was made already" in page
    assert str(bot.token) not in page
    assert (Grant.objects.count(), works(bot)) == (1, True)
    assert works(make_bot(visit(bob)))


@pytest.mark.parametrize(
    ("fields", "error"),
    [
        ({"password": "wrong"}, "The password is wrong"),
        ({"password": []}, "The password is required"),
        ({"name": " "}, "The name must"),
        ({"name": "x" * 61}, "The name must"),
        ({"scopes": []}, "Choose at least one"),
        ({"scopes": ["everything"]}, "Choose at least one"),
    ],
)
def test_a_faulty_form_makes_nothing(
    fields: dict[str, Any], error: str, alice: User, visit: Visit
) -> None:
    response = visit(alice).post(PAGE, FORM | fields)

    assert response.status_code == 422
    assert error in response.text
    assert not App.objects.exists()


@pytest.mark.parametrize(
    "end",
    [
        lambda user, browser: browser.post(f"/settings/apps/{App.objects.get().id}/remove"),
        lambda user, browser: services.end_sessions(user_id=user.id),
        lambda user, browser: services.set_password(user_id=user.id, new_password="another one"),
        lambda user, browser: services.suspend(user_id=user.id),
        lambda user, browser: services.delete_user(user_id=user.id),
    ],
    ids=["removed", "logged out", "new password", "suspended", "deleted"],
)
def test_the_token_ends_as_an_apps_does(
    end: Callable[[User, Client], object],
    alice: User,
    visit: Visit,
    django_capture_on_commit_callbacks: Any,
) -> None:
    browser = visit(alice)
    bot = make_bot(browser)
    assert works(bot)

    with django_capture_on_commit_callbacks(execute=True):
        end(alice, browser)

    assert not works(bot)


def test_the_tokens_count_towards_the_limit(
    alice: User, visit: Visit, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(apps, "MAX_GRANTS", 2)

    bots = [make_bot(visit(alice), key=key) for key in ("1", "2", "3")]

    assert [works(bot) for bot in bots] == [False, True, True]


def test_a_bots_app_is_pruned_only_after_its_token(
    alice: User, visit: Visit, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(apps, "UNUSED_APP_LIFETIME", timedelta(days=-1))
    kept, revoked = make_bot(visit(alice), name="kept"), make_bot(visit(alice), name="revoked")
    AppClient().post("/oauth/revoke", token=revoked.token)

    services.prune_apps()

    assert (App.objects.get().name, works(kept)) == ("kept", True)

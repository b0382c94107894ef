"""The pages of the notification filter work without scripts."""

import pytest
from django.test import Client

from accounts.models import User
from notifications.models import Request
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit

FILTER, REQUESTS = "/settings/notifications/filter", "/notifications/requests"


@pytest.fixture
def browser(alice: User, bob: User, visit: Visit, drain: Drain) -> Client:
    """Alice's, whose filter holds bob's mention."""
    browser = visit(alice)
    assert browser.post(FILTER, {"not_following": "hold"}).status_code == 302
    Person(bob).post("@alice <i>boo")
    drain()
    return browser


def test_the_form_keeps_a_choice_and_refuses_an_unknown_one(browser: Client) -> None:
    assert browser.get(FILTER).text.count('value="hold" selected') == 1

    refused = browser.post(FILTER, {"messages": "burn"})

    assert (refused.status_code, 'role="alert"' in refused.text) == (422, True)


def test_only_the_page_of_a_request_shows_its_text(browser: Client) -> None:
    page = f"{REQUESTS}/{Request.objects.get().id}"
    notifications, requests = browser.get("/notifications").text, browser.get(REQUESTS).text

    assert "From 1 person" in notifications
    assert f'href="{page}"' in requests
    assert "&lt;i&gt;boo" not in notifications + requests
    assert "&lt;i&gt;boo" in browser.get(page).text


@pytest.mark.parametrize(
    ("action", "is_shown"), [("accept", True), ("dismiss", False), ("dismiss-all", False)]
)
def test_an_answer_ends_the_request(browser: Client, action: str, is_shown: bool) -> None:
    path = f"{REQUESTS}/{Request.objects.get().id}/{action}"
    assert f'="{path}"' in browser.get(REQUESTS).text

    assert "Nobody is waiting" in browser.post(path, follow=True).text

    notifications = browser.get("/notifications").text
    assert ("&lt;i&gt;boo" in notifications, REQUESTS in notifications) == (is_shown, False)

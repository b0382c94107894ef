"""An error shows where it happened, and only if the user asked for something."""

import pytest
from playwright.sync_api import expect

from deploy.local.conditions import wait_until
from tests.browser.steps import press
from tests.browser.test_chats import allow
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form

pytestmark = pytest.mark.browser

NOTE_FAILURES = """
for (const name of ["htmx:responseError", "htmx:sendError"]) {
  addEventListener(name, () => (window.numToasts = document.querySelectorAll(".toast").length));
}"""


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    return open_browser().register()


def test_a_refusal_stays_in_the_composer_until_the_next_input(alice: Visitor) -> None:
    page, form = alice.page, alice.page.locator("main .composer")
    page.goto("/home")
    form.locator("[name=content]").fill("Tea?")
    form.locator(".polling summary").click()
    form.get_by_label("Option 1", exact=True).fill("Yes")

    press(page, "Post")

    expect(form.get_by_role("alert")).to_have_text("A poll needs at least 2 options.")
    expect(form.get_by_label("Option 2")).to_have_attribute("aria-invalid", "true")
    assert page.locator(".toast").count() == 0

    form.get_by_label("Option 2").fill("No")

    expect(form.get_by_role("alert")).to_have_count(0)
    expect(form.locator("[aria-invalid]")).to_have_count(0)
    allow(alice, "422")


def test_replying_to_a_deleted_tweet_keeps_the_page(alice: Visitor) -> None:
    page = alice.page
    page.route_web_socket("**/live", lambda socket: None)  # a live update would remove the tweet
    tweet = alice.post("Soon gone")
    url = tweet.locator("[href$='/delete']").get_attribute("href")
    assert post_form(page, url, form={"next": "/home"}, max_redirects=0).status == 302

    tweet.locator("[data-compose]").click()

    expect(page.locator(".toast[role=alert]")).to_contain_text("That post was deleted")
    expect(page).to_have_url("/home")
    expect(page.get_by_role("dialog")).to_be_hidden()
    allow(alice, "404")


@pytest.mark.parametrize("is_offline", [False, True])
def test_a_background_request_fails_silently(alice: Visitor, is_offline: bool) -> None:
    page = alice.page
    page.add_init_script(NOTE_FAILURES)
    page.route(
        "**/sidebar", lambda route: route.abort() if is_offline else route.fulfill(status=503)
    )

    page.goto("/home")

    wait_until(lambda: page.evaluate("'numToasts' in window"))
    assert page.evaluate("numToasts") == 0
    allow(alice, "503", "ERR_FAILED", "htmx:")


def test_the_composer_says_why_a_long_text_cannot_be_posted(open_browser: OpenBrowser) -> None:
    page = open_browser().register().page
    page.goto("/home")
    text, hint = page.get_by_label("What is happening?"), page.get_by_text("This is too long.")

    text.fill("a" * 281)
    expect(hint).to_be_visible()
    text.fill("a" * 280)
    expect(hint).to_be_hidden()

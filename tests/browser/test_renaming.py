"""The browser keeps a user's text, waiting messages and push when the username changes."""

import pytest
from playwright.sync_api import expect

from deploy.local.conditions import wait_until
from tests.browser.test_chats import SEND, allow, said, say, url_of
from tests.browser.test_push import PAGE, open_settings, turn_on
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.slow]

TEXT = "main [name=content]"


def rename(visitor: Visitor) -> None:
    visitor.username += "x"
    form = {"username": visitor.username, "password": PASSWORD}
    assert post_form(visitor.page, "/settings/username", form=form, max_redirects=0).status == 302


def test_text_and_waiting_messages_outlast_a_new_name(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    page = alice.page
    page.on("dialog", lambda dialog: dialog.accept())
    page.route(SEND, lambda route: route.abort())
    page.goto("/home")
    page.locator(TEXT).fill("Half a thought")
    page.goto(url_of(bob))
    say(page, "Tea?")
    expect(page.get_by_text("Trying again")).to_be_visible()

    rename(alice)
    page.goto("/home")
    page.unroute(SEND)

    expect(page.locator(TEXT)).to_have_value("Half a thought")
    bob.page.goto(url_of(alice))
    expect(said(bob.page)).to_have_text(["Tea?"])
    allow(alice, "ERR_FAILED")


@pytest.mark.demo
def test_push_outlasts_a_new_name(open_browser: OpenBrowser) -> None:
    alice = open_settings(open_browser, permissions=["notifications"])
    page = alice.page

    def load_and_renew() -> None:
        wait_until(lambda: page.evaluate("sessionStorage.pushRenewedAt"))
        page.evaluate("sessionStorage.clear()")
        with page.expect_response(f"{PAGE}/renew"):
            page.goto("/home")

    turn_on(page)
    page.goto("/home")
    load_and_renew()

    rename(alice)
    load_and_renew()

    page.goto(PAGE)
    expect(page.get_by_text("This device gets push notifications")).to_be_visible()

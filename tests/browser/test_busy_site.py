"""A write that a busy server refuses keeps its text."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Route, expect

from deploy.local.conditions import wait_until
from tests.browser.test_chats import SEND, allow, said, say, url_of
from tests.browser.test_keeping_text import open_dialog
from tests.browser.test_uploading import UPLOADS, choose, press, stripes, wait_until_ready
from tests.support.servers.queues import make_scope
from tests.support.visitors.browsing import OpenBrowser
from tests.support.visitors.intercepting import intercept
from twitter_project.server import back_soon

pytestmark = pytest.mark.browser

TEXT = 'Half a "thought"\nand more'


def refuse(route: Route) -> None:
    """Responds as a server whose queue is full."""
    request, url = route.request, urlsplit(route.request.url)
    scope = make_scope(f"{request.method} {url.path}", request.headers | {"host": url.netloc})
    status, headers, [body] = back_soon.refuse(scope, request.post_data_buffer or b"")
    route.fulfill(status=status, headers=dict(headers), body=body)


@pytest.mark.parametrize("is_in_dialog", [False, True])
def test_the_composer_keeps_its_text(open_browser: OpenBrowser, is_in_dialog: bool) -> None:
    alice = open_browser().register()
    page = alice.page
    page.goto("/home")
    form = open_dialog(page) if is_in_dialog else page.locator("main .composer")
    form.locator("[name=content]").fill(TEXT)
    intercept(page, "**/compose", refuse, times=1)

    press(form, "Post")

    expect(form.get_by_role("alert")).to_contain_text("The site is busy")
    expect(form.locator("[name=content]")).to_have_value(TEXT)
    press(form, "Post")
    expect(alice.tweet("and more")).to_be_visible()
    allow(alice, "503")


def test_a_page_without_scripts_sends_its_text_again(open_browser: OpenBrowser) -> None:
    alice = open_browser(java_script_enabled=False).register()
    page = alice.page
    page.goto("/compose")
    page.route("**/compose", refuse, times=1)
    page.locator("main [name=content]").fill(TEXT)

    press(page.locator("main .composer"), "Post")

    expect(page.get_by_role("heading")).to_have_text("Back soon")
    page.get_by_role("button", name="Send it again").click()
    expect(alice.tweet("and more")).to_contain_text('Half a "thought"')
    allow(alice, "503")


def test_a_dialog_keeps_an_edit(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    page, dialog = alice.page, alice.page.get_by_role("dialog")
    page.goto("/home")
    tweet = alice.post("First")
    tweet.locator("details.menu:has([href$='/edit']) > summary").click()
    tweet.locator("[href$='/edit']").click()
    dialog.locator("[name=content]").fill(TEXT)
    intercept(page, "**/edit", refuse, times=1)

    press(dialog, "Save")

    expect(page.get_by_text("The site is busy")).to_be_visible()
    expect(dialog.locator("[name=content]")).to_have_value(TEXT)
    allow(alice, "503")


def test_a_chat_sends_its_message_again(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    alice.page.goto(url_of(bob))
    intercept(alice.page, SEND, refuse, times=1)

    say(alice.page, "Hello")

    expect(alice.page.locator("#outbox")).to_contain_text("The site is busy")
    expect(alice.page.locator("#outbox .bubble")).to_have_count(0, timeout=30_000)
    expect(said(alice.page)).to_have_text(["Hello"])
    allow(alice, "503")


def test_an_upload_outlasts_ten_refusals(open_browser: OpenBrowser) -> None:
    alice, refused = open_browser().register(), []
    page, form = alice.page, alice.page.locator("main .composer")
    page.clock.install()
    page.goto("/home")
    intercept(page, UPLOADS, lambda route: refused.append(refuse(route)), times=10)

    choose(form, stripes("red"))

    wait_until(lambda: page.clock.fast_forward(20_000) or len(refused) == 10, 30)
    expect(form).to_contain_text("The site is busy")
    page.clock.fast_forward(20_000)
    wait_until_ready(form, 1)
    allow(alice, "503")

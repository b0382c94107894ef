"""A member writes to a person on another server, whom the site does not know yet."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser import test_federation
from tests.support.servers.peers import Person
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import PASSWORD, OpenBrowser
from tests.support.visitors.composing import choose_audience

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]
address, emil = test_federation.address, test_federation.emil


def test_a_member_writes_to_another_server(
    address: str, emil: Person, open_browser: OpenBrowser, shots: Path
) -> None:
    alice = open_browser(base_url=address).log_in("alice", PASSWORD)
    page = alice.page
    for name in ("Dismiss", "Share"):
        with page.expect_navigation():
            page.get_by_role("button", name=name, exact=True).click()

    page.goto(f"/messages/new?with={emil.handle}")
    examine(alice, shots / "remote-chosen")
    page.goto("/messages/new")
    page.get_by_label("Search people").fill(f"@{emil.handle}")
    expect(page.get_by_text("Look them up")).to_be_visible()
    examine(alice, shots / "remote-picker")
    page.get_by_text("Look them up").click()
    page.get_by_label("Message", exact=True).fill("Hello over there")
    page.get_by_role("button", name="Send", exact=True).click()
    expect(page.locator("#message-list")).to_contain_text("Hello over there")
    expect(page.get_by_text("can read and keep")).to_be_visible()
    examine(alice, shots / "remote-chat")
    page.goto("/messages")
    examine(alice, shots / "remote-chats")

    page.goto("/compose")
    page.locator("textarea").fill(f"@{emil.handle} hi")
    length = len(f"@{emil.handle.partition('@')[0]} hi")
    expect(page.locator(".counter")).to_have_text(str(280 - length))
    choose_audience(page, "Direct message")
    expect(page.locator(".recipient")).to_contain_text(emil.handle)
    expect(page.get_by_text("can read and keep")).to_be_visible()
    examine(alice, shots / "remote-to-line")

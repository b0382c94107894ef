"""Conversations on the home page."""

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.test_live import follow, load_home, top_of
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def writer_for(visitor: Visitor) -> Callable[..., str]:
    """Posts by the API, which is quicker than the page."""
    api = visitor.page.request
    account = {"email": f"{visitor.username}@example.com", "password": PASSWORD}
    headers = {"Authorization": f"Bearer {api.post('/users/login', data=account).json()['token']}"}

    def write(content: str, parent_id: str = "") -> str:
        path = f"/tweet/{parent_id}/reply" if parent_id else "/tweet"
        return api.post(path, data={"content": content}, headers=headers).json()["tweet"]["id"]

    return write


def test_a_thread_grows_live_without_side_talk_and_back_returns_to_it(
    open_browser: OpenBrowser,
) -> None:
    alice, carol = open_browser().register(), open_browser().register()
    bob = follow(alice, open_browser(viewport={"width": 360, "height": 400}).register())
    write = writer_for(alice)
    third = write("Part 3", write("Part 2", write("Part 1")))
    load_home(bob, "Part 3")

    write("An aside", writer_for(carol)("A stranger asks"))
    write("Part 5", write("Part 4", third))
    load_home(alice, "Part 5")
    bob.page.get_by_role("button", name="2 new posts").click()

    expect(bob.page.locator("#feed .content")).to_have_text(
        ["Part 1", "Part 4", "Part 5", "An old one"]
    )
    link = bob.page.get_by_role("link", name="Show this thread")
    link.evaluate("link => link.scrollIntoView({block: 'center'})")
    top = top_of(link)
    link.click()
    expect(bob.tweet("Part 2")).to_be_visible()
    bob.page.go_back()
    assert top_of(link) == top

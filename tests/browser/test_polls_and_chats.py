"""Polls and messages between two open pages."""

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.support.browsing import Visitor

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.long]

OpenBrowser = Callable[..., Visitor]
LIVE = 30_000  # milliseconds


@pytest.mark.parametrize("has_scripts", [True, False])
@pytest.mark.parametrize("is_multiple", [True, False])
def test_a_vote_shows_results_and_reaches_the_author(
    open_browser: OpenBrowser, has_scripts: bool, is_multiple: bool
) -> None:
    alice, bob = open_browser().sign_up(), open_browser(java_script_enabled=has_scripts).sign_up()
    alice.page.goto("/home")
    form = alice.page.locator("form.composer")
    form.locator("[name=content]").fill("What do you drink?")
    form.get_by_text("Poll", exact=True).click()
    form.get_by_label("Option 1").fill("Tea")
    form.get_by_label("Option 2").fill("Coffee")
    form.get_by_label("Allow several choices").set_checked(is_multiple)
    alice.page.reload()
    expect(form.get_by_label("Option 2")).to_have_value("Coffee")
    form.get_by_role("button", name="Post", exact=True).click()
    expect(alice.page.locator("div.poll b")).to_have_text(["0%", "0%"], timeout=LIVE)
    expect(form.get_by_label("Option 2")).to_have_value("")

    bob.page.goto(f"/@{alice.username}")
    bob.page.locator("div.poll").get_by_text("Coffee").click()
    if is_multiple:
        bob.page.get_by_role("button", name="Vote").click()

    for visitor in (bob, alice):
        expect(visitor.page.locator("div.poll b")).to_have_text(["0%", "100%"], timeout=LIVE)


def test_two_people_chat_and_add_a_third(open_browser: OpenBrowser) -> None:
    alice, bob, carol = (open_browser().sign_up() for _ in range(3))

    def say(visitor: Visitor, text: str) -> None:
        visitor.page.get_by_placeholder("Write a message").fill(text)
        visitor.page.wait_for_load_state()
        visitor.page.keyboard.press("Enter")

    alice.page.goto(f"/@{bob.username}")
    alice.page.get_by_role("link", name="Message", exact=True).click()
    say(alice, "Coffee?")
    expect(bob.page.locator("#unread-messages")).to_be_visible(timeout=LIVE)
    bob.page.get_by_role("link", name="Messages").click()
    bob.page.get_by_text("Coffee?").click()
    say(bob, "Yes")
    for visitor in (bob, alice):
        said = visitor.page.locator(".bubble .content")
        expect(said).to_have_text(["Coffee?", "Yes"], timeout=LIVE)
        expect(visitor.page.locator("#unread-messages")).to_be_hidden(timeout=LIVE)

    alice.page.on("dialog", lambda question: question.accept())
    with alice.page.expect_event("dialog") as asked:
        say(alice, f"With @{carol.username}")
    assert f"@{carol.username} will be able to read this" in asked.value.message
    expect(alice.page.locator(".bar")).to_contain_text(carol.username, timeout=LIVE)

    alice.page.goto("/compose?visibility=mentioned")
    alice.page.locator("[name=content]").fill(f"@{bob.username} and tea for @{carol.username}!")
    with alice.page.expect_event("dialog"):
        alice.page.get_by_role("button", name="Post", exact=True).click()
    expect(alice.tweet("and tea for")).to_be_visible(timeout=LIVE)
    alice.problems[:] = [one for one in alice.problems if "422" not in one]  # the questions

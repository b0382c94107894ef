"""Reading and joining a conversation, and the keyboard."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.visitors.browsing import OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def say(visitor: Visitor, text: str, parent_id: str = "", **fields: str) -> str:
    """Posts as another tab would, and returns the id."""
    address: str = visitor.page.evaluate(
        """async (fields) => {
            const pageFields = Object.fromEntries(new FormData(document.forms.act));
            const body = new URLSearchParams({ ...pageFields, ...fields });
            return (await fetch("/compose", { method: "POST", body })).url;
        }""",
        {"content": text, "reply": parent_id, "visibility": "unlisted", **fields},
    )
    return address.rpartition("/")[2]


def test_a_conversation_grows_in_place(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register().explore(), open_browser().register().explore()
    root = say(alice, "first part")
    middle = say(alice, "second part", root)
    say(alice, "third part", middle)
    question = say(bob, "a question", middle)
    page = alice.page
    page.goto(f"/t/{root}")
    texts = page.locator("#feed .content")

    page.get_by_role("link", name="Show 1 reply").click()
    expect(texts).to_have_text(["second part", "a question", "third part"])
    expect(alice.tweet("a question")).to_be_focused()

    alice.tweet("a question").locator("a.reply").click()
    page.locator("dialog textarea").fill("an answer")
    page.keyboard.press("Control+Enter")
    expect(texts).to_have_text(["second part", "a question", "an answer", "third part"])

    say(bob, "never mind", question)
    page.get_by_role("button", name="1 new post").click()
    expect(page.locator(f"#t{question} + .below .content")).to_have_text(
        ["never mind", "an answer"]
    )
    expect(page.locator(".new-items")).to_be_hidden()


def test_keys_work_in_any_layout_and_name_the_text(open_browser: OpenBrowser) -> None:
    alice = open_browser(viewport={"width": 700, "height": 900}).register().explore()
    root = say(alice, "a film")
    say(alice, "the butler", root, content_warning="the ending")
    page = alice.page
    page.goto(f"/t/{root}")
    focused = page.locator(":focus")

    def press(key: str, code: str) -> None:
        page.dispatch_event("body", "keydown", {"key": key, "code": code})

    press("\N{CYRILLIC SMALL LETTER O}", "KeyJ")
    expect(focused).to_have_accessible_name(re.compile(f"{alice.username}.*a film"))
    press("J", "KeyJ")  # Caps Lock
    expect(focused).to_have_accessible_name(re.compile("the ending$"))
    press("k", "KeyV")  # Dvorak
    expect(alice.tweet("a film")).to_be_focused()
    press(".", "Slash")  # Russian
    expect(page.locator("main input[type=search]")).to_be_focused()


def test_a_phone_shows_what_is_answered_and_the_answer(
    open_browser: OpenBrowser,
) -> None:
    alice = open_browser(viewport={"width": 360, "height": 640}).register().explore()
    question = say(alice, "a question", say(alice, "a film"))
    page = alice.page
    page.goto(f"/t/{question}")
    page.evaluate("location.hash = 'reply'")  # where Reply leads without scripts
    expect(alice.tweet("a question")).to_be_in_viewport(ratio=1)

    alice.tweet("a question").locator("a.reply").click()
    page.locator("dialog [name=content]").fill("an answer\nof\nfour\nlines")
    page.keyboard.press("Control+Enter")

    expect(alice.tweet("an answer")).to_be_in_viewport(ratio=1)
    answer, toast = alice.tweet("an answer").bounding_box(), page.locator(".toast").bounding_box()
    assert answer
    assert toast
    assert answer["y"] + answer["height"] <= toast["y"]

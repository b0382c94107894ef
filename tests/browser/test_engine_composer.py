"""The composer's size and its autosave, in WebKit and Firefox."""

from pathlib import Path

import pytest

from tests.browser.test_engine_flows import ADD_PICTURES, alice, bob, photos  # noqa: F401 fixtures
from tests.support.engines.members import Member
from tests.support.engines.tabs import Tab

pytestmark = [pytest.mark.browser, pytest.mark.usefixtures("alice")]

LONG_TEXT = "Seven lines are more than a field shows at first. " * 4
HIDDEN_HEIGHT = "return arguments[0].scrollHeight - arguments[0].clientHeight"


def test_the_composer_is_one_line_and_grows_with_its_text(tab: Tab) -> None:
    tab.go("/home")
    assert tab.find(".composer").size["height"] < 70

    field = tab.type("content", LONG_TEXT)

    assert tab.run(HIDDEN_HEIGHT, field) <= 1
    assert len({choice.location["y"] for choice in tab.list_visible(".choice")}) == 1


def test_a_reload_keeps_a_described_photo_and_the_recipients(
    tab: Tab,
    bob: Member,  # noqa: F811 the fixture
    photos: list[Path],  # noqa: F811 the fixture
) -> None:
    tab.go("/home")
    tab.type("content", f"@{bob.username} {LONG_TEXT}")
    tab.find(".audiences summary").click()
    tab.find(".audiences button", text="Direct message").click()
    tab.find(".recipient", text=bob.username)
    tab.choose_files(ADD_PICTURES, photos[0])
    tab.find("[data-state=ready]")
    tab.press("Describe picture 1")
    tab.type("media_alt", "A red flag")

    tab.reload()

    tab.find(".recipient", text=bob.username)
    field = tab.find("[name=content]")
    assert field.get_property("value") == LONG_TEXT
    assert tab.run(HIDDEN_HEIGHT, field) <= 1
    tab.press("Describe picture 1")
    assert tab.find("[name=media_alt]").get_property("value") == "A red flag"


def test_a_post_is_edited_through_its_menu(tab: Tab, alice: Member) -> None:  # noqa: F811 the fixture
    alice.post("Old")
    tab.go(f"/@{alice.username}")

    tab.press("More", within="article")
    tab.press("Edit", within="article")
    tab.type("content", " and new")
    tab.press("Save")

    tab.find("article.tweet", text="Old and new")


def test_back_doubles_no_part_of_a_thread(tab: Tab) -> None:
    """Unlike Playwright's Chromium, these browsers keep whole pages for Back."""
    tab.go("/home")
    tab.type("content", "first")
    tab.press("Add to thread")
    tab.find(".parts", text="first")
    tab.type("content", "second, half")
    tab.find(".side nav > [href='/notifications']").click()
    tab.wait_for_page("/notifications")

    tab.run("history.back()")
    is_reloaded = "return document.querySelector('[name=content]')?.defaultValue === 'second, half'"
    tab.wait(lambda: tab.run(is_reloaded), "the stored part")
    tab.find(".composer[data-ready]")
    tab.press("Add to thread")
    tab.find(".parts", text="second, half")
    tab.type("content", "third")
    tab.press("Post all")

    tab.find("article.tweet", text="third")
    posts = tab.list_visible(":is(#focus, .conversation) .content")
    texts = [post.get_property("textContent") for post in posts]
    assert texts == ["first", "second, half", "third"]

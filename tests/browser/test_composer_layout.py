"""The composer's size, its menu of audiences, and its place above a phone's keyboard."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.test_uploading import allow_refusals, choose, press, wait_until_ready
from tests.support.samples.form_files import stripes
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser, Visitor
from tests.support.visitors.composing import choose_audience, open_picture
from tests.support.visitors.intercepting import intercept

pytestmark = [pytest.mark.browser, pytest.mark.slow]

PHONE = {"width": 390, "height": 740}
LONG_TEXT = "Seven lines are more than a field shows at first. " * 4
HIDDEN_HEIGHT = "field => field.scrollHeight - field.clientHeight"
# iOS keeps the page's size, and reports its keyboard only in this way.
OPEN_KEYBOARD = """([height, offsetTop]) => {
  const values = {height: {value: height}, offsetTop: {value: offsetTop}};
  Object.defineProperties(visualViewport, values).dispatchEvent(new Event("resize"));
}"""


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    return open_browser(viewport=PHONE, has_touch=True).register()


def edge(element: Locator, name: str) -> float:
    return float(element.evaluate("(it, name) => it.getBoundingClientRect()[name]", name))


def open_dialog(page: Page) -> Locator:
    page.goto("/explore")
    page.locator(".side .compose").click()
    form = page.locator("dialog .composer")
    expect(form.locator("[name=content]")).to_be_focused()
    return form


def test_a_text_is_in_view_when_it_is_typed_and_when_it_is_restored(alice: Visitor) -> None:
    page, text = alice.page, alice.page.locator("main [name=content]")
    page.goto("/home")
    one_line = edge(text, "height")

    text.fill(LONG_TEXT)
    assert text.evaluate(HIDDEN_HEIGHT) <= 1
    page.reload()
    expect(text).to_have_value(LONG_TEXT)
    assert text.evaluate(HIDDEN_HEIGHT) <= 1

    press(page, "Post")
    expect(text).to_have_value("")
    assert edge(text, "height") < 2 * one_line


def test_a_text_that_was_typed_before_the_scripts_ran_joins_the_autosave(alice: Visitor) -> None:
    page, text = alice.page, alice.page.locator("main [name=content]")
    page.goto("/home")
    text.fill("Saved")
    choose_audience(page, "Followers")
    intercept(page, "**/composer.js", lambda route: None)
    page.reload(wait_until="commit")
    text.fill("Early")

    page.unroute("**/composer.js")  # the request goes on

    expect(text).to_have_value("Saved\nEarly")
    expect(page.locator(".audiences summary")).to_contain_text("Followers")


@pytest.mark.parametrize("place", ["dialog", "page"])
def test_the_tools_and_the_button_stay_above_the_keyboard(alice: Visitor, place: str) -> None:
    page, height, top = alice.page, 300, 120
    if place == "dialog":
        open_dialog(page)
    else:
        page.goto("/compose")
    page.locator("[name=content]").fill(LONG_TEXT)
    assert edge(page.locator(".tools"), "bottom") == PHONE["height"]
    expect(page.locator("html")).to_have_attribute("style", re.compile("--visible-top"))

    page.evaluate(OPEN_KEYBOARD, [height, top])

    assert edge(page.locator(".tools"), "bottom") == top + height
    assert top <= edge(page.locator(".send .button"), "top") < top + 20


def test_a_field_has_the_focus_from_the_tap_on_and_keeps_early_keys(alice: Visitor) -> None:
    page = alice.explore().page
    intercept(page, "**/compose", lambda route: None)
    page.locator(".side .compose").tap()
    expect(page.locator("dialog input")).to_be_focused()
    page.keyboard.type("Early words")

    page.unroute("**/compose")  # the request goes on

    expect(page.locator("dialog [name=content]")).to_be_focused()
    page.keyboard.type(" and more")
    expect(page.locator("dialog [name=content]")).to_have_value("Early words and more")


@pytest.mark.parametrize("has_scripts", [True, False])
def test_no_field_makes_an_iphone_zoom(open_browser: OpenBrowser, has_scripts: bool) -> None:
    page = open_browser(viewport=PHONE, java_script_enabled=has_scripts).register().page
    page.goto("/compose")

    sizes = page.locator(".composer :is(select, textarea, input[placeholder])").evaluate_all(
        "fields => fields.map(field => parseFloat(getComputedStyle(field).fontSize))"
    )

    assert min(sizes) >= 16


def test_the_audience_is_chosen_by_keyboard_in_a_menu(alice: Visitor, shots: Path) -> None:
    page, form = alice.page, open_dialog(alice.page)
    button, menu = form.locator(".audiences summary"), form.get_by_role("group", name="Audience")
    page.keyboard.type("For few")
    button.press("Enter")
    expect(menu.get_by_role("button", pressed=True)).to_contain_text("Also in searches")
    examine(alice, shots / "audiences")
    expect(menu).to_be_in_viewport(ratio=1)

    page.keyboard.press("Escape")
    expect(menu).to_be_hidden()
    for key in ("Enter", "Tab", "Tab", "Tab", "Enter"):
        page.keyboard.press(key)

    expect(button).to_be_focused()
    expect(button).to_have_accessible_name("Who can see it: Followers")
    press(form, "Post")
    page.get_by_role("link", name="View").click()
    expect(page.locator("#focus .audience .i.followers")).to_be_visible()


def test_pictures_are_one_row_until_one_is_opened(alice: Visitor, shots: Path) -> None:
    form = open_dialog(alice.page)
    choose(form, *map(stripes, ("red", "lime", "blue", "black")))
    wait_until_ready(form, 4)
    assert len({edge(thumb, "top") for thumb in form.locator(".thumb").all()}) == 1

    field = open_picture(form, 4)

    expect(field).to_be_focused()
    assert edge(field, "width") > 0.9 * PHONE["width"]
    field.fill(LONG_TEXT)
    assert field.evaluate(HIDDEN_HEIGHT) <= 1
    examine(alice, shots / "describing")
    press(form, "Done")
    expect(form.get_by_role("button", name="Describe picture 4")).to_be_focused()
    expect(form.locator(".described:visible")).to_have_count(1)


def test_an_edit_has_the_composers_tools_and_saves_in_the_title_bar(alice: Visitor) -> None:
    tweet, dialog = alice.post("Old"), alice.page.get_by_role("dialog")
    tweet.get_by_label("More").click()
    tweet.get_by_role("link", name="Edit").click()
    expect(dialog.locator(".tool:visible")).to_have_count(3)
    save = dialog.get_by_role("button", name="Save")
    assert edge(save, "bottom") < edge(dialog.locator(".bar"), "bottom")

    dialog.get_by_title("Content warning").click()
    alice.page.keyboard.type("Spoiler")
    save.click()

    expect(alice.tweet("Spoiler").locator(".warning")).to_be_visible()


def test_a_description_and_a_toast_stay_above_the_keyboard(alice: Visitor) -> None:
    page, form, height = alice.page, open_dialog(alice.page), 400
    form.locator("[name=content]").fill(LONG_TEXT)
    choose(form, *[stripes("red")] * 10)
    field = open_picture(form, 1)

    page.evaluate(OPEN_KEYBOARD, [height, 0])

    assert edge(field, "bottom") <= edge(form.locator(".tools"), "top")
    choose(form, stripes("red"))  # a toast refuses the eleventh
    assert edge(page.locator(".toast"), "bottom") < height


def test_a_failed_upload_is_in_view(alice: Visitor) -> None:
    form = open_dialog(alice.page)

    choose(form, *[stripes("red")] * 3, b"This is text.")

    expect(form.locator(".error")).to_contain_text("JPEG")
    expect(form.locator(".error")).to_be_in_viewport(ratio=1)
    allow_refusals(alice)


def test_a_turned_phone_shows_the_post_button_and_the_audiences(alice: Visitor) -> None:
    alice.page.set_viewport_size({"width": 740, "height": 360})
    expect(alice.explore().page.locator(".side .compose")).to_be_in_viewport(ratio=1)
    form = open_dialog(alice.page)

    form.locator(".audiences summary").click()

    expect(form.get_by_text("On your profile, by its link")).to_be_in_viewport(ratio=1)


def test_the_composer_folds_after_posting(alice: Visitor) -> None:
    alice.post("Done for today")

    expect(alice.page.locator("main .tools")).to_be_hidden()


@pytest.mark.demo
def test_the_warning_before_a_polls_reset_is_in_view(open_browser: OpenBrowser) -> None:
    bob = open_browser(viewport=PHONE | {"height": 400}).become("bob")
    page = bob.page
    page.goto("/@bob")
    tweet = bob.tweet("night train")
    tweet.get_by_label("More").click()
    tweet.get_by_role("link", name="Edit").click()
    page.get_by_label("Text").fill(LONG_TEXT)
    page.get_by_label("Option 3").fill("Home")

    press(page, "Save")

    expect(page.get_by_label("Delete the votes")).to_be_focused()
    assert edge(page.get_by_role("alert"), "top") >= edge(page.locator("dialog .bar"), "bottom")
    allow_refusals(bob)

"""The composer's scripts."""

import pytest
from playwright.sync_api import Locator, Page, expect

from common.text.length import measure
from tests.support.visitors.accessibility import violations
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form
from tests.support.visitors.intercepting import intercept

PHONE = {"width": 390, "height": 740}
LENGTHS = {
    "見てhttps://example.com/abcこれはすごい記事です": 47,
    "end.Next sentence": 32,
    "müller.de\nreadme.md node.js": 55,
    "https://en.wikipedia.org/wiki/Barcelona_S.C.": 24,
    "(example.com/a), a@example.com": 40,
    "http://localhost/a": 18,
    " cafe\u0301 한글 ": 9,
    "👨‍👩‍👧 🇩🇪": 5,
}


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    return open_browser().register()


def open_composer(page: Page) -> Locator:
    page.goto("/home")
    return page.locator("main textarea")


def test_the_counter_and_the_direction_follow_the_text(alice: Visitor) -> None:
    text = open_composer(alice.page)
    for content, length in LENGTHS.items():
        assert measure(content.strip()) == length
        text.fill(content)
        expect(alice.page.locator(".counter")).to_have_text(str(280 - length))
    for content, direction in {"@rita7 מה שלומך?": "rtl", "@rita7 hello": "ltr"}.items():
        text.fill(content)
        expect(text).to_have_css("direction", direction)


def test_suggestions_work_while_composing_and_can_be_undone(alice: Visitor) -> None:
    page, name, begun = alice.page, alice.username, alice.username[:-2]
    text, option = open_composer(page), page.get_by_role("option", name=name)
    alice.post(f"#Größe{name}")
    keyboard = page.context.new_cdp_session(page)
    for sign, word, inserted in (("@", begun, "@"), ("#", f"grosse{begun}", " #Größe")):
        text.fill(f"こんにちは{sign}")
        composed = {"text": word, "selectionStart": len(word), "selectionEnd": len(word)}
        keyboard.send("Input.imeSetComposition", composed)
        option.click()
        expect(text).to_have_value(f"こんにちは{inserted}{name} ")

    text.fill(" world")
    text.press("Home")
    page.keyboard.type(f"@{begun}")
    option.click()
    expect(text).to_have_value(f"@{name} world")
    text.press("Control+z")
    expect(text).to_have_value(f"@{begun} world")


def test_a_warning_without_a_text_outlives_a_reload(alice: Visitor) -> None:
    open_composer(alice.page).click()
    alice.page.get_by_title("Content warning").click()
    warning = alice.page.locator("[name=content_warning]")
    warning.fill("Spoiler")

    alice.page.reload()

    expect(warning).to_have_value("Spoiler")
    expect(warning).to_be_visible()


def test_each_tab_has_a_draft_that_outlives_it(alice: Visitor) -> None:
    first, second = alice.page, alice.page.context.new_page()
    open_composer(first).fill("One")
    text = open_composer(second)
    expect(text).to_have_value("")
    text.fill("Two")
    expect(open_composer(first)).to_have_value("One")
    expect(open_composer(second)).to_have_value("Two")

    with second.expect_event("close"):
        second.close(run_before_unload=True)

    expect(open_composer(first.context.new_page())).to_have_value("Two")


def test_sending_shows_before_the_answer(alice: Visitor) -> None:
    page, text = alice.page, open_composer(alice.page)
    intercept(page, "**/compose", lambda route: None)
    text.fill("Guten Tag")
    expect(page.get_by_label("Language")).to_be_hidden()
    page.get_by_text("Limits and language").click()
    page.get_by_label("Language").select_option("de")

    with page.expect_request("**/compose"):
        text.press("Control+Enter")

    assert page.get_by_role("button", name="Sending…").is_disabled()
    page.unroute("**/compose")  # the request goes on
    expect(alice.tweet("Guten Tag").locator("[lang=de]")).to_be_visible()
    expect(page.get_by_label("Language")).to_have_value("de")
    page.reload()
    text.click()
    expect(page.get_by_label("Language")).to_be_visible()  # it is not the browser's language


@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_default_limit_is_in_view(open_browser: OpenBrowser, has_scripts: bool) -> None:
    page = open_browser(java_script_enabled=has_scripts).register().page
    post_form(page, "/settings/privacy", form={"reply_policy": "mentioned"})

    open_composer(page).click()

    menu = page.get_by_label("Who may reply")
    expect(menu).to_be_visible()
    expect(menu.locator(":checked")).to_have_text("Only people I mention (default)")
    expect(page.get_by_label("Who may quote")).to_be_hidden()


def test_a_long_name_fits_the_form_that_quotes(alice: Visitor) -> None:
    page = alice.page
    page.goto("/settings/profile")
    page.locator("[name=display_name]").fill("W" * 50)
    page.get_by_role("button", name="Save").click()
    page.wait_for_url(f"**/@{alice.username}")
    tweet_id = alice.post("Quote me").get_attribute("data-id")
    page.set_viewport_size({"width": 360, "height": 640})

    page.goto(f"/compose?quote={tweet_id}")

    assert page.evaluate("document.documentElement.scrollWidth") == 360


def test_buttons_below_open_suggestions_take_the_first_press(alice: Visitor) -> None:
    page, dialog = alice.page, alice.page.get_by_role("dialog")
    page.goto("/home")
    page.locator(".side .compose").click()

    dialog.locator("[name=content]").fill(f"Hi @{alice.username}")
    expect(dialog.get_by_role("listbox")).to_be_visible()
    dialog.locator(".warning summary").click()
    expect(dialog.locator("[name=content_warning]")).to_be_visible()
    expect(dialog.get_by_role("listbox")).to_be_hidden()

    dialog.locator("[name=content]").fill(f"Hello @{alice.username}")
    expect(dialog.get_by_role("listbox")).to_be_visible()
    dialog.get_by_role("button", name="Post").click()
    expect(alice.tweet("Hello")).to_be_visible()


def test_emoji_are_completed_by_key_and_by_touch(open_browser: OpenBrowser) -> None:
    visitor = open_browser(has_touch=True, viewport=PHONE).register()
    page = visitor.page
    text = open_composer(page)

    text.press_sequentially("At 10:10 :D :thumbs")
    expect(page.get_by_role("option", name="thumbs up", exact=True)).to_be_visible()
    assert visitor.problems == []
    assert violations(page, ["wcag2a"]) == []
    visitor.problems.clear()  # the examination adds styles, which the page forbids
    text.press("Enter")
    text.press_sequentially(":tada")
    page.get_by_role("option", name="tada").tap()

    expect(text).to_have_value("At 10:10 :D 👍 🎉 ")


def test_the_name_of_an_emoji_may_begin_with_an_accent(alice: Visitor) -> None:
    text = open_composer(alice.page)

    text.press_sequentially(":Åland")
    alice.page.get_by_role("option", name="aland islands").click()

    expect(text).to_have_value("🇦🇽 ")


@pytest.mark.parametrize(("width", "has_scripts"), [(390, True), (390, False), (1280, True)])
def test_the_composer_is_one_line_until_it_is_used(
    open_browser: OpenBrowser, width: int, has_scripts: bool
) -> None:
    page = (
        open_browser(viewport=PHONE | {"width": width}, java_script_enabled=has_scripts)
        .register()
        .page
    )
    text, form = open_composer(page), page.locator("main .composer")
    assert form.bounding_box()["height"] < 70

    text.click()
    expect(form.locator(".choice:visible").first).to_contain_text("Everyone")
    text.fill("Hello")
    text.blur()

    tools = form.locator(".tool:visible")
    has_emoji_tool = has_scripts and width > PHONE["width"]
    expect(tools).to_have_count((7 if has_scripts else 6) + has_emoji_tool)
    assert len({tool.bounding_box()["y"] for tool in tools.all()}) == 1
    form.get_by_role("button", name="Post").click()
    expect(page.locator("article.tweet", has_text="Hello").first).to_be_visible()

"""Typed text is never lost or sent unasked, and Post stays in sight."""

import pytest
from playwright.sync_api import Dialog, Locator, Page, expect

from tests.browser.test_drafts import check_page
from tests.browser.test_staying import choose as choose_action
from tests.browser.test_uploading import choose, png, press, wait_until_ready
from tests.support.samples.media import animated_gif
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor
from tests.support.visitors.intercepting import intercept
from tests.support.visitors.uploading import noise

pytestmark = pytest.mark.browser

PHONE = {"width": 390, "height": 800}
IS_ON_TOP = """element => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}"""


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    visitor = open_browser(viewport=PHONE).register()
    visitor.page.goto("/home")
    return visitor


def open_dialog(page: Page) -> Locator:
    page.locator(".side .compose").click()
    form = page.locator("dialog .composer")
    expect(form.locator("[name=content]")).to_be_focused()
    return form


def expect_in_sight(button: Locator) -> None:
    expect(button).to_be_in_viewport(ratio=1)
    assert button.evaluate(IS_ON_TOP)


def test_the_dialog_keeps_its_own_text_and_saves_all_parts(alice: Visitor) -> None:
    page = alice.page
    open_dialog(page).locator("[name=content]").fill("one")
    page.keyboard.press("Escape")
    for text in ("x", ""):
        page.locator("main [name=content]").fill(text)

    form = open_dialog(page)
    expect(form.locator("[name=content]")).to_have_value("one")
    press(form, "Add to thread")
    form.get_by_label("Continue your thread").fill("two")
    expect_in_sight(form.get_by_role("button", name="Post all"))
    page.keyboard.press("Escape")

    page.locator(".toast", has_text="Draft saved").get_by_role("link").click()
    expect(page.locator(".parts .content")).to_have_text(["two"])


@pytest.mark.long
@pytest.mark.parametrize("way", ["link", "back"])
def test_leaving_a_thread_saves_its_last_part(alice: Visitor, way: str) -> None:
    page = alice.page
    page.get_by_label("What is happening?").fill("one")
    press(page, "Add to thread")
    page.get_by_label("Continue your thread").fill("two")
    page.wait_for_load_state("networkidle")

    with page.expect_event("load"):
        if way == "link":
            page.locator(".side").get_by_role("link", name="Explore").click()
        else:
            page.go_back()

    page.goto("/drafts")
    expect(page.get_by_text("A thread of 2 parts")).to_be_visible()


@pytest.mark.long
@pytest.mark.parametrize("viewport", [PHONE, {"width": 1280, "height": 600}])
@pytest.mark.parametrize("place", ["dialog", "/home", "/compose"])
def test_post_is_always_in_sight(open_browser: OpenBrowser, place: str, viewport: dict) -> None:
    page = open_browser(viewport=viewport).register().page
    page.goto("/home" if place == "dialog" else place)
    form = open_dialog(page) if place == "dialog" else page.locator("main .composer")

    form.locator("[name=content]").fill("One\nTwo\nThree")
    choose(form, *[noise(64)] * 4)
    wait_until_ready(form, 4)
    form.get_by_title("Poll").click()

    post = form.get_by_role("button", name="Post", exact=True)
    expect_in_sight(post)
    form.locator("[name=content]").scroll_into_view_if_needed()
    expect_in_sight(post)
    check_page(page)


@pytest.mark.long
def test_an_edit_is_discarded_only_after_a_question(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    page, questions = alice.page, []

    def refuse(question: Dialog) -> None:
        questions.append(question.message)
        question.dismiss()

    text = choose_action(alice.post("Old"), "Edit").get_by_label("Text")
    text.fill("New")
    page.on("dialog", refuse)
    page.mouse.click(5, 5)
    page.keyboard.press("Escape")
    page.keyboard.press("Escape")
    with page.expect_event("dialog"):
        page.evaluate("history.back()")

    assert questions == ["Discard what you typed?"] * 4
    expect(text).to_have_value("New")
    page.remove_listener("dialog", refuse)
    page.on("dialog", lambda question: question.accept())
    page.get_by_role("button", name="Close").click()
    expect(text).to_be_hidden()


@pytest.mark.long
def test_leaving_warns_while_a_tweet_waits_for_its_upload(alice: Visitor) -> None:
    page, form = alice.page, alice.page.locator("main .composer")
    intercept(page, "**/compose/media/*", lambda route: None)
    form.locator("[name=content]").click()  # unfolds it
    with page.expect_request("**/compose/media/*"):
        choose(form, animated_gif())
    press(form, "Post")
    page.on("dialog", lambda question: question.dismiss())

    with page.expect_event("dialog") as warning:
        page.locator(".side").get_by_role("link", name="Explore").click(no_wait_after=True)
    page.unroute("**/compose/media/*")

    assert warning.value.type == "beforeunload"
    expect(page.locator(".toast")).to_contain_text("Posted")


@pytest.mark.long
@pytest.mark.parametrize("mark", [".", "-"])
def test_enter_after_a_mark_begins_a_line(open_browser: OpenBrowser, mark: str) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    page, typed = alice.page, f"Thanks @{bob.username[:-1]}{mark}"
    page.goto("/home")
    text = page.get_by_label("What is happening?")
    text.fill(typed[:-1])
    expect(page.get_by_role("option", name=bob.username)).to_be_visible()

    with page.expect_response("**/complete?*") as response:
        text.press(mark)
    response.value.finished()
    page.evaluate("new Promise(requestAnimationFrame)")
    text.press("Enter")

    expect(text).to_have_value(f"{typed}\n")


@pytest.mark.long
def test_the_shortcut_posts_no_untouched_reply(open_browser: OpenBrowser) -> None:
    alice, carol = open_browser().register(), open_browser().register()
    alice.post(f"Hi @{carol.username}").locator("a.when").click()
    page = alice.page
    text = page.get_by_label("Post your reply")
    expect(page.locator(".counter")).not_to_be_empty()

    text.press("Control+Enter")
    text.press("End")
    page.keyboard.type("yes")
    text.press("Control+Enter")

    expect(page.locator(".conversation .content")).to_have_text([f"@{carol.username} yes"])


@pytest.mark.long
@pytest.mark.parametrize(
    ("address", "label", "file_field", "button"),
    [
        ("/compose", "What is happening?", "file_1", "Post"),
        ("/settings/profile", "Bio", "avatar", "Save"),
    ],
)
def test_a_text_beside_a_picture_outlives_the_session(
    open_browser: OpenBrowser, address: str, label: str, file_field: str, button: str
) -> None:
    alice = open_browser(java_script_enabled=False).register()
    page = alice.page
    page.goto(address)
    page.get_by_label(label).fill("Half a thought")
    page.locator(f"[name={file_field}]").set_input_files(png(noise(1000)))
    page.context.clear_cookies()

    press(page.get_by_role("main"), button)
    page.locator("[name=email]").fill(f"{alice.username}@example.com")
    page.locator("[name=password]").fill(PASSWORD)
    page.keyboard.press("Enter")

    expect(page.get_by_label(label)).to_have_value("Half a thought")


@pytest.mark.long
def test_a_scheduled_time_names_its_zone(open_browser: OpenBrowser) -> None:
    page = open_browser(timezone_id="Europe/Berlin", locale="en-GB").register().page
    page.goto("/compose")
    page.get_by_label("What is happening?").fill("Good morning")
    press(page, "Schedule")
    page.get_by_label("Find a city").fill("tokyo")
    next_year = int(page.get_by_label("Date and time").input_value()[:4]) + 1
    page.get_by_label("Date and time").fill(f"{next_year}-01-15T09:00")
    press(page, "Schedule")

    expect(page.locator(".due time")).to_have_text(f"15 January {next_year} at 09:00 (Asia/Tokyo)")
    expect(page.locator(".due small")).to_contain_text("01:00 on your clock")

"""Threads, drafts and scheduled tweets in the composer."""

import re
from datetime import UTC, datetime

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, Route, expect

from tests.browser.test_uploading import AXE, UPLOADS, choose, press
from tests.support.visitors.browsing import OpenBrowser
from tests.support.visitors.composing import describe_picture
from tests.support.visitors.intercepting import intercept
from tests.support.visitors.uploading import noise

pytestmark = [pytest.mark.browser, pytest.mark.long]

PHONE = {"width": 360, "height": 740}


def check_page(page: Page) -> None:
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    assert Axe().run(page, options=AXE).response["violations"] == []


@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_thread_is_written_and_posted(open_browser: OpenBrowser, has_scripts: bool) -> None:
    page = open_browser(viewport=PHONE, java_script_enabled=has_scripts).register().page
    page.goto("/home")
    expect(page.get_by_role("button", name="Add to thread")).to_be_hidden()
    page.get_by_label("What is happening?").fill("First")
    press(page, "Add to thread")
    expect(page.get_by_label("Continue your thread")).to_be_focused()
    page.keyboard.type("Second")
    press(page, "Edit part 1")
    page.wait_for_url("**?part=0")
    page.get_by_label("What is happening?").fill("First, mended")
    if has_scripts:
        page.reload()
        check_page(page)
    press(page, "Post all")

    expect(page.locator("article.tweet .content")).to_have_text(["First, mended", "Second"])
    page.goto("/home")
    expect(page.get_by_label("What is happening?")).to_have_value("")


@pytest.mark.parametrize("place", ["main", "dialog"])
def test_keys_typed_while_a_part_is_added_are_kept(open_browser: OpenBrowser, place: str) -> None:
    page = open_browser(viewport=PHONE).register().page
    page.goto("/home")
    if place == "dialog":
        page.locator(".side .compose").click()
    form = page.locator(f"{place} .composer")
    form.get_by_placeholder("What is happening?").fill("First")

    for text in ("The second", "The third"):
        press(form, "Add to thread")
        page.keyboard.type(text)
        expect(form.get_by_label("Continue your thread")).to_have_value(text)
    tops = form.locator(".tools .tool").evaluate_all("tools => tools.map(tool => tool.offsetTop)")
    assert len(set(tops)) == 1  # one row
    press(form, "Post all")

    parts = page.locator(":is(#focus, .conversation) .content")
    expect(parts).to_have_text(["First", "The second", "The third"])
    page.go_back()
    expect(page.locator("main").get_by_label("What is happening?")).to_have_value("")


def test_a_draft_waits_for_its_picture_and_is_scheduled_in_local_time(
    open_browser: OpenBrowser,
) -> None:
    page = open_browser(timezone_id="Asia/Kolkata", locale="en-GB").register().explore().page
    held: list[Route] = []
    intercept(page, UPLOADS, lambda route: held.append(route))
    page.locator(".side .compose").click()
    form = page.locator("dialog .composer")
    form.get_by_label("What is happening?").fill("For later")
    choose(form, noise(64))
    press(form, "Save draft")
    expect(form.get_by_role("button", name="Saves when ready")).to_be_visible()
    form.get_by_label("What is happening?").focus()
    held[0].continue_()

    page.locator(".toast", has_text="Draft saved").get_by_role("link").click()
    expect(page.locator(".saved img")).to_be_visible()
    page.get_by_role("link", name="Schedule", exact=True).click()
    expect(page.get_by_label("Time zone")).to_have_value(re.compile("Kolkata|Calcutta"))
    check_page(page)
    year = datetime.now(UTC).year + 1
    page.get_by_label("Date and time").fill(f"{year}-07-01T09:00")
    press(page, "Schedule")

    expect(page.locator(".due time")).to_have_attribute("datetime", f"{year}-07-01T03:30:00.000Z")
    check_page(page)
    page.get_by_role("link", name="Edit").click()
    page.wait_for_load_state()
    page.get_by_label("What is happening?").fill("For now")
    page.keyboard.press("Control+Enter")  # saves, and must not post early
    press(page, "Post now")
    expect(page.locator("article.tweet", has_text="For now").locator(".gallery")).to_be_visible()


@pytest.mark.parametrize("is_stored", [False, True])
def test_a_draft_opens_at_the_part_that_was_left_unsaved(
    open_browser: OpenBrowser, is_stored: bool
) -> None:
    page = open_browser().register().page
    page.goto("/home")
    page.get_by_label("What is happening?").fill("First")
    press(page, "Add to thread")
    text = page.get_by_label("Continue your thread")
    if is_stored:
        text.fill("Stored")
        press(page, "Edit part 1")
        press(page, "Edit part 2")
        page.wait_for_url("**?part=1")
    text.fill("Second")
    page.get_by_title("Content warning").click()
    page.locator("[name=content_warning]").fill("Spoiler")
    choose(page.locator("main .composer"), noise(64))
    describe_picture(page, 1, "Noise")
    expect(page.locator("[name=media_id]")).not_to_have_value("")
    page.locator(".polling summary").click()
    page.get_by_label("Option 1", exact=True).fill("Yes")
    page.get_by_label("Option 2").fill("No")

    page.goto("/drafts")  # as by the address bar, so no link saves the part
    page.get_by_role("link", name="Edit").click()

    expect(text).to_have_value("Second")
    expect(page.locator("[name=content_warning]")).to_have_value("Spoiler")
    expect(page.get_by_placeholder("Describe it")).to_have_value("Noise")
    expect(page.get_by_label("Option 2")).to_have_value("No")
    expect(page.locator(".parts .content")).to_have_text(["First"])
    page.goto("/drafts")
    check_page(page)
    page.get_by_role("link", name="Open the unsaved text").click()
    press(page, "Remove poll")
    press(page, "Save draft")
    expect(page.get_by_text("A thread of 2 parts")).to_be_visible()
    expect(page.get_by_role("link", name="Open the unsaved text")).to_be_hidden()

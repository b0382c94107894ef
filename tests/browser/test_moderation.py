"""A report, a suspension, its answer and its undo, in three browsers."""

from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.support.accessibility import RULES, violations
from tests.support.browsing import Visitor

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow, pytest.mark.long]


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name).click()


def test_a_report_leads_to_a_suspension_that_is_answered_and_undone(
    open_browser: Callable[..., Visitor], shots: Path
) -> None:
    def look(page: Page, name: str) -> None:
        for theme, width in (("dark", 360), ("light", 360), ("dark", 1280), ("light", 1280)):
            page.emulate_media(color_scheme=theme)
            page.set_viewport_size({"width": width, "height": 900})
            page.screenshot(path=shots / f"moderation-{name}-{theme}-{width}.png")
            assert page.evaluate("document.documentElement.scrollWidth") <= width, name

    reporter = open_browser().register()
    page = reporter.page
    page.goto("/@dave")
    reporter.tweet("18 km").get_by_label("More", exact=True).click()
    page.get_by_role("link", name="Report tweet").click()
    page.get_by_label("Spam or fraud").check()
    look(page, "report")
    press(page, "Send report")
    expect(page.get_by_text("The moderators have your report")).to_be_visible()
    look(page, "sent")
    page.get_by_role("dialog").get_by_role("link", name="Block").click()
    page.get_by_role("dialog").get_by_role("button", name="Block").click()
    expect(page.get_by_text("You block @dave")).to_be_visible()

    admin = open_browser().log_in("alice").page
    admin.get_by_role("link", name="Reports").click()
    admin.get_by_label("Username").fill("alice")
    admin.get_by_label("Password").fill("password")
    look(admin, "login")
    press(admin, "Log in")
    expect(admin.get_by_role("link", name="@dave")).to_be_visible()
    look(admin, "queue")
    admin.get_by_role("link", name="@dave").click()
    admin.get_by_label("Suspend the account").check()
    admin.get_by_label("Explanation").fill("Too much running.")
    press(admin, "Apply and close 3 reports")

    dave = open_browser()
    page = dave.page
    page.goto("/login")
    page.get_by_label("E-mail").fill("dave@example.com")
    page.get_by_label("Password", exact=True).fill("password")
    press(page, "Log in")
    expect(page.get_by_text("Too much running.")).to_be_visible()
    look(page, "suspended")
    assert dave.problems == []
    assert violations(page, RULES["light"]) == []
    dave.problems.clear()  # the examination adds styles, which the page forbids
    page.get_by_label("You can answer once").fill("I will walk.")
    press(page, "Send answer")
    expect(page.get_by_text("waits for a moderator")).to_be_visible()

    admin.reload()
    expect(admin.get_by_text("I will walk.")).to_be_visible()
    look(admin, "case")
    press(admin, "Undo")
    dave.log_in("dave").page.goto("/notifications")
    page.get_by_role("link", name="Moderators made a decision").first.click()
    expect(page.get_by_text("Undone: Your account was suspended")).to_be_visible()

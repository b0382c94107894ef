"""The ways of a newcomer, a spammer's victim and a moderator."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.support.features.uploads import tiny_image
from tests.support.visitors.accessibility import RULES, violations
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow, pytest.mark.long]

Look = Callable[[Visitor, str], None]


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name).click()


@pytest.fixture
def look(shots: Path) -> Iterator[Look]:
    found: dict[str, list[str]] = {}

    def look(visitor: Visitor, name: str) -> None:
        """The page fits and is accessible, on a phone and a laptop and in both themes."""
        page = visitor.page
        assert visitor.problems == []
        for theme, width in (("dark", 390), ("light", 390), ("dark", 1280), ("light", 1280)):
            page.emulate_media(color_scheme=theme)
            page.set_viewport_size({"width": width, "height": 900})
            page.screenshot(path=shots / f"moderation-{name}-{theme}-{width}.png")
            problems = violations(page, RULES[theme])
            if page.evaluate("document.documentElement.scrollWidth") > width:
                problems.append("too wide")
            if problems:
                found[f"{name} {theme} {width}"] = problems
        visitor.problems.clear()  # the examination adds styles, which the page forbids

    yield look
    assert not found, json.dumps(found, indent=2)


def enter_admin(visitor: Visitor) -> None:
    visitor.page.get_by_label("Username or e-mail address").fill("alice@example.com")
    visitor.page.get_by_label("Password").fill("password")
    press(visitor.page, "Log in")


def test_a_newcomers_picture_is_reported_and_removed(open_browser: OpenBrowser, look: Look) -> None:
    spammer = open_browser()
    page = spammer.page
    page.goto("/signup")
    page.get_by_label("Username").fill("pill shop")
    page.get_by_label("E-mail").fill("pills@example.com")
    page.get_by_label("Password").fill("a long password")
    press(page, "Create account")
    expect(page.get_by_text("A username has no spaces. Try pill_shop.")).to_be_visible()
    spammer.problems.clear()  # the browser logs the refusal
    look(spammer, "signup")
    page.get_by_label("Username").fill("pill_shop")
    press(page, "Create account")
    page.get_by_label("Name", exact=True).fill("Pill Shop")
    look(spammer, "welcome")
    picture = {"name": "pills.jpg", "mimeType": "image/jpeg", "buffer": tiny_image()}
    page.locator("#avatar").set_input_files(picture)
    press(page, "Continue")
    expect(page.get_by_role("heading", name="People to follow")).to_be_visible()
    look(spammer, "people")
    page.get_by_role("link", name="Go to your feed").click()
    expect(page.locator("#others article").first).to_be_visible()
    look(spammer, "feed")
    post_form(page, "/compose", multipart={"content": "Cheap pills", "file_1": picture})

    victim = open_browser().log_in("bob")
    victim.page.goto("/@pill_shop")
    victim.tweet("Cheap pills").get_by_label("More", exact=True).click()
    expect(victim.page.get_by_role("link", name="Moderate")).to_be_hidden()
    victim.page.get_by_role("link", name="Report post").click()
    victim.page.get_by_label("Spam or fraud").check()
    press(victim.page, "Send report")
    expect(victim.page.get_by_text("The moderators have your report")).to_be_visible()

    moderator = open_browser().log_in("alice")
    admin = moderator.page
    admin.goto("/@pill_shop")
    look(moderator, "number")
    moderator.tweet("Cheap pills").get_by_label("More", exact=True).click()
    admin.get_by_role("link", name="Moderate").click()
    enter_admin(moderator)
    preview = admin.locator(".blurred img").last
    expect(preview).to_have_css("filter", "blur(20px)")
    look(moderator, "evidence")
    preview.click(position={"x": 5, "y": 5})
    expect(preview).to_have_css("filter", "none")
    admin.get_by_label("Remove the posts. This").check()
    press(admin, "Apply and close 1 report")
    expect(admin.get_by_text("It no longer exists")).to_be_visible()
    for path in ("", "accounts/user/", "accounts/invitation/add/", "tweets/tweet/"):
        admin.goto(f"/admin/{path}")
        look(moderator, f"admin-{path.replace('/', '-')}")

    page.goto("/settings/moderation")
    expect(page.get_by_text("Cheap pills")).to_be_visible()
    look(spammer, "removed")
    victim.page.goto("/settings/reports")
    expect(victim.page.get_by_text("A moderator handled it")).to_be_visible()
    look(victim, "handled")


def test_a_report_leads_to_a_suspension_whose_appeal_is_granted(
    open_browser: OpenBrowser, look: Look
) -> None:
    reporter = open_browser().register()
    page = reporter.page
    page.goto("/@dave")
    reporter.tweet("18 km").get_by_label("More", exact=True).click()
    page.get_by_role("link", name="Report post").click()
    page.get_by_label("Spam or fraud").check()
    look(reporter, "report")
    press(page, "Send report")
    expect(page.get_by_text("The moderators have your report")).to_be_visible()
    look(reporter, "sent")
    page.get_by_role("dialog").get_by_role("link", name="Block").click()
    page.get_by_role("dialog").get_by_role("button", name="Block").click()
    expect(page.get_by_text("You block @dave")).to_be_visible()

    moderator = open_browser().log_in("alice")
    admin = moderator.page
    admin.get_by_role("link", name="Admin").click()
    look(moderator, "login")
    enter_admin(moderator)
    admin.get_by_role("link", name="Reports", exact=True).last.click()
    expect(admin.get_by_role("link", name="@dave")).to_be_visible()
    look(moderator, "queue")
    admin.get_by_role("link", name="@dave").click()
    admin.get_by_label("Suspend the account.", exact=True).check()
    admin.get_by_label("Suspend or hide for").select_option(label="1 week")
    admin.get_by_label("Explanation").fill("Too much running.")
    press(admin, "Apply and close 3 reports")

    dave = open_browser()
    page = dave.page
    page.goto("/login")
    page.get_by_label("E-mail").fill("dave@example.com")
    page.get_by_label("Password", exact=True).fill("password")
    press(page, "Log in")
    expect(page.get_by_text("Too much running.")).to_be_visible()
    expect(page.get_by_text("This decision ends on")).to_be_visible()
    look(dave, "suspended")
    page.get_by_label("You can appeal once").fill("I will walk.")
    press(page, "Send appeal")
    reporter.page.goto("/@dave")
    reporter.problems.clear()  # the browser logs the status 404
    look(reporter, "profile")
    expect(page.get_by_text("waits for a moderator")).to_be_visible()

    admin.reload()
    expect(admin.get_by_text("I will walk.")).to_be_visible()
    look(moderator, "case")
    admin.get_by_label("A sentence for @dave").fill("Walking is fine.")
    press(admin, "Grant the appeal")
    dave.log_in("dave").page.goto("/notifications")
    page.get_by_role("link", name="Moderators granted your appeal").first.click()
    expect(page.get_by_text("Undone: Your account was suspended")).to_be_visible()
    expect(page.get_by_text("Walking is fine.")).to_be_visible()

"""Each page is accessible, fits its window and has no console errors.

With --full this is checked in both themes, in three widths and for all tweets of a page, and
var/screenshots gets the pictures.
"""

from pathlib import Path

import pytest
from axe_playwright_python.base import AXE_SCRIPT

from tests.support.visitors.accessibility import RULES, violations
from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

WIDTHS = (360, 768, 1280)
# Twenty tweets take axe five times as long as the rest of a page.
KEEP_FEW_TWEETS = """() => {
  [...document.querySelectorAll("article.tweet")].slice(4).forEach(tweet => tweet.remove());
}"""
OPEN_TO_ALL = [
    "/", "/signup", "/login", "/forgot", "/forgot?sent=1", "/forgot?link=x", "/explore",
    "/about", "/about/design", "/tags/bread", "/@alice", "/nothing",
    "/about/rules", "/release?link=x", "/unsubscribe?link=x", "/help", "/help/reading",
    "/reclaim?link=x",
]  # fmt: skip
SIGNED_IN = [
    "/explore?q=bob&tab=people",
    "/home", "/explore", "/explore?q=bread", "/notifications", "/bookmarks", "/compose", "{thread}",
    "/drafts", "/drafts/scheduled",
    "/messages", "/messages/new", "/messages/@bob",
    "/@bob/replies", "/@bob/media", "/likes", "/tags", "/t/{id}/folder", "/t/{id}/detach",
    "{thread}/likes", "{thread}/quotes", "{thread}/history", "{thread}/edit", "{thread}/delete",
    "/@bob", "/@bob/mute", "/@bob/note", "/@alice/followers", "/requests",
    "/lists", "/settings/filters", "/settings/notifications/filter", "/notifications/requests",
    "/groups", "/g/new", "/g/committee", "/g/committee/members", "/g/committee/add",
    "/g/sunday-ride/edit", "/g/committee/leave", "/settings/email",
    "/settings", "/settings/profile", "/settings/privacy", "/settings/password", "/settings/delete",
    "/settings/auto-deletion", "/settings/auto-deletion?after_days=30", "/settings/username",
    "/settings/data", "/blocks", "/@bob/block", "/@bob/unfollow",
    "/report", "/@bob/report", "/@bob/report?sent=1", "/settings/moderation",
    "/settings/apps/token",
    "/welcome", "/settings/apps", "/settings/security", "/settings/sessions", "/login/confirm",
]  # fmt: skip


@pytest.mark.parametrize("is_signed_in", [False, True], ids=["anonymous", "alice"])
def test_pages_are_accessible(
    open_browser: OpenBrowser,
    shots: Path,
    is_signed_in: bool,
    pytestconfig: pytest.Config,
) -> None:
    visitor = open_browser()
    page = visitor.page
    found: dict[str, list[str]] = {}
    is_full = pytestconfig.getoption("--full")
    paths = OPEN_TO_ALL
    if is_signed_in:
        visitor.become("alice")
        page.goto("/@alice")
        thread = page.locator("article.tweet a.when").first.get_attribute("href")
        id = str(thread).rpartition("/")[2]
        paths = [path.format(thread=thread, id=id) for path in SIGNED_IN]
    page.add_init_script(AXE_SCRIPT)  # Chromium then compiles it once for all pages
    for path in paths:
        page.goto(path)
        errors = list(visitor.problems)
        for theme in RULES if is_full else ["light"]:
            page.emulate_media(color_scheme=theme)
            for width in WIDTHS if is_full else (WIDTHS[0], WIDTHS[-1]):
                page.set_viewport_size({"width": width, "height": 900})
                if is_full:
                    page.screenshot(path=shots / f"{name(path)}-{theme}-{width}.png")
                assert page.evaluate("document.documentElement.scrollWidth") <= width, path
            if not is_full:
                page.evaluate(KEEP_FEW_TWEETS)
            if problems := violations(page, RULES[theme]):
                found[f"{path} ({theme})"] = problems
        visitor.problems[:] = errors  # the examination itself adds styles, which the page forbids
    visitor.problems[:] = [one for one in visitor.problems if "/nothing" not in one]

    assert found == {}


def test_menus_fit_on_a_phone(open_browser: OpenBrowser) -> None:
    menus = {"/home": "Repost or quote", "/explore": "More", "/@bob": "More about"}
    width = 360
    page = open_browser(viewport={"width": width, "height": 740}).become("alice").page

    for address, label in menus.items():
        page.goto(address)
        page.get_by_role("main").get_by_label(label).first.click()
        box = page.locator("details.menu[open] > div").bounding_box()
        assert box
        assert 0 <= box["x"] <= width - box["width"], label


def name(path: str) -> str:
    return path.strip("/").replace("/", "_").replace("?", "_") or "index"


def test_a_changed_count_is_in_the_name_of_its_button(open_browser: OpenBrowser) -> None:
    page = open_browser().page
    page.goto("/about/design")
    actions = page.locator('[data-actions="1"]').first
    show = """async num_likes => (await import("/static/web/counts.js")).showCounts(
      {id: "1", num_likes, num_replies: 0, num_reposts: 0, num_quotes: 0})"""

    for number, text in [(1234, "1.2K"), (2_500_000, "2.5M"), (0, "0"), (7, "7")]:
        page.evaluate(show, number)
        assert actions.locator(".like").get_attribute("aria-label") == f"Like, {text} so far"

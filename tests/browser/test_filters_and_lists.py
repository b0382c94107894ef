"""A newcomer mutes a word and makes a list, by what the pages offer."""

import pytest
from playwright.sync_api import expect

from tests.support.visitors.accessibility import RULES, violations
from tests.support.visitors.browsing import OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow, pytest.mark.long]


def expect_accessible(visitor: Visitor) -> None:
    errors = list(visitor.problems)
    assert violations(visitor.page, RULES["light"]) == []
    visitor.problems[:] = errors  # the examination itself adds styles, which the page forbids


def test_a_word_is_muted_from_a_tweets_menu(open_browser: OpenBrowser) -> None:
    visitor = open_browser().register()
    page = visitor.page
    page.goto("/tags/bread")
    card = page.locator("article.tweet").first

    card.get_by_label("More", exact=True).click()
    card.get_by_role("link", name="Mute words").click()
    page.get_by_label("Word, phrase").fill("BREAD")
    page.get_by_label("Fold them").check()
    page.get_by_role("button", name="Mute", exact=True).click()

    page.wait_for_url("**/tags/bread")
    expect(card.locator(".content").first).to_be_hidden()
    expect_accessible(visitor)
    card.get_by_text("Muted: BREAD").click()
    expect(card.locator(".content").first).to_be_visible()

    page.goto("/settings/filters")
    expect_accessible(visitor)
    page.get_by_label("Change BREAD").click()
    page.get_by_label("Hide them").check()
    expect_accessible(visitor)
    page.get_by_role("button", name="Save").click()
    page.get_by_label("Unmute BREAD").click()
    expect(page.get_by_text("You mute no words")).to_be_visible()


def test_a_list_is_filled_by_search_and_from_a_profile(
    open_browser: OpenBrowser,
) -> None:
    visitor = open_browser().register().explore()
    page = visitor.page

    page.get_by_role("link", name="Lists").click()
    page.get_by_label("Name of a new list").fill("Birds")
    page.keyboard.press("Enter")
    page.get_by_label("Search people to add").fill("heidi")
    page.keyboard.press("Enter")
    page.wait_for_url("**q=heidi")
    page.get_by_label("Add @heidi").click()
    expect(page.get_by_label("Remove @heidi")).to_be_focused()
    expect(page.get_by_text("1 person")).to_be_visible()
    expect_accessible(visitor)

    page.goto("/@bob")
    page.get_by_label("More about @bob").click()
    page.get_by_role("link", name="from lists").click()
    page.get_by_label("Birds").check()
    expect_accessible(visitor)
    page.get_by_role("button", name="Save").click()
    page.wait_for_url("**/@bob")

    page.goto("/lists")
    page.get_by_role("link", name="Birds 2 people").click()
    expect(page.locator("#feed > :is(article.tweet, .story)")).to_have_count(20)  # conversations
    expect_accessible(visitor)
    for name in ("Edit", "Delete list"):
        page.get_by_role("link", name=name, exact=True).click()
        page.wait_for_load_state()
        expect_accessible(visitor)
    page.get_by_role("button", name="Delete").click()
    expect(page.get_by_text("You have no lists yet")).to_be_visible()

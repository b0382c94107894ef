"""A phone's bar, its first screen, and passing a tweet on."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.test_chats import PHONE, box, said, send
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.slow]

SHEET = "navigator.share = async data => { window.shared = data.url; }"


def test_the_bar_shows_unread_messages(open_browser: OpenBrowser) -> None:
    reader, writer = open_browser(viewport=PHONE).register(), open_browser().register()
    reader.page.goto("/home")
    expect(reader.page.locator(".side .dot")).to_be_hidden()

    send(writer, reader, "Hello")

    dot = reader.page.get_by_role("link", name="Messages unread").locator(".dot")
    expect(dot).to_be_visible()
    assert dot.bounding_box()["width"] < 20


def test_messages_take_one_press_and_the_profile_two(open_browser: OpenBrowser) -> None:
    visitor = open_browser(viewport=PHONE, java_script_enabled=False).register().explore()
    bar = visitor.page.get_by_role("navigation", name="Main")

    bar.get_by_role("link", name="Messages").click()
    expect(visitor.page).to_have_url("/messages")
    bar.locator("summary").click()
    bar.get_by_role("link", name="Profile").click()
    expect(visitor.page).to_have_url(f"/@{visitor.username}")


def test_the_floating_button_gives_way_to_writing(open_browser: OpenBrowser) -> None:
    friend, page = open_browser().register(), open_browser(viewport=PHONE).register().page
    button = page.get_by_role("link", name="Post", exact=True)
    page.goto("/home")
    expect(button).to_be_in_viewport(ratio=1)

    page.get_by_label("What is happening?").fill("Snow")
    expect(button).to_be_hidden()

    page.goto(f"/messages/@{friend.username}")
    expect(button).to_be_hidden()


@pytest.mark.demo
def test_suggestions_leave_room_for_tweets(open_browser: OpenBrowser, shots: Path) -> None:
    visitor = open_browser(viewport=PHONE).register()
    page = visitor.page
    page.goto("/explore")

    expect(page.locator(".suggested .who").nth(2)).to_be_attached()
    assert page.locator("#feed").evaluate("it => it.offsetTop") < PHONE["height"] * 0.6
    examine(visitor, shots / "explore-suggestions")


def test_a_tweet_is_shared_and_sent(open_browser: OpenBrowser) -> None:
    friend, visitor = open_browser().register(), open_browser(viewport=PHONE).register()
    page = visitor.page
    tweet = visitor.post("Worth passing on")
    ending = re.compile(f"^http.*/{tweet.get_attribute('data-id')}$")
    tweet.get_by_label("More").click()
    expect(tweet.get_by_text("Share via")).to_be_hidden()

    page.add_init_script(SHEET)
    page.goto(f"/@{visitor.username}")
    tweet.get_by_label("More").click()
    tweet.get_by_text("Share via").click()
    assert ending.match(page.evaluate("shared"))

    tweet.get_by_label("More").click()
    tweet.get_by_text("Send in a message").click()
    page.get_by_label("Search people").fill(friend.username)
    page.locator(".chat-row", has_text=friend.username).click()
    expect(box(page)).to_have_value(ending)
    expect(page).not_to_have_url(re.compile("tweet="))
    expect(said(page)).to_have_count(0)
    page.get_by_role("button", name="Send", exact=True).click()
    expect(said(page)).to_have_count(2)  # the link, and the tweet that it leads to
    expect(said(page).last).to_have_text("Worth passing on")

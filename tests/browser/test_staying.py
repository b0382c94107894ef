"""Small actions keep people where they are."""

from urllib.parse import urljoin

import httpx
import pytest
from playwright.sync_api import Locator, Route, expect

from deploy.local.conditions import wait_until
from deploy.local.pages import read_version_header
from tests.support.visitors.browsing import PASSWORD, OpenBrowser
from tests.support.visitors.intercepting import intercept

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def choose(tweet: Locator, action: str) -> Locator:
    """From the tweet's menu. Returns the dialog."""
    tweet.get_by_label("More").click()
    tweet.get_by_role("link", name=action).click()
    return tweet.page.get_by_role("dialog")


def test_forms_about_a_tweet_leave_the_page_and_its_history(open_browser: OpenBrowser) -> None:
    alice = open_browser(viewport={"width": 1280, "height": 400}).register().explore()
    page, tweet = alice.page, alice.post("Teh bread")
    tweet.get_by_role("button", name="Bookmark").click()
    expect(tweet.get_by_text("Choose a folder")).to_be_attached()

    dialog = choose(tweet, "Choose a folder")
    dialog.get_by_label("Folder").fill("Food")
    place = tweet.bounding_box()
    dialog.get_by_role("button", name="Save").click()
    expect(page.get_by_text("Moved to Food")).to_be_visible()
    assert tweet.bounding_box() == place
    choose(tweet, "Edit").get_by_label("Text").fill("The bread")
    expect(dialog.locator(".counter")).to_have_text("271")
    dialog.get_by_role("button", name="Save").click()
    choose(alice.tweet("The bread"), "Delete").get_by_role("button", name="Delete").click()
    expect(page.get_by_text("Your post is deleted")).to_be_visible()

    expect(page.get_by_text("This post was deleted.")).to_be_visible()
    page.go_back()
    expect(page).to_have_url("/explore")


def test_the_dialog_opens_before_its_form_and_back_closes_it(open_browser: OpenBrowser) -> None:
    page = open_browser().register().explore().page
    held: list[Route] = []
    intercept(page, "**/compose", held.append)
    dialog = page.get_by_role("dialog")

    page.keyboard.press("n")
    wait_until(lambda: dialog.get_by_role("progressbar").is_visible() and held)
    held[0].continue_()
    expect(dialog.locator("textarea")).to_be_focused()
    page.go_back()

    expect(dialog).not_to_be_visible()
    expect(page).to_have_url("/explore")


def test_an_edit_outlives_a_log_out_elsewhere_and_a_wrong_password(
    open_browser: OpenBrowser,
) -> None:
    alice = open_browser().register()
    page, account = alice.page, {"email": f"{alice.username}@example.com", "password": PASSWORD}
    choose(alice.post("Old"), "Edit").get_by_label("Text").fill("New and better")
    token = page.request.post("/users/login", data=account).json()["token"]
    headers = {"Authorization": f"Bearer {token}"}
    assert page.request.delete("/users/me/sessions", headers=headers).ok
    # Each process learns of it by itself, so ask the one that saves. The browser keeps its cookies.
    url = urljoin(page.url, page.locator("dialog form.form").get_attribute("action"))
    cookies = {cookie["name"]: cookie["value"] for cookie in page.context.cookies()}
    headers = read_version_header(page.request.get("/help").text()) | {"HX-Request": "true"}
    wait_until(lambda: httpx.get(url, cookies=cookies, headers=headers).status_code == 401)

    page.get_by_role("button", name="Save").click()
    page.wait_for_url("**/login?**")
    page.get_by_label("E-mail").fill(account["email"])
    page.get_by_label("Password").fill("wrong")
    page.keyboard.press("Enter")
    page.get_by_role("alert").wait_for()
    page.keyboard.type(f"{PASSWORD}\n")

    page.wait_for_url("/@*/*/edit")
    expect(page.get_by_label("Text")).to_have_value("New and better")
    page.go_back()
    expect(page).to_have_url("/home")
    alice.problems[:] = [one for one in alice.problems if "status of 4" not in one]


def test_people_are_unfollowed_with_undo_and_blocked_in_place(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    alice.post("Sourdough rises")
    page, tweet = bob.page, bob.tweet("Sourdough")
    page.goto(f"/@{alice.username}")
    for name in (f"Follow @{alice.username}", f"Following: Unfollow @{alice.username}", "Undo"):
        page.get_by_role("button", name=name, exact=True).click()
    expect(page.get_by_role("button", name=f"Unfollow @{alice.username}")).to_be_visible()

    tweet.locator(".content").dblclick(position={"x": 20, "y": 10}, delay=50)
    assert page.evaluate("getSelection().toString()") == "Sourdough"
    tweet.locator(".content").click()
    page.wait_for_url(f"**/@{alice.username}/*")
    choose(tweet, "Block").get_by_role("button", name="Block").click()

    expect(tweet.get_by_text("This post is unavailable.")).to_be_visible()


def test_the_whole_row_of_a_notification_is_a_link(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register().explore(), open_browser().register().explore()
    bob.page.goto(f"/@{alice.username}")
    bob.page.get_by_role("button", name=f"Follow @{alice.username}").click()
    alice.page.locator("#unread").click()
    row = alice.page.locator(".notice")

    row.get_by_role("button", name="Follow back").click()
    expect(row.get_by_role("button", name="Unfollow")).to_be_visible()
    row.click(position={"x": 400, "y": 5})

    expect(alice.page).to_have_url(f"/@{bob.username}")

"""A newcomer's first steps, with and without scripts."""

import pytest
from playwright.sync_api import Route, expect

from tests.support.visitors.browsing import PASSWORD, OpenBrowser
from tests.support.visitors.composing import choose_audience
from tests.support.visitors.intercepting import intercept

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def test_from_sign_up_to_a_reply_that_notifies(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().sign_up(), open_browser().sign_up()
    text = f"Hello from {alice.username}"
    alice.post(text)
    bob.page.goto(f"/@{alice.username}")
    bob.page.get_by_role("button", name=f"Follow @{alice.username}").click()
    expect(bob.page.get_by_role("button", name=f"Unfollow @{alice.username}")).to_be_visible()

    bob.tweet(text).get_by_role("link", name="Reply").click()
    dialog = bob.page.get_by_role("dialog")
    dialog.get_by_label("Post your reply").fill("Welcome!")
    dialog.get_by_role("button", name="Reply").click()
    expect(bob.page.get_by_role("status").get_by_role("link", name="View")).to_be_visible()

    expect(alice.page.locator("#unread")).to_contain_text("2")  # nobody reloads her page
    alice.page.get_by_role("link", name="Notifications").click()
    expect(alice.page.get_by_text("replied to you")).to_be_visible()
    expect(alice.page.get_by_text("followed you")).to_be_visible()


def test_everything_important_works_without_scripts(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    alice.post("Read me without scripts")
    bob = open_browser(java_script_enabled=False).sign_up()

    bob.page.goto(f"/@{alice.username}")
    bob.page.get_by_role("button", name=f"Follow @{alice.username}").click()
    expect(bob.page.get_by_role("button", name=f"Unfollow @{alice.username}")).to_be_visible()
    bob.tweet("Read me").get_by_role("button", name="Like").click()
    expect(bob.tweet("Read me").get_by_role("button", name="Like, 1 so far")).to_be_visible()
    bob.page.goto("/compose")
    bob.page.get_by_label("What is happening?").fill("Plain and simple")
    bob.page.get_by_role("main").get_by_role("button", name="Post").click()
    expect(bob.tweet("Plain and simple")).to_be_visible()


def test_people_and_hashtags_are_completed_while_typing(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    tag = f"tag{alice.username}"
    alice.post(f"#{tag}")
    bob.page.goto("/compose")
    text = bob.page.get_by_label("What is happening?")

    text.press_sequentially(f"Hello @{alice.username[:-1]}")
    expect(bob.page.get_by_role("option", name=f"@{alice.username}")).to_be_visible()
    text.press("Enter")
    text.press_sequentially(f"#{tag[:-1]}")
    bob.page.get_by_role("option", name=f"#{tag}").click()

    expect(text).to_have_value(f"Hello @{alice.username} #{tag} ")
    expect(text).to_be_focused()
    expect(bob.page.get_by_role("listbox", name="Suggestions")).to_have_count(0)


@pytest.mark.demo
def test_back_returns_to_the_same_tweet(open_browser: OpenBrowser) -> None:
    visitor = open_browser()
    visitor.page.goto("/explore")
    tweets = visitor.page.locator("article.tweet")
    tweets.last.scroll_into_view_if_needed()
    expect(tweets.nth(25)).to_be_attached()  # the next page came by itself
    tweets.nth(25).scroll_into_view_if_needed()
    top = visitor.page.evaluate("scrollY")

    tweets.nth(25).locator("a.when").first.click()
    expect(visitor.page.get_by_role("heading", name="Thread")).to_be_visible()
    visitor.page.go_back()

    expect(tweets.nth(25)).to_be_in_viewport()
    assert abs(visitor.page.evaluate("scrollY") - top) < 100


def test_a_like_without_a_connection_goes_back_and_says_why(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    like = alice.post("Like me").get_by_role("button", name="Like")
    alice.page.context.set_offline(True)

    like.click()

    expect(alice.page.get_by_text("You seem to be offline")).to_be_visible()
    expect(like).to_have_attribute("aria-pressed", "false")
    alice.page.context.set_offline(False)
    alice.problems.clear()  # the browser reports the failed request
    like.click()
    expect(alice.tweet("Like me").get_by_role("button", name="Like, 1 so far")).to_be_visible()


def test_what_was_typed_outlives_the_session(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    alice.page.goto("/home")
    alice.page.get_by_label("What is happening?").fill("Half a thought")
    alice.page.context.clear_cookies(name="session")

    alice.page.get_by_role("button", name="Post", exact=True).click()
    expect(alice.page.get_by_text("Your session has ended")).to_be_visible()
    alice.problems.clear()  # the browser reports the refused request
    alice.page.get_by_role("link", name="Log in again").click()
    expect(alice.page).to_have_url("/login?next=%2Fhome")
    alice.log_in(alice.username, PASSWORD)

    expect(alice.page.get_by_label("What is happening?")).to_have_value("Half a thought")


def test_a_log_out_leaves_nothing_in_the_browser(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    alice.post("For my followers")
    page = alice.page
    page.get_by_label("What is happening?").fill("A secret thought")

    page.get_by_role("button", name="Log out").click()
    expect(page).to_have_url("/")
    page.wait_for_load_state()  # by then the page's scripts have cleared what earlier pages kept
    kept = page.evaluate("JSON.stringify([localStorage, sessionStorage])")
    page.go_back()

    expect(page.get_by_role("heading", name="Log in")).to_be_visible()
    assert "secret" not in kept
    assert "followers" not in kept


def test_two_quick_presses_both_count(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    tweet = alice.post("Like and keep me")
    held: list[Route] = []
    intercept(alice.page, "**/t/*/*", held.append)

    tweet.get_by_role("button", name="Like").click()
    tweet.get_by_role("button", name="Bookmark").click()
    expect(tweet.get_by_role("button", name="Bookmark")).to_have_attribute("aria-pressed", "true")
    for route in held:
        with alice.page.expect_response("**/t/*/*"):
            route.continue_()

    assert len(held) == 2
    expect(tweet.locator(".actions")).to_have_count(1)
    expect(tweet.get_by_role("button", name="Like, 1 so far")).to_be_visible()
    expect(tweet.get_by_role("button", name="Bookmark")).to_have_attribute("aria-pressed", "true")


def test_a_second_press_before_the_answer_takes_the_first_back(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    tweet = alice.post("Like me, or not")
    held: list[Route] = []
    intercept(alice.page, "**/t/*/like", held.append)
    like = tweet.get_by_role("button", name="Like")

    like.click()
    expect(like).to_have_attribute("aria-pressed", "true")
    like.click()
    expect(like).to_have_attribute("aria-pressed", "false")
    with alice.page.expect_response("**/t/*/unlike"):
        held[0].continue_()

    expect(like).to_have_attribute("aria-pressed", "false")
    alice.page.reload()
    expect(tweet.get_by_role("button", name="Like, 0 so far")).to_be_visible()


def test_quick_presses_on_two_buttons_end_as_pressed(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    tweet = alice.post("Press me")
    held: list[Route] = []
    intercept(
        alice.page, "**/t/*/*", lambda it: held.append(it) if len(held) < 2 else it.continue_()
    )
    like, bookmark = (tweet.get_by_role("button", name=name) for name in ("Like", "Bookmark"))

    bookmark.click()
    like.click()
    with alice.page.expect_response("**/t/*/bookmark"):
        held[0].continue_()
    expect(bookmark).to_have_attribute("aria-pressed", "true")
    expect(like).to_have_attribute("aria-pressed", "true")
    like.click()
    with alice.page.expect_response("**/t/*/unlike"):
        held[1].continue_()

    expect(like).to_have_attribute("aria-pressed", "false")
    for _ in range(4):  # as soon as each answer is there
        with alice.page.expect_response("**/t/*/*"):
            like.click()
    alice.page.reload()
    expect(tweet.get_by_role("button", name="Like, 0 so far")).to_be_visible()
    expect(bookmark).to_have_attribute("aria-pressed", "true")


def test_the_keyboard_is_enough(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    alice.post("First"), alice.post("Second")
    page = alice.page

    page.locator("body").press("Escape")
    page.evaluate("document.activeElement.blur()")
    page.keyboard.press("j")
    page.keyboard.press("l")
    expect(alice.tweet("Second").get_by_role("button", name="Like, 1 so far")).to_be_visible()
    alice.tweet("First").get_by_role("button", name="Like").press("Enter")
    expect(alice.tweet("First").get_by_role("button", name="Like, 1 so far")).to_be_focused()
    page.keyboard.press("?")
    expect(page.get_by_role("dialog")).to_contain_text("Keyboard shortcuts")
    page.keyboard.press("Escape")
    page.keyboard.press("g")
    page.keyboard.press("e")
    expect(page).to_have_url("/explore")


@pytest.mark.demo
def test_a_tweet_is_posted_from_any_page(open_browser: OpenBrowser) -> None:
    """It appears only in lists that it belongs to."""
    page = open_browser().become("alice").page
    for address in ("/settings", "/bookmarks", "/@bob"):
        page.goto(address)
        page.keyboard.press("n")
        dialog = page.get_by_role("dialog")
        dialog.get_by_label("What is happening?").fill(f"Written at {address}")
        dialog.get_by_role("button", name="Post").click()
        expect(page.get_by_role("status").get_by_role("link", name="View")).to_be_visible()
        expect(page.locator("article.tweet", has_text="Written at")).to_have_count(0)
    page.get_by_role("status").get_by_role("link", name="View").click()
    expect(page.locator("article.tweet", has_text="Written at /@bob")).to_be_visible()


@pytest.mark.demo
def test_the_composers_own_page_leads_to_the_tweet(open_browser: OpenBrowser) -> None:
    page = open_browser().become("alice").page
    page.goto("/compose")

    page.get_by_label("What is happening?").fill("Written on a page of its own")
    page.get_by_role("button", name="Post", exact=True).click()

    expect(page.locator(".tweet.main-tweet", has_text="Written on a page")).to_be_visible()


def test_a_draft_keeps_its_audience(open_browser: OpenBrowser) -> None:
    page = open_browser().register().explore().page
    text, audience = (
        page.get_by_role("dialog").get_by_label(label) for label in ("What", "Who can see it")
    )
    page.keyboard.press("n")
    text.fill("For few")
    choose_audience(page.get_by_role("dialog"), "Followers")
    page.evaluate("() => { window.isBack = new Promise((done) => (onpopstate = () => done())) }")
    page.keyboard.press("Escape")
    page.evaluate("window.isBack")  # the step back would cancel the reload
    page.reload()

    page.keyboard.press("n")

    expect(text).to_have_value("For few")
    expect(audience).to_have_value("followers")


@pytest.mark.demo
def test_a_thread_opens_at_its_tweet_and_leads_back(open_browser: OpenBrowser) -> None:
    page = open_browser(viewport={"width": 390, "height": 700}).become("alice").page
    page.goto("/notifications?kinds=reply")
    answer = page.locator(".notified-tweet .content").first
    text = answer.inner_text()
    answer.click()

    expect(page.locator(".tweet.main-tweet", has_text=text)).to_be_in_viewport()
    page.get_by_role("link", name="Back", exact=True).click()
    expect(page).to_have_url("/notifications?kinds=reply")


def test_a_reply_needs_more_than_the_names_that_it_begins_with(open_browser: OpenBrowser) -> None:
    friend, alice = open_browser().register(), open_browser().register()
    alice.post(f"Hello @{friend.username}").get_by_role("link", name="Reply").click()
    text = alice.page.get_by_role("dialog").get_by_label("Post your reply")
    button = alice.page.get_by_role("dialog").get_by_role("button", name="Reply")

    expect(text).to_have_value(f"@{friend.username} ")
    expect(button).to_be_disabled()
    text.press_sequentially("and bye")
    expect(button).to_be_enabled()


def test_a_warning_is_for_one_tweet(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    alice.page.goto("/home")
    warning = alice.page.get_by_label("Content warning")
    alice.page.get_by_label("What is happening?").click()
    alice.page.get_by_title("Content warning").click()
    warning.fill("The end of a film")

    tweet = alice.post("The ship sinks")

    expect(tweet.get_by_text("The end of a film")).to_be_visible()
    expect(warning).not_to_be_visible()


def test_a_tweet_of_many_lines_leaves_room_for_others(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    text = "\n".join(["Top", *"x" * 80, "Bottom"])

    tweet = alice.post(text)

    box = tweet.bounding_box()
    assert box
    assert box["height"] < 700
    tweet.locator("a.when").click()
    own = alice.page.locator(".tweet.main-tweet").bounding_box()
    assert own
    assert own["height"] > 1500


def test_a_draft_that_was_posted_is_gone_from_the_page_too(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    page = alice.page
    page.goto("/home")
    text = page.get_by_role("main").get_by_label("What is happening?")
    text.fill("Only once")

    page.get_by_role("navigation").get_by_role("link", name="Post").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_role("textbox").first).to_have_value("Only once")
    dialog.get_by_role("button", name="Post").click()

    expect(dialog).not_to_be_visible()
    expect(text).to_have_value("")


def test_numbers_follow_a_press(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    alice.post("Count me").locator("a.when").click()
    alice.page.get_by_role("button", name="Like").click()
    expect(alice.page.get_by_role("link", name="1 like", exact=True)).to_be_visible()

    bob.page.goto(f"/@{alice.username}")
    bob.page.get_by_role("button", name=f"Follow @{alice.username}").click()
    expect(bob.page.get_by_role("link", name="1 follower", exact=True)).to_be_visible()


def test_enter_leaves_a_finished_name_as_it_is(open_browser: OpenBrowser) -> None:
    alice = open_browser().register()
    alice.page.goto("/compose")
    text = alice.page.get_by_label("What is happening?")

    text.press_sequentially(f"@{alice.username}")
    expect(alice.page.get_by_role("option", name=f"@{alice.username}")).to_be_visible()
    text.press("Enter")

    expect(text).to_have_value(f"@{alice.username}\n")


@pytest.mark.parametrize("has_scripts", [True, False], ids=["scripts", "no_scripts"])
def test_enter_in_a_warning_sends_no_unfinished_text(
    open_browser: OpenBrowser, has_scripts: bool
) -> None:
    page = open_browser(java_script_enabled=has_scripts).register().page
    page.goto("/compose")
    text, warning = page.locator("main textarea"), page.get_by_label("Content warning")

    text.fill("Half a")
    page.get_by_title("Content warning").click()
    warning.fill("Long")
    warning.press("Enter")
    text.fill("A whole thought")
    page.get_by_role("main").get_by_role("button", name="Post").click()

    expect(page.locator("article.tweet")).to_contain_text("A whole thought")

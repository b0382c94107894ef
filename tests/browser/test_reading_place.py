"""Nothing moves while somebody reads, with or without the browser's scroll anchoring."""

import pytest
from playwright.sync_api import Locator, Page, expect

from deploy.local.conditions import wait_until
from tests.browser.test_chats import PHONE, said, send, url_of
from tests.browser.test_live import follow, load_home, top_of
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.long]

WITHOUT_ANCHORING = """{
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("* { overflow-anchor: none }");
  document.adoptedStyleSheets = [sheet];
}"""
NEXT_FRAME = "new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)))"
SCROLL_AND_LOAD_ANCHORING = """async element => {
  element.scrollIntoView();
  const entry = performance.getEntriesByType("resource").find(it => it.name.includes("anchoring"));
  return Boolean(entry && await import(entry.name)) && element.isConnected;
}"""
TALL_TEXT = "\nline" * 8


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    return open_browser().register()


@pytest.fixture(params=["anchoring", "no anchoring"])
def bob(open_browser: OpenBrowser, request: pytest.FixtureRequest) -> Visitor:
    bob = open_browser(viewport=PHONE).register()
    if request.param == "no anchoring":
        bob.page.add_init_script(WITHOUT_ANCHORING)
    return bob


def read(element: Locator) -> float:
    """Scrolls the element to the top, and returns its place."""
    wait_until(lambda: element.evaluate(SCROLL_AND_LOAD_ANCHORING))
    element.page.evaluate(NEXT_FRAME)
    return top_of(element)


def assert_stays(element: Locator, top: float) -> None:
    element.page.evaluate(NEXT_FRAME)
    assert top_of(element) == pytest.approx(top, abs=1)


def post(page: Page, path: str, **form: str) -> None:
    assert post_form(page, path, form=form, max_redirects=0).status == 302


def fill_home(alice: Visitor, bob: Visitor) -> None:
    follow(alice, bob)
    for number in range(6):
        alice.post(f"Stroke {number}.{TALL_TEXT}")
    load_home(bob, "Stroke 5.")


def test_the_button_for_new_posts_takes_no_room(alice: Visitor, bob: Visitor) -> None:
    follow(alice, bob)
    top = top_of(bob.tweet("An old one"))

    alice.post("Just arrived")

    expect(bob.page.get_by_role("button", name="1 new post")).to_be_in_viewport(ratio=1)
    assert_stays(bob.tweet("An old one"), top)


def test_changes_above_the_reader_of_a_feed_move_nothing(alice: Visitor, bob: Visitor) -> None:
    fill_home(alice, bob)
    page, tweet = bob.page, bob.tweet("Stroke 3.")
    top = read(tweet)

    alice.post("Just arrived")
    expect(page.get_by_role("button", name="1 new post")).to_be_in_viewport(ratio=1)
    assert_stays(tweet, top)

    alice.tweet("Stroke 5.").get_by_label("More").click()
    alice.tweet("Stroke 5.").get_by_role("link", name="Edit").click()
    alice.page.get_by_role("dialog").get_by_role("textbox").first.fill("Cut down")
    alice.page.get_by_role("button", name="Save").click()
    expect(page.locator("#feed").get_by_text("Cut down")).to_be_attached()
    assert_stays(tweet, top)

    page.keyboard.press("n")
    page.locator("dialog textarea").fill("Written in passing")
    page.keyboard.press("Control+Enter")
    expect(page.locator("#feed").get_by_text("Written in passing")).to_be_attached()
    assert_stays(tweet, top)


def test_closing_a_dialog_does_not_undo_a_correction(alice: Visitor, bob: Visitor) -> None:
    fill_home(alice, bob)
    page, tweet = bob.page, bob.tweet("Stroke 3.")
    top = read(tweet)
    page.keyboard.press("n")
    page.locator("dialog textarea").fill("Written meanwhile")

    path = alice.tweet("Stroke 5.").locator("a.when").get_attribute("href")
    post(alice.page, f"{path}/edit", content="Cut short")
    expect(page.locator("#feed").get_by_text("Cut short")).to_be_attached()
    page.keyboard.press("Control+Enter")

    expect(page.locator("#feed").get_by_text("Written meanwhile")).to_be_attached()
    assert_stays(tweet, top)


def test_the_first_like_of_a_thread_does_not_move_its_replies(alice: Visitor, bob: Visitor) -> None:
    tweet_id = alice.post("Whose oar is this?").get_attribute("data-id")
    bob.page.goto(f"/t/{tweet_id}")
    for number in range(6):
        bob.page.locator("#reply textarea[name=content]").fill(f"Guess {number}.{TALL_TEXT}")
        bob.page.keyboard.press("Control+Enter")
        expect(bob.tweet(f"Guess {number}.")).to_be_visible()
    top = read(bob.tweet("Guess 1."))

    post(alice.page, f"/t/{tweet_id}/like", next="/home")

    expect(bob.page.get_by_role("link", name="1 like")).to_be_visible()
    assert_stays(bob.tweet("Guess 1."), top)


def test_changes_below_the_reader_of_a_chat_move_nothing(alice: Visitor, bob: Visitor) -> None:
    page = bob.page
    send(alice, bob, *(f"Number {number}.{TALL_TEXT}" for number in range(8)))
    page.goto(url_of(alice))
    message = said(page).nth(1)
    top = read(message)

    send(alice, bob, "A new one")
    expect(said(page).last).to_have_text("A new one")
    assert_stays(message, top)

    newest_id = page.locator("#message-list .bubble").last.get_attribute("data-id")
    post(alice.page, f"/t/{newest_id}/like", next="/home")
    expect(page.get_by_role("link", name="Likes 1")).to_be_attached()
    assert_stays(message, top)

    post(alice.page, f"/@{alice.username}/{newest_id}/delete")
    expect(said(page)).to_have_count(8)
    assert_stays(message, top)


def test_earlier_messages_load_above_the_reader(alice: Visitor, bob: Visitor) -> None:
    send(alice, bob, *(f"Number {number}." for number in range(40)))
    # Late live events about these messages would load the earlier ones, too.
    bob.page.route_web_socket("**/live", lambda socket: None)
    bob.page.goto(url_of(alice))
    link = bob.page.get_by_role("link", name="Earlier messages")
    read(link)
    message = bob.page.locator("#message-list").get_by_text(said(bob.page).first.inner_text())
    top = top_of(message)

    link.click()

    expect(said(bob.page)).to_have_count(40)
    assert_stays(message, top)


def test_a_chat_that_rises_does_not_move_the_list(open_browser: OpenBrowser, bob: Visitor) -> None:
    senders = [open_browser().register() for _ in range(7)]
    for sender in senders:
        send(sender, bob, "Hello")
    bob.page.set_viewport_size({"width": 390, "height": 400})
    bob.page.goto("/messages")
    row = bob.page.locator(".chat-row", has_text=senders[4].username)
    top = read(row)

    send(senders[0], bob, "Again")

    expect(bob.page.locator(".chat-row").first).to_contain_text("Again")
    assert_stays(row, top)

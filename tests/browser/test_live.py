"""Pages that change while somebody looks at them."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Locator, WebSocket, expect

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.probes import responds
from deploy.local.processes import Process, Processes
from tests.support.servers.system import System
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.slow]

HAS_NEWS = """async () => {
  const entry = performance.getEntriesByType("resource").find(it => it.name.includes("feed_news"));
  return (await import(entry.name)).hasNewTweets();
}"""


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    return open_browser().register()


@pytest.fixture
def bob(open_browser: OpenBrowser, alice: Visitor) -> Visitor:
    return follow(alice, open_browser().register())


def follow(alice: Visitor, bob: Visitor) -> Visitor:
    """Bob looks at his home page, which has a tweet of alice's."""
    alice.post("An old one")
    bob.page.goto(f"/@{alice.username}")
    bob.page.get_by_role("button", name=f"Follow @{alice.username}").click()
    expect(bob.page.get_by_role("button", name=f"Unfollow @{alice.username}")).to_be_visible()
    load_home(bob, "An old one")
    return bob


def load_home(visitor: Visitor, text: str) -> None:
    """The page as it is when this tweet has reached it."""

    def has_arrived() -> bool:
        visitor.page.goto("/home")
        return visitor.tweet(text).is_visible()

    wait_until(has_arrived, 30.0)


def top_of(element: Locator) -> float:
    """Waits for a box, because an element has none while a live update replaces it."""
    while not (box := element.bounding_box()):
        expect(element).to_be_visible()
    return box["y"]


def test_new_tweets_wait_behind_a_button(alice: Visitor, bob: Visitor) -> None:
    alice.post("A live one")

    fresh = bob.page.get_by_role("button", name="1 new post")
    expect(fresh).to_be_visible()
    expect(bob.tweet("A live one")).not_to_be_visible()
    fresh.click()
    expect(bob.tweet("A live one")).to_be_visible()
    expect(fresh).not_to_be_visible()


@pytest.mark.long
def test_a_follow_offers_new_tweets_only_if_it_brings_some(
    alice: Visitor, open_browser: OpenBrowser
) -> None:
    alice.post("An old one")
    silent, page = open_browser().register(), open_browser().register().page
    with page.expect_websocket() as opened:
        page.goto("/home")
    opened.value.wait_for_event("framereceived")
    tab = page.context.new_page()

    for person, has_tweets in ((silent, False), (alice, True)):
        tab.goto(f"/@{person.username}")
        with page.expect_request_finished(lambda request: request.url.endswith("/home")):
            tab.get_by_role("button", name=f"Follow @{person.username}").click()
        expect(page.get_by_role("button", name="new post")).to_be_visible(visible=has_tweets)


@pytest.mark.long
@pytest.mark.parametrize("path", ["/home", "/tags/{tag}"])
def test_muting_a_word_offers_no_new_tweets(alice: Visitor, bob: Visitor, path: str) -> None:
    """The list has a second page, whose first tweet moves up."""
    page, tab = bob.page, bob.page.context.new_page()
    path = path.format(tag=alice.username)
    for text in [*(f"Loaf {number}" for number in range(21)), "A zebra"]:
        post_form(alice.page, "/compose", form={"content": f"{text} #{alice.username}"})
    wait_until(lambda: "A zebra" in page.request.get(path).text(), 30.0)
    with page.expect_websocket() as opened:
        page.goto(path)
    opened.value.wait_for_event("framereceived")
    tab.goto("/settings/filters")
    tab.get_by_label("Word, phrase").fill("zebra")

    with page.expect_request_finished(lambda request: request.url.endswith(path)):
        tab.get_by_role("button", name="Mute", exact=True).click()

    assert not page.evaluate(HAS_NEWS)  # the page's own check may not have ended yet
    expect(page.get_by_role("button", name="new post")).to_be_hidden()


@pytest.mark.long
def test_unmuting_a_word_offers_its_tweets(alice: Visitor, bob: Visitor) -> None:
    tab = bob.page.context.new_page()
    tab.goto("/settings/filters")
    tab.get_by_label("Word, phrase").fill("old")
    tab.get_by_role("button", name="Mute", exact=True).click()
    unmute = tab.get_by_label("Unmute old")
    expect(unmute).to_be_visible()
    bob.page.reload()
    expect(bob.tweet("An old one")).to_be_hidden()

    unmute.click()

    bob.page.get_by_role("button", name="New posts").click()
    expect(bob.tweet("An old one")).to_be_visible()


def test_counts_edits_and_deletions_show_without_moving_the_page(
    alice: Visitor, bob: Visitor
) -> None:
    alice.post("The lower one")
    upper = alice.post("Teh upper one")
    load_home(bob, "Teh upper one")
    lower = bob.tweet("The lower one")
    top = top_of(lower)

    upper.get_by_role("button", name="Like").click()
    shown = bob.tweet("Teh upper one")
    expect(shown.get_by_role("button", name="Like, 1 so far")).to_contain_text("1")

    upper.get_by_label("More").click()
    upper.get_by_role("link", name="Edit").click()
    alice.page.get_by_role("dialog").get_by_role("textbox").first.fill("The upper one")
    alice.page.get_by_role("button", name="Save").click()
    edited = bob.tweet("The upper one")
    expect(edited).to_contain_text("edited")

    alice.tweet("The upper one").get_by_label("More").click()
    alice.tweet("The upper one").get_by_role("link", name="Delete").click()
    alice.page.get_by_role("dialog").get_by_role("button", name="Delete").click()
    expect(edited.get_by_text("This post was deleted.")).to_be_visible()
    expect(edited.get_by_text("The upper one")).not_to_be_visible()
    assert top_of(lower) == top


def test_an_edited_tweet_looks_the_same_on_its_page(alice: Visitor, bob: Visitor) -> None:
    """There its date is below the text, not above it."""
    tweet = alice.post("Teh first")
    bob.page.goto(str(tweet.locator("a.when").get_attribute("href")))
    focus = bob.page.locator("#focus")

    tweet.get_by_label("More").click()
    tweet.get_by_role("link", name="Edit").click()
    alice.page.get_by_role("dialog").get_by_role("textbox").first.fill("The first")
    alice.page.get_by_role("button", name="Save").click()

    expect(focus).to_contain_text("The first")
    expect(focus.get_by_role("link", name="edited")).to_be_visible()
    expect(focus.locator("time")).to_have_count(1)


def test_the_badge_and_the_list_of_notifications_follow(alice: Visitor, bob: Visitor) -> None:
    alice.post("Like me")
    other = alice.page.context.new_page()
    other.goto("/notifications")  # it has read that bob follows her
    load_home(bob, "Like me")
    like = bob.tweet("Like me").get_by_role("button", name="Like")

    like.click()
    badge = alice.page.locator("#unread")
    expect(badge).to_contain_text("1")
    expect(alice.page).to_have_title("(1) Home · Microblog")
    fresh = other.get_by_role("button", name="New notifications")
    expect(fresh).to_be_visible()

    like.click()
    expect(badge).not_to_be_visible()
    expect(fresh).not_to_be_visible()
    like.click()
    expect(badge).to_contain_text("1")
    fresh.click()
    expect(other.get_by_text("liked your post")).to_be_visible()
    expect(badge).not_to_be_visible()


def test_a_page_hears_what_happened_since_the_one_before(alice: Visitor, bob: Visitor) -> None:
    """The number of unread notifications is not read again for it."""
    alice.post("Like me")
    load_home(bob, "Like me")

    def was_live() -> bool:
        with alice.page.expect_request("**/explore") as sent:
            alice.page.goto("/explore")
        return "live=" in sent.value.all_headers().get("cookie", "")

    wait_until(was_live, 30.0)

    alice.page.goto("about:blank")
    bob.tweet("Like me").get_by_role("button", name="Like").click()
    expect(bob.tweet("Like me").get_by_role("button", name="Like, 1 so far")).to_be_visible()
    alice.page.goto("/home")

    expect(alice.page.locator("#unread")).to_contain_text("2")  # the follow and the like


def test_a_blocked_person_disappears_from_all_pages(alice: Visitor, bob: Visitor) -> None:
    alice.post("Goodbye")
    load_home(bob, "Goodbye")
    other = bob.page.context.new_page()
    other.goto(f"/@{alice.username}?manage=1")

    other.once("dialog", lambda question: question.dismiss())
    other.get_by_role("button", name="Block").click()
    expect(other.get_by_role("button", name=f"Unfollow @{alice.username}")).to_be_visible()
    other.once("dialog", lambda question: question.accept())
    other.get_by_role("button", name="Block").click()
    expect(other.get_by_role("button", name=f"Unblock @{alice.username}")).to_be_visible()

    hidden = bob.tweet("Goodbye").get_by_text("This post is unavailable.")
    expect(hidden).to_be_visible()
    expect(bob.page.get_by_text("Goodbye")).not_to_be_visible()


def test_a_silent_connection_is_replaced(alice: Visitor) -> None:
    """As one that broke while a laptop slept: the browser would notice it after minutes."""
    page = alice.page
    page.clock.install()
    with page.expect_websocket():
        page.goto("/home")
    others: list[WebSocket] = []
    page.on("websocket", others.append)

    def is_replaced() -> bool:
        """An event that arrives late makes the page wait for another 40 seconds."""
        page.clock.fast_forward(41_000)
        return bool(others)

    wait_until(is_replaced, 30.0)


@pytest.mark.real
@pytest.mark.long
def test_a_page_shows_once_what_it_missed_while_its_server_was_dead(
    open_browser: OpenBrowser, alice: Visitor, system: System, processes: Processes
) -> None:
    """Alice posts through another server."""
    port = ports.find_free()
    address = f"http://127.0.0.1:{port}"

    def start() -> Process:
        server = processes.start("run_live_server", "--port", str(port), **system.environment)
        server.wait_until(lambda: responds(f"{address}/health"))
        return server

    server = start()
    bob = follow(alice, open_browser(base_url=address).register())
    alice.post("Before")
    fresh = bob.page.get_by_role("button", name="new post")
    expect(fresh).to_have_text("1 new post")

    server.kill_all()
    alice.post("Meanwhile")
    start()

    expect(fresh).to_have_text("2 new posts", timeout=60_000)  # the browser tries ever less often
    fresh.click()
    expect(bob.page.locator("article.tweet", has_text="Meanwhile")).to_have_count(1)
    expect(fresh).not_to_be_visible()
    bob.problems.clear()  # the browser reports refused connections


def test_a_request_to_follow_is_offered(alice: Visitor, open_browser: OpenBrowser) -> None:
    alice.page.goto("/settings/privacy")
    alice.page.get_by_role("main").get_by_role("checkbox").first.check()
    with alice.page.expect_navigation():
        alice.page.get_by_role("main").get_by_role("button", name="Save").first.click()
    alice.page.goto("/requests")
    carol = open_browser().register()
    carol.page.goto(f"/@{alice.username}")

    carol.page.get_by_role("button", name=f"@{alice.username}").first.click()

    alice.page.get_by_role("button", name="1 new request").click()
    expect(alice.page.get_by_role("main").get_by_text(f"@{carol.username}")).to_be_visible()


def test_a_later_view_asks_for_the_page_alone(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    page = alice.page

    def list_requests() -> set[str]:
        page.goto("about:blank")
        paths: list[str] = []
        page.on("request", lambda request: paths.append(urlsplit(request.url).path))
        with page.expect_websocket():
            page.goto("/home")
        wait_until(lambda: page.evaluate("JSON.parse(localStorage.getItem('panels'))?.at"), 30.0)
        cached = ("/static/", "/avatars/", "/media/files/")
        return {path for path in paths if not path.startswith(cached)}

    list_requests()
    assert list_requests() == {"/home"}

    alice.post("A change")
    assert list_requests() == {"/home"}

    page.goto(f"/@{bob.username}")
    with page.expect_response(f"/@{bob.username}/follow"):
        page.get_by_role("main").get_by_role("button", name="Follow").first.click()
    expect(page.get_by_role("main").get_by_role("button", name="Following")).to_be_visible()
    assert list_requests() == {"/home", "/sidebar"}


def test_back_still_offers_the_posts_that_were_waiting(open_browser: OpenBrowser) -> None:
    author = open_browser().register()
    author.post("Old news")
    page = author.page
    page.goto("/home")
    other_tab = page.context.new_page()
    other_tab.goto("/compose")
    other_tab.get_by_role("main").get_by_label("What is happening?").fill("Fresh news")
    other_tab.get_by_role("main").get_by_role("button", name="Post", exact=True).click()
    button = page.get_by_role("button", name="new post")
    expect(button).to_be_visible()

    page.goto("/settings")
    page.go_back()

    button.click()
    expect(author.tweet("Fresh news")).to_be_visible()

"""Chats between open pages."""

from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from tests.browser.test_uploading import HAND_OVER, choose
from tests.support.samples.form_files import stripes
from tests.support.visitors.accessibility import RULES, violations
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor, post_form
from tests.support.visitors.intercepting import intercept

pytestmark = [pytest.mark.browser, pytest.mark.slow]

PHONE, DESKTOP = {"width": 390, "height": 800}, {"width": 1280, "height": 800}
SEND = "**/messages/send"
SET_HIDDEN = """value => {
  Object.defineProperty(document, "hidden", { value, configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
}"""
IS_ON_TOP = """item => {
  const { x, y, width, height } = item.getBoundingClientRect();
  return item.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}"""


def url_of(*others: Visitor) -> str:
    return "/messages/@" + ",".join(other.username for other in others)


def box(page: Page) -> Locator:
    return page.get_by_placeholder("Write a message")


def said(page: Page) -> Locator:
    return page.locator("#message-list .content")


def say(page: Page, *texts: str) -> None:
    for text in texts:
        box(page).fill(text)
        box(page).press("Enter")


def send(sender: Visitor, recipient: Visitor, *texts: str) -> None:
    """Without a page."""
    for text in texts:
        form = {"content": text}
        assert post_form(sender.page, url_of(recipient), form=form, max_redirects=0).status == 302


def open_menu(page: Page, text: str) -> Locator:
    bubble = page.locator("#message-list .bubble", has_text=text)
    bubble.get_by_label("Options of this message").click()
    return bubble.locator(".menu > div")


def allow(visitor: Visitor, *errors: str) -> None:
    visitor.problems[:] = [one for one in visitor.problems if not any(map(one.count, errors))]


def test_quick_messages_arrive_once_and_in_order(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser(viewport=PHONE).register(), open_browser().register()
    page, texts = alice.page, ["yes", "ok", "ok", "see you at noon then"]
    held: list[Route] = []
    page.goto(url_of(bob))
    intercept(page, SEND, lambda route: route.continue_() if held else held.append(route))

    with page.expect_request(SEND):
        say(page, *texts)
    box(page).fill("half")
    expect(page.locator("#outbox .content")).to_have_text(texts)
    held[0].fetch()  # the server has the message, but its response is lost
    held[0].abort()
    expect(page.locator("#outbox")).to_contain_text("No connection")
    with page.expect_response(lambda response: "noon" in (response.request.post_data or "")):
        page.get_by_label("All messages").click()  # the next page goes on sending

    page.locator(".chat-row").click()
    expect(said(page)).to_have_text(texts)
    expect(page.locator("#outbox .bubble")).to_have_count(0)
    expect(box(page)).to_have_value("half")
    allow(alice, "ERR_FAILED")


@pytest.mark.long
@pytest.mark.parametrize("viewport", [PHONE, DESKTOP], ids=["phone", "desktop"])
def test_three_people_talk_over_a_slow_connection(
    open_browser: OpenBrowser, viewport: dict[str, int], shots: Path
) -> None:
    alice, bob = (open_browser(viewport=viewport).register() for _ in range(2))
    carol = open_browser(viewport=viewport, java_script_enabled=False).register()
    alice.page.goto(f"/@{bob.username}")
    alice.page.get_by_role("link", name="Message", exact=True).click()
    alice.page.wait_for_url(url_of(bob))
    bob.page.goto("/messages")
    for page in (alice.page, bob.page):
        network = page.context.new_cdp_session(page)
        network.send("Network.enable")
        speeds = {"downloadThroughput": -1, "uploadThroughput": -1}
        network.send(
            "Network.emulateNetworkConditions", speeds | {"offline": False, "latency": 800}
        )

    pair = ["yes", "ok", f"not a word to @{carol.username}"]
    alice.page.keyboard.type("".join(f"{text}\n" for text in pair))
    bob.page.locator(".chat-row", has_text="not a word").click()
    bob.page.wait_for_url("**/messages/*")
    say(bob.page, "Sure")
    for page in (alice.page, bob.page):
        expect(said(page)).to_have_text([*pair, "Sure"])
        expect(page.locator("#unread-messages")).to_be_hidden()

    alice.page.get_by_label("Options of this chat").click()
    alice.page.get_by_role("link", name="Add people").click()
    alice.page.wait_for_url("**/messages/new?*")
    alice.page.get_by_label("Search people").fill(carol.username)
    alice.page.get_by_label(f"Add to group: @{carol.username}").click()
    alice.page.get_by_role("link", name="Open chat").click()
    alice.page.wait_for_url(url_of(bob, carol))
    bob.page.goto(url_of(alice, carol))
    say(alice.page, "Lunch?", "At noon?")
    expect(said(bob.page)).to_have_text(["Lunch?", "At noon?"])
    say(bob.page, "Fine", "Where?")
    expect(said(alice.page)).to_have_count(4)

    carol.page.goto("/messages")
    carol.page.locator(".chat-row").click()  # fails if she has a second chat
    box(carol.page).fill("Here")
    carol.page.locator(".files summary").click()
    photo = {"name": "photo.png", "mimeType": "image/png", "buffer": stripes("red")}
    carol.page.get_by_label("File 1", exact=True).set_input_files(photo)
    carol.page.get_by_role("button", name="Send").click()
    for visitor in (alice, bob, carol):
        expect(said(visitor.page)).to_have_text(["Lunch?", "At noon?", "Fine", "Where?", "Here"])

    page = alice.page
    expect(page.locator(".gallery")).to_have_count(0)
    page.get_by_role("link", name="Show picture").click()
    expect(page.locator(".gallery img")).to_be_visible()
    expect(page.get_by_role("navigation", name="Chats")).to_be_visible(visible=viewport == DESKTOP)
    errors = list(alice.problems)
    for theme, rules in RULES.items():
        page.emulate_media(color_scheme=theme)
        page.screenshot(path=shots / f"chat-{theme}-{viewport['width']}.png")
        assert violations(page, rules) == []
    open_menu(page, "Lunch?")
    assert violations(page, RULES["light"]) == []
    alice.problems[:] = errors  # the examination itself adds styles, which the page forbids


@pytest.mark.long
def test_pictures_join_the_text_and_each_place_keeps_its_own(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    page, form = alice.page, alice.page.locator(".chat-box")
    page.goto("/home")
    page.get_by_label("What is happening?").fill("public")
    page.goto(url_of(bob))
    box(page).fill("look")
    choose(form, stripes("red"))
    expect(form.locator("[data-state=ready]")).to_have_count(1)

    page.goto("/home")
    expect(page.get_by_label("What is happening?")).to_have_value("public")
    page.goto(url_of(bob))
    page.locator("h1").evaluate(HAND_OVER, ["drop", list(stripes("lime"))])
    box(page).evaluate(HAND_OVER, ["paste", list(stripes("blue"))])
    box(page).press("Enter")
    say(page, "nice?")

    expect(said(page)).to_have_text(["look", "nice?"])
    expect(page.locator("#message-list .bubble").first.locator(".gallery img")).to_have_count(3)


@pytest.mark.long
def test_a_hidden_tab_catches_up_and_its_menus_are_in_reach(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser(viewport=PHONE).register(), open_browser().register()
    page, texts = alice.page, [f"number {number}." for number in range(36)]
    send(bob, alice, texts[0])
    page.goto(url_of(bob))

    page.evaluate(SET_HIDDEN, True)
    send(bob, alice, *texts[1:])
    page.evaluate(SET_HIDDEN, False)
    expect(said(page)).to_have_text(texts)

    page.reload()
    page.get_by_role("link", name="Earlier messages").click()
    expect(said(page)).to_have_text(texts)
    for text, edge in ((texts[10], "start"), (texts[-1], "end")):
        page.locator("#message-list").get_by_text(text).evaluate(
            "(it, block) => it.scrollIntoView({ block })", edge
        )
        items = open_menu(page, text).locator("> *").all()
        assert [item.evaluate(IS_ON_TOP) for item in items] == [True, True, True, True]
        page.keyboard.press("Escape")


@pytest.mark.long
def test_likes_edits_and_deletions_show_on_both_pages(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    send(alice, bob, "Hello", "by the lake")
    alice.page.goto(url_of(bob))
    bob.page.goto(url_of(alice))

    open_menu(bob.page, "Hello").get_by_role("button", name="Like").click()
    open_menu(alice.page, "by the lake").get_by_role("link", name="Edit message").click()
    alice.page.locator("dialog textarea").fill("by the sea")
    alice.page.get_by_role("button", name="Save").click()
    for page in (alice.page, bob.page):
        expect(said(page)).to_have_text(["Hello", "by the sea"])
        expect(page.get_by_role("link", name="Likes 1")).to_be_visible()

    for text in ("Hello", "by the sea"):
        open_menu(alice.page, text).get_by_role("link", name="Delete message").click()
        alice.page.locator("dialog").get_by_role("button", name="Delete").click()
        expect(alice.page.locator("#message-list").get_by_text(text)).to_have_count(0)
        expect(alice.page.locator("main:focus-within")).to_be_attached()
    say(alice.page, "Again")
    for page in (alice.page, bob.page):
        expect(said(page)).to_have_text(["Again"])
    allow(alice, "404")  # the chat ended with its last message


@pytest.mark.long
def test_refused_messages_wait_and_go_on_without_a_member(open_browser: OpenBrowser) -> None:
    alice, bob, carol = (open_browser().register() for _ in range(3))
    page, held = alice.page, list[Route]()
    page.goto(url_of(bob, carol))
    say(page, "Hello")
    expect(said(page)).to_have_text(["Hello"])
    intercept(page, SEND, lambda route: route.continue_() if held else held.append(route))
    with page.expect_request(SEND):
        say(page, "one", "two")
    box(page).fill("three")

    assert post_form(carol.page, f"/@{alice.username}/block", form={"next": "/about"}).ok
    expect(page.locator("#outbox .bubble")).to_have_count(2)
    held[0].continue_()

    expect(page.locator("#outbox")).to_contain_text("Not sent")
    page.get_by_role("button", name="Go on without them").click()
    page.wait_for_url(url_of(bob))
    expect(box(page)).to_have_value("three")
    for count in (1, 2):
        page.get_by_role("button", name="Send now").first.click()
        expect(said(page)).to_have_count(count)
    expect(said(page)).to_have_text(["one", "two"])
    allow(alice, "422")


@pytest.mark.long
def test_a_message_outlives_its_session_and_arrives_once(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    page = alice.page
    page.goto(url_of(bob))
    page.context.clear_cookies()

    say(page, "one", "two")
    page.get_by_role("link", name="Log in").click()
    page.get_by_label("E-mail").fill(f"{alice.username}@example.com")
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("main").get_by_role("button", name="Log in", exact=True).click()

    expect(said(page)).to_have_text(["one", "two"])
    expect(box(page)).to_have_value("")
    allow(alice, "401")


@pytest.mark.long
def test_a_muted_chat_shows_new_messages_without_moving_what_one_reads(
    open_browser: OpenBrowser,
) -> None:
    alice = open_browser(viewport=PHONE, has_touch=True, is_mobile=True).register()
    bob, page = open_browser().register(), alice.page
    send(bob, alice, "first", *["long\n" * 8] * 6)
    page.goto(url_of(bob))
    page.get_by_label("Options of this chat").tap()
    page.get_by_role("button", name="Mute chat").tap()
    expect(page.get_by_label("This chat is muted")).to_be_visible()
    first = said(page).first
    first.tap()
    place = first.bounding_box()

    send(bob, alice, "last")

    expect(said(page).last).to_have_text("last")
    assert first.bounding_box() == pytest.approx(place, abs=1)
    page.get_by_role("button", name="New messages").tap()
    expect(said(page).last).to_be_in_viewport()

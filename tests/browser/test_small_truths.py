"""Pages lose nothing without a question, and say only what is true."""

import pytest
from playwright.sync_api import Dialog, Route, expect

from deploy.local.conditions import wait_until
from tests.browser.test_moderation import enter_admin
from tests.browser.test_staying import choose as choose_action
from tests.browser.test_uploading import allow_refusals, choose, press, wait_until_ready
from tests.support.visitors.browsing import TWEET, OpenBrowser, Visitor, post_form
from tests.support.visitors.intercepting import intercept
from tests.support.visitors.uploading import noise

pytestmark = [pytest.mark.browser, pytest.mark.long]

# Reports a deletion as the live connection does, and lets the second import of a module win.
REPORT_DELETION = """async id => {
  const entry = performance.getEntriesByType("resource").find(it => it.name.includes("/updates."));
  (await import(entry.name)).handlers.tweet_deleted({ id });
}"""
# Replaces the module that hides a card, and records its reasons.
RECORD_REASONS = "export const hide = (tweet, reason) => (window.reasons ||= []).push(reason);"
COUNT_LINES = """element => {
  const range = document.createRange();
  range.selectNodeContents(element);
  return new Set([...range.getClientRects()].map(({ top }) => top)).size;
}"""


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    visitor = open_browser().register()
    visitor.page.goto("/home")
    return visitor


def test_the_edit_dialog_asks_after_a_picture_was_removed(alice: Visitor) -> None:
    page, form, questions = alice.page, alice.page.locator("main .composer"), []
    choose(form, noise(64))
    wait_until_ready(form, 1)
    dialog = choose_action(alice.post("Look"), "Edit")

    def refuse(question: Dialog) -> None:
        questions.append(question.message)
        question.dismiss()

    page.on("dialog", refuse)
    press(dialog, "Remove picture 1")
    press(dialog, "Close")

    assert questions == ["Discard what you typed?"]


def test_a_post_whose_response_was_cut_gets_one_card(alice: Visitor) -> None:
    page = alice.page

    def cut(route: Route) -> None:
        route.fetch()
        route.abort()

    intercept(page, "**/compose", cut, times=1)
    page.get_by_label("What is happening?").fill("Only once")
    press(page.locator("main"), "Post")
    expect(page.locator(".composer .error")).to_contain_text("offline")
    wait_until(lambda: page.reload() and alice.tweet("Only once").is_visible(), 30)

    press(page.locator("main"), "Post")

    expect(page.locator(".toast")).to_contain_text("Posted")
    own_tweets = page.locator(TWEET, has=page.locator(f'.name[href="/@{alice.username}"]'))
    expect(own_tweets).to_have_count(1)
    alice.problems.clear()


def test_a_refused_file_does_not_come_back(alice: Visitor) -> None:
    page, form = alice.page, alice.page.locator("main .composer")
    form.locator("[name=content]").fill("Look")
    choose(form, noise(64), b"This is text.")
    expect(form.locator(".error")).to_contain_text("JPEG")

    page.reload()

    expect(form.locator("[name=content]")).to_have_value("Look")
    expect(form.locator(".attachments li")).to_have_count(1)
    wait_until_ready(form, 1)
    allow_refusals(alice)


def test_a_deleted_post_is_never_called_a_repost(alice: Visitor) -> None:
    page, tweet_id = alice.page, alice.post("Soon gone").get_attribute("data-id")
    intercept(
        page,
        "**/changed_tweets.*",
        lambda route: route.fulfill(body=RECORD_REASONS, content_type="text/javascript"),
    )

    page.evaluate(REPORT_DELETION, tweet_id)

    wait_until(lambda: page.evaluate("window.reasons"))
    assert set(page.evaluate("window.reasons")) == {"This post was deleted."}


def test_a_poll_without_a_question_asks_for_one(alice: Visitor) -> None:
    form = alice.page.locator("main .composer")
    hint = form.get_by_text("Write the poll's question")
    form.locator("[name=content]").click()
    expect(hint).to_be_hidden()

    form.get_by_title("Poll").click()
    form.get_by_label("Option 1", exact=True).fill("Yes")
    expect(hint).to_be_visible()

    form.locator("[name=content]").fill("Cake?")
    expect(hint).to_be_hidden()


def test_the_composers_title_follows_its_audience(alice: Visitor) -> None:
    page = alice.page
    page.goto("/compose?visibility=mentioned")
    expect(page.locator("h1")).to_have_text("Message")
    assert page.title().startswith("Message")

    page.locator(".audiences summary").click()
    page.locator(".audiences button").first.click()

    expect(page.locator("h1")).to_have_text("New post")


def test_an_open_list_offers_new_posts(alice: Visitor, open_browser: OpenBrowser) -> None:
    page, bob = alice.page, open_browser().register()
    post_form(page, f"/@{bob.username}/lists", form={"name": "Choir"})
    page.goto("/lists")
    page.clock.install()
    page.get_by_role("link", name="Choir").click()
    expect(page.get_by_text("No posts yet")).to_be_visible()
    button = page.get_by_role("button", name="New posts")

    bob.post("Rehearsal at eight")
    wait_until(
        lambda: page.clock.fast_forward("00:30") or button.is_visible(), 30, poll_seconds=0.5
    )
    button.click()

    expect(alice.tweet("Rehearsal at eight")).to_be_visible()
    expect(page.get_by_text("No posts yet")).to_be_hidden()


@pytest.mark.parametrize("place", ["profile", "followers"])
def test_follows_you_stays_on_one_line(
    alice: Visitor, open_browser: OpenBrowser, place: str
) -> None:
    page, bob = alice.page, open_browser().register()
    post_form(bob.page, f"/@{alice.username}/follow")
    page.goto(f"/@{bob.username}" if place == "profile" else f"/@{alice.username}/followers")
    label = page.locator("main").get_by_text("follows you")

    for width in range(320, 400, 10):
        page.set_viewport_size({"width": width, "height": 600})
        assert label.evaluate(COUNT_LINES) == 1


@pytest.mark.demo
def test_a_members_history_is_legible_on_a_phone(open_browser: OpenBrowser) -> None:
    visitor = open_browser(viewport={"width": 390, "height": 800})
    page = visitor.page
    page.goto("/admin/accounts/user/?q=carol")
    enter_admin(visitor)
    page.locator("#result_list tbody a").first.click()
    page.locator("[name=_continue]").click()
    page.get_by_role("link", name="History").click()

    author, text = page.locator("#change-history tbody tr").first.locator("td").all()
    assert author.evaluate(COUNT_LINES) == 1
    assert text.evaluate("cell => cell.offsetWidth") > 300

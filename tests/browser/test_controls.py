"""A member's controls in Chromium: the bell, policies, automatic deletion and the username."""

import pytest
from playwright.sync_api import expect

from deploy.local.conditions import wait_until
from tests.browser.steps import press
from tests.support.visitors.browsing import PASSWORD, post_form
from tests.support.visitors.composing import choose_audience

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.long]


@pytest.fixture(params=["390-light", "390-dark", "1280-light", "1280-dark"])
def look(request):
    return request.param


@pytest.fixture
def register(open_browser, look):
    width, theme = look.split("-")
    options = {"viewport": {"width": int(width), "height": 800}, "color_scheme": theme}
    return lambda: open_browser(**options).register()


@pytest.fixture
def check_page(shots, look):
    def check(page, name):
        page.screenshot(
            path=shots / f"controls-{look}-{name}.png", animations="disabled", caret="initial"
        )
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")

    return check


def test_a_bell_rings_for_a_limited_tweet_whose_quote_is_detached(register, check_page):
    alice, bob = register(), register()
    author, reader = alice.page, bob.page
    reader.goto(f"/@{alice.username}")
    press(reader, f"Follow @{alice.username}")
    press(reader, "Notify me of new posts")
    expect(reader.locator("#bell")).to_have_attribute("aria-pressed", "true")
    expect(reader.get_by_role("link", name="Message", exact=True)).to_be_visible()
    reader.get_by_label("More about").click()
    press(reader, "Hide reposts")
    expect(reader.get_by_text("hide their reposts")).to_be_visible()
    check_page(reader, "profile")

    author.goto("/compose")
    author.locator("[name=content]").fill("A grey heron")
    author.locator(".limits summary").click()
    author.get_by_label("Who may reply").select_option("mentioned")
    expect(author.locator(".to-line")).to_be_hidden()  # the tweet is still public
    check_page(author, "composer")
    choose_audience(author, "Direct message")
    expect(author.get_by_label("Who may reply")).to_be_hidden()
    choose_audience(author, "Everyone")
    press(author, "Post")
    expect(author.get_by_text("Only mentioned people can reply")).to_be_visible()
    id = author.locator("article.tweet").first.get_attribute("data-id")

    wait_until(lambda: "A grey heron" in reader.request.get("/notifications").text())
    reader.goto(f"/t/{id}")
    expect(reader.get_by_text("This thread takes replies only from")).to_be_visible()
    check_page(reader, "refusal")
    reader.goto(f"/compose?quote={id}")
    reader.locator("[name=content]").fill("Look")
    press(reader, "Post")
    expect(reader.locator("article .quoted")).to_be_visible()

    author.goto(f"/@{bob.username}")
    author.locator("article").get_by_label("More").click()
    press(author, "Remove my post from this quote", "link")
    author.get_by_role("button", name="Remove", exact=True).click()
    expect(author.locator("article").get_by_text("Removed by its author")).to_be_visible()
    check_page(author, "detached")

    author.goto(f"/t/{id}")
    author.locator("article").get_by_label("More").click()
    press(author, "Replies and quotes", "link")
    author.get_by_label("Who may reply").select_option("followers")
    check_page(author, "policy")
    author.get_by_role("button", name="Save", exact=True).click()
    expect(author.get_by_text("Followers and mentioned people can reply")).to_be_visible()


def test_a_member_sets_a_deletion_rule_and_a_new_name(register, check_page):
    alice = register()
    page = alice.page
    page.goto("/settings/auto-deletion")
    check_page(page, "rule")
    press(page, "Preview")
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    check_page(page, "preview")
    press(page, "Delete automatically")
    expect(page.get_by_text("Your posts are deleted after 365 days")).to_be_visible()
    page.goto("/home")
    expect(page.get_by_role("link", name="Change or stop it")).to_be_visible()
    check_page(page, "home")

    page.goto("/settings/username")
    page.get_by_label("New username").fill(f"{alice.username}2")
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    check_page(page, "username")
    press(page, "Change username")
    expect(page.get_by_text("New username since")).to_be_visible()


@pytest.mark.demo
def test_a_member_turns_on_mail(open_browser, look, check_page):
    width, theme = look.split("-")
    page = open_browser(viewport={"width": int(width), "height": 800}, color_scheme=theme).page
    post_form(page, "/login", form={"email": "grace", "password": "password"})
    page.goto("/settings/notifications")
    page.get_by_label("Unread messages", exact=True).check()
    check_page(page, "mail")
    press(page, "Update e-mails")
    expect(page.get_by_text("Your choice is saved")).to_be_visible()
    expect(page.get_by_label("Unread messages", exact=True)).to_be_checked()

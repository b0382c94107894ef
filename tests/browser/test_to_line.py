"""Direct messages from the composer."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.support.features.drafts import DRAFTS, body_of
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, post_form
from tests.support.visitors.composing import choose_audience

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def open_message(page: Page, path: str) -> None:
    """Waits until the To line's module runs. Before that, the form works as without scripts."""
    page.goto(path)
    expect(page.get_by_label("Add recipients")).to_have_attribute("aria-autocomplete", "list")


def test_leading_names_become_the_to_line_and_stay_for_each_reply(
    open_browser: OpenBrowser,
) -> None:
    alice, bob, carol = (open_browser().register() for _ in range(3))
    both = [f"@{bob.username}", f"@{carol.username}"]
    page = alice.page
    page.goto("/home")
    text, names = page.locator("[name=content]"), page.locator(".recipient")
    send = page.get_by_role("button", name="Send", exact=True)

    text.fill(f"{' '.join(both)} tea?")
    choose_audience(page, "Direct message")
    expect(names).to_have_text(both)
    expect(text).to_have_value("tea?")
    expect(page.locator(".counter")).to_have_text("1996")
    with page.expect_response("/compose") as posted:
        send.click()
    expect(page.get_by_role("link", name="Open the chat")).to_be_visible()

    page.goto(re.findall(r'class="when" href="(.*?)"', posted.value.text())[0])
    for content in ("both first", "both again", "one first", "one again"):
        if content == "one first":
            names.last.click()
        text.fill(content)
        send.click()
        expect(alice.tweet(content)).to_be_visible()
        expect(text).to_have_value("")

    expect(names).to_have_text(both[:1])
    seen = carol.page.request.get(page.url).text()
    assert set(re.findall("(?:both|one) (?:first|again)", seen)) == {"both first", "both again"}


@pytest.mark.long
def test_a_draft_whose_parts_name_different_people_is_not_sent_by_one_press(
    open_browser: OpenBrowser,
) -> None:
    alice, bob, carol = (open_browser().register() for _ in range(3))
    account = {"email": f"{alice.username}@example.com", "password": PASSWORD}
    token = alice.page.request.post("/users/login", data=account).json()["token"]
    body = body_of(f"@{bob.username} a", f"@{carol.username} b", visibility="mentioned")
    saved = alice.page.request.post(DRAFTS, data=body, headers={"Authorization": f"Bearer {token}"})
    page = alice.page
    open_message(page, f"/drafts/{saved.json()['draft']['id']}")
    expect(page.get_by_text("The parts of this draft name different people")).to_be_visible()

    page.get_by_role("button", name="Send all").click()

    expect(page.get_by_text("Not sent yet: check the To line.")).to_be_visible()


@pytest.mark.long
def test_the_to_line_takes_typed_names_and_outlives_a_reload(open_browser: OpenBrowser) -> None:
    alice, bob, carol = (open_browser().register() for _ in range(3))
    page = alice.page
    page.goto("/home")
    page.locator("[name=content]").fill("public")
    open_message(page, "/compose?visibility=mentioned")
    text, names = page.locator("[name=content]"), page.locator(".recipient")

    text.fill(f"@{bob.username} secret")
    page.get_by_role("button", name="Send", exact=True).click()
    expect(page.get_by_text("Not sent yet: check the To line.")).to_be_visible()
    page.get_by_label("Add recipients").fill(f"{carol.username},")
    expect(names).to_have_count(2)
    names.first.click()
    page.reload()

    expect(names).to_have_text([f"@{carol.username}"])
    expect(text).to_have_value("secret")
    page.goto("/home")
    expect(text).to_have_value("public")


@pytest.mark.long
def test_a_second_public_reply_begins_with_the_same_mentions(open_browser: OpenBrowser) -> None:
    alice, bob = (open_browser().register() for _ in range(2))
    posted = post_form(alice.page, "/compose", form={"content": f"Hello @{bob.username}"})
    alice.page.goto(posted.url)
    text = alice.page.locator("[name=content]")

    text.fill(f"@{bob.username} one")
    alice.page.locator(".composer").get_by_role("button", name="Reply", exact=True).click()

    expect(alice.tweet("one")).to_be_visible()
    expect(text).to_have_value(f"@{bob.username} ")

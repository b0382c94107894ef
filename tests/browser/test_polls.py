"""Polls between two open pages."""

import pytest
from playwright.sync_api import expect

from tests.browser.test_uploading import allow_refusals
from tests.support.visitors.browsing import OpenBrowser
from tests.support.visitors.composing import choose_audience

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.long]

LIVE = 30_000  # milliseconds


@pytest.mark.parametrize("has_scripts", [True, False])
@pytest.mark.parametrize("is_multiple", [True, False])
def test_a_vote_shows_results_and_reaches_the_author(
    open_browser: OpenBrowser, has_scripts: bool, is_multiple: bool
) -> None:
    alice, bob = open_browser().register(), open_browser(java_script_enabled=has_scripts).register()
    alice.page.goto("/home")
    form = alice.page.locator("form.composer")
    form.locator("[name=content]").fill("What do you drink?")
    form.get_by_title("Poll").click()
    form.get_by_label("Option 1", exact=True).fill("Tea")
    form.get_by_label("Option 2").fill("Coffee")
    form.get_by_label("Allow several choices").set_checked(is_multiple)
    alice.page.reload()
    expect(form.get_by_label("Option 2")).to_have_value("Coffee")
    form.get_by_role("button", name="Post", exact=True).click()
    expect(alice.page.locator("div.poll b")).to_have_text(["0%", "0%"], timeout=LIVE)
    expect(form.get_by_label("Option 2")).to_have_value("")

    bob.page.goto(f"/@{alice.username}")
    bob.page.locator("div.poll").get_by_text("Coffee").click()
    if is_multiple:
        bob.page.get_by_role("button", name="Vote").click()

    for visitor in (bob, alice):
        expect(visitor.page.locator("div.poll b")).to_have_text(["0%", "100%"], timeout=LIVE)


@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_date_is_found_with_names_and_a_changed_vote(
    open_browser: OpenBrowser, has_scripts: bool
) -> None:
    alice = open_browser(java_script_enabled=has_scripts).register()
    page = alice.page
    page.goto("/compose")
    form = page.locator("form.composer")
    form.locator("[name=content]").fill("When do we meet?")
    form.get_by_title("Poll").click()
    form.get_by_text("More options").click()
    for day in range(1, 11):
        form.get_by_label(f"Option {day}", exact=True).fill(f"Sat {day:02} May")
    form.get_by_label("Allow several choices").check()
    form.get_by_label("Show who voted, and allow changes").check()
    if has_scripts:  # the autosave restores the fields
        page.reload()
    expect(form.get_by_label("Option 10")).to_be_visible()
    if has_scripts:  # the poll is unlisted, because other tests share the site
        choose_audience(form, "Everyone, but not in searches")
    else:
        form.get_by_label("Who can see it").select_option("unlisted")
    form.get_by_role("button", name="Post", exact=True).click()
    poll = page.locator("div.poll")
    expect(poll).to_contain_text("Others see your vote", timeout=LIVE)

    poll.get_by_label("Sat 01 May").check()
    poll.get_by_role("button", name="Vote", exact=True).click()
    expect(poll.locator("b").first).to_have_text("100%")
    poll.get_by_label("Sat 01 May").uncheck()
    poll.get_by_label("Sat 10 May").check()
    poll.get_by_role("button", name="Change vote").click()
    expect(poll.locator("b")).to_have_text(["0%"] * 9 + ["100%"])

    poll.get_by_role("link", name="Who voted").click()
    cells = page.get_by_role("row").filter(has_text=alice.username).get_by_role("cell")
    expect(cells.last.get_by_label("yes")).to_be_visible()
    page.get_by_role("link", name="Back").click()
    poll.get_by_role("button", name="Withdraw vote").click()
    expect(poll).to_contain_text("0 voters")


def test_a_further_date_and_a_new_text_reach_a_voter_who_keeps_the_vote(
    open_browser: OpenBrowser,
) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    alice.page.goto("/home")
    form = alice.page.locator("form.composer")
    form.locator("[name=content]").fill("When?")
    form.get_by_title("Poll").click()
    form.get_by_label("Option 1", exact=True).fill("May 1")
    form.get_by_label("Option 2").fill("May 2")
    form.get_by_label("Show who voted").check()
    form.get_by_role("button", name="Post", exact=True).click()
    expect(form.get_by_label("Option 2")).to_have_value("")
    for visitor in (alice, bob):
        visitor.page.goto(f"/@{alice.username}")
    bob.page.locator("div.poll").get_by_text("May 2").click()
    expect(alice.page.locator("div.poll b")).to_have_text(["0%", "100%"], timeout=LIVE)

    alice.tweet("When?").get_by_label("More").click()
    alice.tweet("When?").get_by_role("link", name="Edit").click()
    dialog = alice.page.locator("#dialog")
    dialog.get_by_label("Text", exact=True).fill("When do we row?")
    dialog.get_by_label("Option 3").fill("May 3")
    dialog.get_by_role("button", name="Save").click()

    expect(bob.page.locator("div.poll b")).to_have_text(["0%", "100%", "0%"], timeout=LIVE)
    allow_refusals(alice)

"""A member of one real site votes in a poll of another, on a phone."""

import pytest
from playwright.sync_api import expect

from tests.browser.test_two_sites import (  # noqa: F401 fixtures
    Member,
    find_and_follow,
    open_phone,
    open_when_it_has,
    sites,
)

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]


def test_a_member_votes_in_a_poll_of_the_other_site(sites, open_phone, shots) -> None:  # noqa: F811
    alice, dora = (Member(open_phone, site, shots) for site in sites)
    find_and_follow(alice, dora)
    dora.page.goto("/compose")
    form = dora.page.locator("form.composer")
    form.locator("[name=content]").fill("What do you drink?")
    form.get_by_title("Poll").click()
    form.get_by_label("Option 1", exact=True).fill("Tea" * 16)
    form.get_by_label("Option 2").fill("Coffee")
    form.get_by_role("button", name="Post", exact=True).click()

    open_when_it_has(alice.page, "/home", "What do you drink?")
    expect(alice.page.get_by_text("server learns how you vote")).to_be_visible()
    alice.look("poll")
    long_option = alice.page.get_by_role("button", name="Vote for Tea")
    assert long_option.evaluate("option => option.scrollWidth <= option.clientWidth")
    alice.page.get_by_role("button", name="Vote for Coffee").click()

    expect(alice.page.locator("div.poll b")).to_have_text(["0%", "100%"])
    open_when_it_has(dora.page, f"/@{dora.visitor.username}", "1 voter<")
    expect(dora.page.locator("div.poll b")).to_have_text(["0%", "100%"])
    assert "Coffee" not in dora.page.request.get("/messages").text()

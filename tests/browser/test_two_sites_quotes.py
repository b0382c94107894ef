"""Members of two real sites quote each other with consent, on phones."""

import pytest
from playwright.sync_api import expect

from deploy.local.conditions import wait_until
from tests.browser.test_two_sites import (  # noqa: F401 fixtures
    WAIT_SECONDS,
    Member,
    find_and_follow,
    open_phone,
    open_when_it_has,
    press,
    sites,
)

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]


def test_a_quote_needs_consent_and_loses_it(sites, open_phone, shots) -> None:  # noqa: F811
    here, there = sites
    alice, dora = Member(open_phone, here, shots), Member(open_phone, there, shots)
    id = dora.visitor.post("Who rows?").get_attribute("data-id")
    find_and_follow(alice, dora)

    alice.search(f"{there.url}/t/{id}")
    copy_id = alice.visitor.tweet("Who rows?").get_attribute("data-id")
    alice.page.goto(f"/compose?quote={copy_id}")
    alice.page.locator("[name=content]").fill("I do")
    press(alice.page, "Post")
    expect(alice.visitor.tweet("I do").locator(".quoted")).to_contain_text("Who rows?")
    alice.look("quote-sent")
    quote_id = alice.visitor.tweet("I do").get_attribute("data-id")
    note_path = f"/ap/tweets/{quote_id}"
    wait_until(
        lambda: "quoteAuthorization" in alice.page.request.get(note_path).json(), WAIT_SECONDS
    )

    open_when_it_has(dora.page, "/notifications", "I do")
    dora.page.goto(f"/{alice.handle}")
    quote = dora.visitor.tweet("I do")
    expect(quote.locator(".quoted")).to_contain_text("Who rows?")
    expect(quote).not_to_contain_text("RE:")
    dora.look("quote-received")
    quote.get_by_label("More").click()
    dora.page.get_by_role("link", name="Remove my post from this quote").click()
    dora.page.get_by_role("button", name="Remove", exact=True).click()
    open_when_it_has(alice.page, f"/t/{quote_id}", "Removed by its author")
    alice.look("quote-detached")

    dora.page.goto(f"/t/{id}/policy")
    dora.page.get_by_label("Who may quote").select_option("nobody")
    press(dora.page, "Save")
    open_when_it_has(alice.page, f"/compose?quote={copy_id}", "lets nobody quote")
    alice.look("quote-refused")

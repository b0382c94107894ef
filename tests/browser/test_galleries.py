"""Ten photos of an outing, on a phone."""

from pathlib import Path

import pytest
from playwright.sync_api import Locator, expect

from common.limits.media import MAX_ALT_LENGTH
from tests.browser.test_chats import PHONE, box, url_of
from tests.browser.test_uploading import choose, press, read_posted, wait_until_ready
from tests.browser.test_viewer import post
from tests.support.samples.form_files import is_all, stripes
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser
from tests.support.visitors.composing import describe_picture

pytestmark = [pytest.mark.browser, pytest.mark.slow]

COLOURS = ["red", "lime", "blue", "yellow", "cyan", "magenta", "black", "white", "gray", "navy"]
# Together these exceed the size of a plain form.
LONG_ALTS = [colour.ljust(MAX_ALT_LENGTH, "\N{SAILBOAT}") for colour in COLOURS]


def describe(form: Locator, alts: list[str]) -> None:
    for number, alt in enumerate(alts, 1):
        describe_picture(form, number, alt)


def test_a_phone_posts_ten_photos_in_order_and_edits_their_descriptions(
    open_browser: OpenBrowser, tmp_path: Path
) -> None:
    alice = open_browser(viewport=PHONE).register()
    page, dialog = alice.page, alice.page.get_by_role("dialog")
    page.goto("/home")
    page.get_by_role("link", name="Post", exact=True).click()

    choose(dialog, *map(stripes, COLOURS), stripes("pink"))
    expect(page.locator(".toast")).to_contain_text("up to 10 files")
    describe(dialog, LONG_ALTS)
    wait_until_ready(dialog, 10)
    page.screenshot(path=tmp_path / "composer.png")
    press(dialog, "Post")

    tweet = read_posted(page)
    assert [photo["alt"] for photo in tweet["media"]] == LONG_ALTS
    files = [page.request.get(photo["url"]).body() for photo in tweet["media"]]
    assert all(map(is_all, COLOURS, files, strict=False))

    new_alts = [alt[::-1] for alt in LONG_ALTS]
    page.goto(f"/@{alice.username}")
    card = page.locator("#feed .tweet")
    card.get_by_label("More", exact=True).click()
    card.get_by_role("link", name="Edit").click()
    describe(dialog, new_alts)
    press(dialog, "Save")

    expect(dialog).to_be_hidden(timeout=30_000)
    expect(card.locator(".gallery img").first).to_have_attribute("alt", new_alts[0])
    edited = page.request.get(f"/tweet/{tweet['id']}").json()["tweet"]
    assert [photo["alt"] for photo in edited["media"]] == new_alts


def test_a_message_has_ten_photos_with_long_descriptions(
    open_browser: OpenBrowser, tmp_path: Path
) -> None:
    alice, bob = open_browser(viewport=PHONE).register(), open_browser().register()
    page, form = alice.page, alice.page.locator("#chat-box")
    page.goto(url_of(bob))

    choose(form, *map(stripes, COLOURS))
    describe(form, LONG_ALTS)
    box(page).fill("Our outing")
    press(form, "Send")

    photos = page.locator("#message-list .gallery img")
    expect(photos).to_have_count(10, timeout=30_000)
    expect(photos.last).to_have_attribute("alt", LONG_ALTS[-1])
    examine(alice, tmp_path / "chat")


def test_a_card_and_the_viewer_load_only_what_they_show(
    open_browser: OpenBrowser, tmp_path: Path
) -> None:
    alice = open_browser(viewport=PHONE).register()
    page, dialog, requested = alice.page, alice.page.get_by_role("dialog"), set[str]()
    id = post(alice, *COLOURS, size=(1400, 1050), content="Our outing")
    photos = page.request.get(f"/tweet/{id}").json()["tweet"]["media"]
    page.on("request", lambda request: requested.add(request.url))

    def list_loaded(field: str) -> list[str]:
        urls = " ".join(requested)
        return [photo["alt"] for photo in photos if photo[field] in urls]

    page.goto(f"/@{alice.username}")
    expect(page.get_by_alt_text("yellow")).to_have_js_property("naturalWidth", 1280)
    assert (list_loaded("preview_url"), list_loaded("url")) == (COLOURS[:4], [])

    page.get_by_role("link", name="lime").click()
    expect(dialog).to_have_accessible_name("Picture 2 of 10")
    expect(dialog.get_by_alt_text("lime")).to_have_js_property("naturalWidth", 1400)
    assert list_loaded("url") == ["lime"]
    page.keyboard.press("End")
    expect(dialog.get_by_alt_text("navy")).to_have_js_property("naturalWidth", 1400)
    expect(dialog.get_by_text("navy")).to_be_in_viewport()
    assert list_loaded("url") == ["lime", "navy"]
    page.keyboard.press("Escape")
    expect(dialog).to_be_hidden()
    examine(alice, tmp_path / "card")

    page.get_by_role("link", name="+6 more").click()
    expect(page).to_have_url(f"/@{alice.username}/{id}")
    expect(page.locator(".gallery img")).to_have_count(10)
    page.get_by_text("ALT", exact=True).nth(2).click()
    expect(page.get_by_text("blue", exact=True)).to_be_in_viewport()
    examine(alice, tmp_path / "page")

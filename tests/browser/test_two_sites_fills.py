"""A member opens a profile and a thread of another real site, and watches its video."""

import pytest
from playwright.sync_api import expect

from tests.browser.test_two_sites import (  # noqa: F401 fixtures
    WAIT_SECONDS,
    Member,
    open_phone,
    open_when_it_has,
    sites,
)
from tests.support.samples.media import sound, video

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]


def test_earlier_posts_replies_and_a_video_arrive(sites, open_phone, shots) -> None:  # noqa: F811
    here, there = sites
    alice = Member(open_phone, here, shots)
    dora, emil = Member(open_phone, there, shots), Member(open_phone, there, shots)
    dora.page.goto("/home")
    dora.page.get_by_label("What is happening?").click()
    file = {"name": "boat.mp4", "mimeType": "video/mp4", "buffer": video()}
    dora.page.locator(".composer [type=file]").first.set_input_files(file)
    expect(dora.page.locator(".composer :is(img, video)[src*='/media/']").last).to_be_visible(
        timeout=WAIT_SECONDS * 1000
    )
    path = dora.visitor.post("Who rows?").locator("a.when").get_attribute("href")
    emil.page.goto(path)
    emil.reply("I do")

    alice.search(dora.handle)
    open_when_it_has(alice.page, f"/{dora.handle}", "<video")
    alice.look("filled-profile")

    alice.visitor.tweet("Who rows?").locator("a.when").click()
    expect(alice.page.get_by_role("link", name="Show it")).to_be_visible(timeout=30_000)
    expect(alice.page.get_by_text("I do", exact=True)).to_be_hidden()
    alice.look("filled-thread")
    alice.page.get_by_role("link", name="Show it").click()
    expect(alice.visitor.tweet("I do")).to_be_visible()


def test_a_sound_arrives(sites, open_phone, shots) -> None:  # noqa: F811
    alice, dora = (Member(open_phone, site, shots) for site in sites)
    dora.page.goto("/home")
    dora.page.get_by_label("What is happening?").click()
    file = {"name": "Alto.mp3", "mimeType": "audio/mpeg", "buffer": sound()}
    dora.page.locator(".composer [type=file]").first.set_input_files(file)
    expect(dora.page.locator("[data-state=ready]")).to_be_visible(timeout=WAIT_SECONDS * 1000)
    dora.visitor.post("Our rehearsal")

    alice.search(dora.handle)
    open_when_it_has(alice.page, f"/{dora.handle}", "<audio")

    url = alice.page.locator("audio").get_attribute("src")
    assert url.startswith("/media/files/")
    # The event for the finished copy may replace the post at this moment.
    alice.page.evaluate("void document.querySelector('audio').play().catch(() => {})")
    alice.page.wait_for_function("() => document.querySelector('audio').currentTime > 0")

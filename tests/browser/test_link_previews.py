"""Link previews in Chromium. The linked site is a server of the test."""

import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.support.servers.loopback_sites import Exchange, Site, respond
from tests.support.servers.serving import FAST_SIGNUP_ENV, start
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser
from tests.support.visitors.composing import choose_audience
from upkeep.seeding.drawings import landscape

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

TITLE = "<b>Snow</b> & ice"
PAGE = b"""<meta property="og:title" content="&lt;b&gt;Snow&lt;/b&gt; &amp; ice">
<meta property="og:image" content="snow.png">"""
GREY = "rgb(148, 148, 148)"  # behind a transparent picture
ONLY_LOOPBACK = {"OUTGOING_ALLOW": "127.0.0.1/32", "LINK_PREVIEWS": "on"}


@pytest.fixture
def linked(tmp_path: Path) -> Iterator[tuple[Site, threading.Event]]:
    """Its page waits for the event."""
    may_answer = threading.Event()

    def page(exchange: Exchange) -> None:
        may_answer.wait()
        respond(200, PAGE, {"Content-Type": "text/html"})(exchange)

    drawing = landscape("day", size=(640, 336))
    drawing.putalpha(128)
    drawing.save(picture := tmp_path / "snow.png")
    with Site() as site:
        site.routes["/page"] = page
        site.routes["/snow.png"] = respond(200, picture.read_bytes(), {"Content-Type": "image/png"})
        yield site, may_answer
        may_answer.set()


def test_a_preview_arrives_on_open_pages_and_moves_nothing(
    open_browser: OpenBrowser,
    linked: tuple[Site, threading.Event],
    tmp_path: Path,
    empty_data: Path,
) -> None:
    site, may_answer = linked
    with start(
        "serve", tmp_path, "--no-seed", copy_of=empty_data, **FAST_SIGNUP_ENV, **ONLY_LOOPBACK
    ) as server:
        author = open_browser(base_url=server.address).register()
        for number in range(6):
            author.post(f"Older tweet {number}")
        own = author.post(f"Look: {site.url}/page")
        reader = open_browser(base_url=server.address, viewport={"width": 390, "height": 400})
        page = reader.register().page
        page.goto(f"/@{author.username}")
        tweet = reader.tweet("Look:")
        tweet.scroll_into_view_if_needed()

        with page.expect_response(f"**/t/{tweet.get_attribute('data-id')}"):
            may_answer.set()

        expect(own.locator(".link-preview b")).to_have_text(TITLE)
        expect(tweet.locator(".link-preview")).to_have_count(0)  # while the reader sees the tweet
        top = reader.tweet("Older tweet 3").evaluate(
            "(older) => { older.scrollIntoView({ behavior: 'instant' });"
            " return older.getBoundingClientRect().top }"
        )
        expect(tweet.locator(".link-preview b")).to_have_text(TITLE)
        assert reader.tweet("Older tweet 3").bounding_box()["y"] == pytest.approx(top, abs=1)
        expect(own.locator(".link-preview img")).to_have_js_property("naturalWidth", 640)
        expect(own.locator(".link-preview img")).to_have_css("background-color", GREY)
        assert [request.path for request in site.received] == ["/page", "/snow.png"]

        own.get_by_label("More").click()
        own.get_by_role("button", name="Remove link preview").click()
        expect(own.locator(".link-preview")).to_have_count(0)
        expect(tweet.locator(".link-preview")).to_have_count(0)
        for visitor in (author, reader):
            visitor.page.close()  # before their streams break


@pytest.mark.long
def test_an_author_sees_and_declines_a_preview_before_posting(
    open_browser: OpenBrowser,
    linked: tuple[Site, threading.Event],
    tmp_path: Path,
    empty_data: Path,
    shots: Path,
) -> None:
    site, may_answer = linked
    may_answer.set()
    with start(
        "serve", tmp_path, "--no-seed", copy_of=empty_data, **FAST_SIGNUP_ENV, **ONLY_LOOPBACK
    ) as server:
        author = open_browser(base_url=server.address).register()
        page, form = author.page, author.page.locator("main .composer")
        page.goto("/home")
        text, button = form.locator("[name=content]"), form.get_by_text("Preview link")
        text.fill("No link yet")
        expect(form.get_by_label("No link preview")).to_be_hidden()
        text.fill(f"Only typed: {site.url}/typed")
        expect(button).to_be_visible()
        choose_audience(form, "Followers")
        expect(button).to_be_hidden()
        choose_audience(form, "Everyone, but not in searches")

        text.fill(f"Declined: {site.url}/page")
        button.click()
        expect(form.locator(".link-preview b")).to_have_text(TITLE)
        examine(author, shots / "link-preview-composer")
        form.get_by_label("No link preview").check()
        expect(form.locator(".link-preview")).to_be_hidden()
        page.reload()
        expect(form.get_by_label("No link preview")).to_be_checked()
        form.get_by_role("button", name="Post", exact=True).click()
        expect(text).to_have_value("")

        shown = author.post(f"Shown: {site.url}/page")
        expect(shown.locator(".link-preview")).to_be_visible()
        linking = author.post(f"Linking: {server.address}/t/{shown.get_attribute('data-id')}")
        expect(linking.locator(".quoted .link-preview b")).to_have_text(TITLE)
        page.reload()
        expect(author.tweet("Declined:")).to_be_visible()
        expect(author.tweet("Declined:").locator(".link-preview")).to_have_count(0)
        examine(author, shots / "link-preview-linked-tweet")
        assert [request.path for request in site.received] == ["/page", "/snow.png"]
        page.close()  # before its stream breaks


@pytest.mark.long
@pytest.mark.parametrize("word", ["Timetables", "feeder", "idempotency"])
def test_the_previews_of_the_demo_fit(open_browser: OpenBrowser, shots: Path, word: str) -> None:
    visitor = open_browser().register()
    visitor.page.goto(f"/search?q={word}")

    visitor.page.locator(".link-preview").scroll_into_view_if_needed()

    examine(visitor, shots / f"link-preview-{word.lower()}")

"""On a small phone, a page in another language has no English word, and room for every label."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from django.utils import translation
from playwright.sync_api import Locator, Page, expect

from deploy.local.conditions import wait_until
from tests.support import languages
from tests.support.languages import find_latin_words, read_page, translate
from tests.support.servers.serving import FAST_SIGNUP_ENV, start
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form
from tests.support.visitors.uploading import noise
from web.templating import shorten

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

WIDTH = 320
USERNAME = re.compile(r"\bu[0-9a-f]{10}")
PICTURE = {"name": "写真", "mimeType": "image/png", "buffer": noise(64)}
STRANGERS_PAGES = "/ /login /signup /forgot /about /about/rules /explore"
MEMBERS_PAGES = """
/welcome /home /explore /explore?q=写真 /tags/写真 /notifications /messages /messages/new /lists
/bookmarks /drafts /compose /settings /settings/profile /settings/privacy /settings/notifications
/settings/filters /settings/security /settings/data /settings/password
"""
# Returns the labels that reach beyond the screen, or beyond an element that clips them. It
# skips names and members' texts, which may end in an ellipsis.
FIND_CUT_LABELS = """() => {
  const root = document.querySelector("dialog[open]") ?? document.body;
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const labels = [];
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    const isVisible = parentElement.checkVisibility({ visibilityProperty: true });
    if (!isVisible || !/\\p{sc=Cyrillic}/u.test(data)) continue;
    const range = document.createRange();
    range.selectNode(walker.currentNode);
    const text = range.getBoundingClientRect();
    const frames = [{ left: 0, right: innerWidth, width: innerWidth }];
    for (let element = parentElement; element; element = element.parentElement) {
      const { overflowX, position } = getComputedStyle(element);
      if (overflowX !== "visible" || element.matches(".button")) {
        frames.push(element.getBoundingClientRect());
      }
      if (position === "fixed") break;
    }
    if (!text.width || frames.some(({ width }) => width <= 1)) continue; // for screen readers
    if (frames.some(({ left, right }) => text.left < left - 1 || text.right > right + 1)) {
      labels.push(data.trim());
    }
  }
  return labels;
}"""


@dataclass
class Reader:
    """Collects the flaws of everything that it looks at, so that one run shows them all."""

    page: Page
    flaws: list[tuple[str, str]] = field(default_factory=list)

    def look(self, name: str) -> None:
        text = USERNAME.sub("", read_page(self.page.content()))
        words = find_latin_words(text, allowed=["English", "GIF"])
        self.flaws += [(name, f"Latin: {word}") for word in sorted(words)]
        self.flaws += [(name, f"cut: {label}") for label in self.page.evaluate(FIND_CUT_LABELS)]
        if self.page.evaluate("document.documentElement.scrollWidth") > WIDTH:
            self.flaws.append((name, "scrolls sideways"))

    def visit(self, path: str) -> None:
        assert self.page.goto(path).ok, path
        self.look(path)

    def look_at_toast(self, text: str) -> None:
        expect(self.page.locator(".toast")).to_contain_text(translate(text))
        self.look(text)

    def look_at_menus(self, root: Locator) -> None:
        for summary in root.locator("details.menu > summary:visible").all():
            summary.click()
            self.look(f"a menu of {self.page.url}")
            self.page.keyboard.press("Escape")

    def open_dialog(self, opener: Locator) -> Locator:
        opener.dispatch_event("click")  # it may be in a closed menu
        dialog = self.page.locator("dialog[open]:not([aria-busy]):has(form)")
        expect(dialog).to_be_visible()
        self.look(f"the dialog {opener.get_attribute('href')}")
        return dialog

    def close_dialog(self) -> None:
        self.page.keyboard.press("Escape")
        self.page.wait_for_function("() => !history.state && !document.querySelector(':modal')")


@pytest.fixture(scope="module")
def translated_site(
    tmp_path_factory: pytest.TempPathFactory, empty_data: Path, generated_locale_dir: Path
) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("translated")
    (folder / "translated_settings.py").write_text(
        f"from {FAST_SIGNUP_ENV['DJANGO_SETTINGS_MODULE']} import *\n"
        f"LANGUAGES = {languages.LANGUAGES!a}\n"
        f"LOCALE_PATHS = [{str(generated_locale_dir)!a}]\n"
    )
    variables = FAST_SIGNUP_ENV | {
        "DJANGO_SETTINGS_MODULE": "translated_settings",
        "PYTHONPATH": str(folder),
        "SITE_NAME": "広場",
    }
    with start("serve", folder, "--no-seed", copy_of=empty_data, **variables) as server:
        yield server.address


@pytest.fixture
def open_phone(translated_site: str, open_browser: OpenBrowser) -> OpenBrowser:
    viewport = {"width": WIDTH, "height": 640}
    return lambda: open_browser(base_url=translated_site, locale=languages.CODE, viewport=viewport)


@pytest.fixture
def alice(open_phone: OpenBrowser) -> Visitor:
    return open_phone().register()


@pytest.fixture
def bob(open_phone: OpenBrowser, alice: Visitor) -> Visitor:
    bob = open_phone().register()
    submit(bob, f"/@{alice.username}/follow")
    submit(alice, f"/@{bob.username}/follow")
    return bob


@pytest.fixture
def reader(alice: Visitor, bob: Visitor) -> Reader:
    return Reader(alice.page)


def submit(visitor: Visitor, path: str, **fields: str) -> None:
    assert post_form(visitor.page, path, form=fields, max_redirects=0).status == 302


def post(visitor: Visitor, **fields: str) -> str:
    """Returns the path of the new tweet."""
    response = post_form(visitor.page, "/compose", form=fields, headers={"HX-Request": "true"})
    return response.headers["x-posted"]


def test_the_pages(reader: Reader, alice: Visitor, bob: Visitor, open_phone: OpenBrowser) -> None:
    thread = post(bob, content=f"#写真 @{alice.username}", poll_1="はい", poll_2="いいえ")
    stranger = Reader(open_phone().page)

    for path in [*STRANGERS_PAGES.split(), thread]:
        stranger.visit(path)
    for path in [*MEMBERS_PAGES.split(), f"/@{alice.username}", f"/@{bob.username}", thread]:
        reader.visit(path)

    assert stranger.flaws + reader.flaws == []


def test_a_refused_log_in_leaves_one_chooser(open_phone: OpenBrowser) -> None:
    visitor = open_phone()
    page = visitor.page
    page.goto("/login")
    page.locator("[name=email]").fill("nobody")
    page.locator("[name=password]").fill("not the password")

    page.keyboard.press("Enter")

    expect(page.get_by_role("alert")).to_be_visible()
    expect(page.locator("[action='/settings/language']")).to_have_count(1)
    visitor.problems.clear()


def test_the_menus_and_dialogs(reader: Reader, alice: Visitor, bob: Visitor) -> None:
    page, threads = alice.page, [post(alice, content="朝"), post(bob, content="夜")]
    seen_urls = set()

    for path in [*threads, f"/@{bob.username}", f"/@{alice.username}", "/lists"]:
        page.goto(path)
        reader.look_at_menus(page.locator("body"))
        for opener in page.locator("[data-dialog], [data-compose], [data-compose-quote]").all():
            if (url := opener.get_attribute("href")) not in seen_urls:
                seen_urls.add(url)
                reader.open_dialog(opener)
                reader.close_dialog()
    page.keyboard.press("?")
    expect(page.locator("dl.keys")).to_be_visible()
    reader.look("the list of keys")

    assert len(seen_urls) > 10
    assert reader.flaws == []


def test_the_composer_and_the_viewer(reader: Reader, alice: Visitor) -> None:
    page = alice.page
    page.goto("/home")

    dialog = reader.open_dialog(page.locator("a.compose"))
    dialog.locator("[name=content]").fill("写真")
    reader.look_at_menus(dialog)
    dialog.locator("[type=file]").set_input_files([PICTURE, PICTURE])
    expect(dialog.locator(".attachments [data-state=ready]")).to_have_count(2)
    reader.look("pictures")
    dialog.locator(".thumb").first.click()
    reader.look("a picture's description")
    dialog.locator("[data-do=close]").first.click()
    for tool in (".limits", ".polling", ".warning"):
        dialog.locator(f"{tool} > summary").click()
        reader.look(tool)
    dialog.locator(".send button").click()
    reader.look_at_toast("Posted")
    page.locator("[data-view]").first.click()
    expect(page.locator(".viewer-tweet")).to_be_visible()
    reader.look("the viewer")

    assert reader.flaws == []


def test_toasts_and_live_counts(reader: Reader, alice: Visitor, bob: Visitor) -> None:
    page, thread = alice.page, post(alice, content="朝", poll_1="はい", poll_2="いいえ")
    tweet_id = thread.rpartition("/")[2]
    frames: list[str] = []
    page.on(
        "websocket", lambda socket: socket.on("framereceived", lambda data: frames.append(data))
    )
    page.goto(thread)
    # A thread's events are not replayed, so wait for its subscription. A call delivers the frames.
    wait_until(lambda: page.title() and f"tweet:{tweet_id}" in "".join(frames), 30.0)

    submit(bob, f"/t/{tweet_id}/like")
    post(bob, content="夜", reply=tweet_id)
    expect(page.locator("[data-word=like]")).to_have_text(translate("1 like"))
    expect(page.locator(".new-items")).to_have_text(translate("1 new post"))
    reader.look("live counts")
    page.locator("[formaction$='/pin']").dispatch_event("click")
    reader.look_at_toast("Pinned to your profile")
    reader.open_dialog(page.locator("[href$='/delete']")).locator("button.danger").click()
    reader.look_at_toast("Your post is deleted")

    assert reader.flaws == []


def test_the_chat(reader: Reader, alice: Visitor, bob: Visitor) -> None:
    page = alice.page
    submit(bob, f"/messages/@{alice.username}", content="こんにちは")

    reader.visit("/messages")
    reader.visit(f"/messages/@{bob.username}")
    page.locator(".bubble").hover()
    reader.look_at_menus(page.locator("main"))
    page.route("/messages/send", lambda route: route.abort())
    page.locator("#chat-box [type=file]").set_input_files(PICTURE)
    page.locator("#chat-box [name=content]").fill("さようなら")
    reader.look("a message with a picture")
    page.keyboard.press("Enter")
    expect(page.locator("#outbox")).to_contain_text(translate("No connection. Trying again…"))
    reader.look("an unsent message")

    assert reader.flaws == []
    page.goto("about:blank")
    alice.problems[:] = [text for text in alice.problems if "ERR_FAILED" not in text]


def test_scripts_shorten_numbers_as_the_server_does(
    alice: Visitor, generated_language: str
) -> None:
    numbers = [0, 999, 1000, 1050, 1250, 1750, 12_345, 999_999, 1_250_000]
    alice.page.goto("/home")

    texts = alice.page.evaluate(
        "async (numbers) => numbers.map((await import('/static/web/counts.js')).shorten)", numbers
    )

    with translation.override(generated_language):
        assert texts == [shorten(number) for number in numbers]

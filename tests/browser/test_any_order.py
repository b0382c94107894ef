"""A member writes a thread, and saves, taps twice, reloads and goes back and forward at random."""

import random
import re
from collections.abc import Callable
from contextlib import suppress
from itertools import count
from typing import Any

import pytest
from playwright.sync_api import Error, Locator, Page, expect

from deploy.local.conditions import wait_until
from tests.support.visitors.browsing import OpenBrowser

pytestmark = pytest.mark.browser

NUM_STEPS = 25
AUDIENCES = ("public", "unlisted", "followers")  # in the order of the menu
MARK_LEAVING = "addEventListener('beforeunload', () => (window.isLeaving = true))"
# Returns null while the page loads, or shows something else than its URL names.
READ_PAGE = r"""() => {
  const form = document.querySelector("main .composer");
  const isDraft = Boolean(form?.elements.opened);
  if (window.isLeaving || document.readyState !== "complete") return null;
  if (isDraft !== /^\/drafts\/\d+$/.test(location.pathname)) return null;
  if (!form) return {};
  if (!form.dataset.ready || form.querySelector(".type-ahead, [readonly]")) return null;
  const read = (side) => [...form.querySelectorAll(`.parts li:has([value^=${side}]) .content`)]
    .map((part) => part.textContent);
  const { content, key, visibility } = form.elements;
  return {
    isDraft, key: key.value, before: read("before"), text: content.value, after: read("after"),
    audience: visibility.value || "public",
  };
}"""


class Writer:
    """Performs steps, and remembers what the member has typed and chosen last."""

    def __init__(self, page: Page, seed: int = 0) -> None:
        self.page, self.random = page, random.Random(seed)
        self.parts: list[str] = []
        self.audience, self.is_saved = "public", False
        self._numbers = count(1)
        self._form = page.locator("main .composer")
        page.add_init_script(MARK_LEAVING)
        page.goto("/explore")
        page.goto("/home")

    def type(self) -> None:
        view = self._open_composer()
        text = f"{view['text']} w{next(self._numbers)}".strip()
        self._form.locator("[name=content]").fill(text)
        self.parts = [*view["before"], text, *view["after"]]

    def choose_audience(self, audience: str = "") -> None:
        self._open_text()
        self.audience = audience or self.random.choice(AUDIENCES)
        self._form.locator(".audiences summary").click()
        self._form.locator(".audiences button").nth(AUDIENCES.index(self.audience)).click()

    def add_part(self) -> None:
        self._save_with(self._form.locator("[value=add]"))

    def save(self) -> None:
        self._save_with(self._form.locator("[value=save]"))

    def open_other_part(self) -> None:
        view = self._open_text()
        if num_others := len(view["before"] + view["after"]):
            self._save_with(
                self._form.locator(".parts button").nth(self.random.randrange(num_others))
            )

    def follow_link(self) -> None:
        with self.page.expect_event("load"):
            self.page.locator(".side nav > [href='/notifications']").click()

    def reload(self) -> None:
        self.page.reload()

    def back(self) -> None:
        if self.page.evaluate("navigation.canGoBack"):
            self._traverse(self.page.go_back)

    def forward(self) -> None:
        if self.page.evaluate("navigation.canGoForward"):
            self._traverse(self.page.go_forward)

    def post(self, *, from_list: bool) -> None:
        if from_list and self.is_saved:
            self.page.goto("/drafts")
            with self.page.expect_event("load"):
                self._tap(self.page.get_by_role("button", name="Post now"))
            if "/drafts" not in self.page.url:
                return
        self._open_text()
        self._tap(self._form.locator(".send button"))
        expect(self.page.locator("article.tweet", has_text=self.parts[0]).first).to_be_visible()

    def check(self) -> dict[str, Any]:
        """Waits until the page shows the last text and audience, if it has a composer."""
        views = []

        def is_current() -> bool:
            with suppress(Error):  # the page is being replaced
                views.append(self.page.evaluate(READ_PAGE))
                return self._is_current(views[-1])
            return False

        with suppress(TimeoutError):
            wait_until(is_current, 30)
        assert self._is_current(views[-1]), f"{views[-1]} is not {self.parts}, {self.audience}"
        return views[-1]

    def _is_current(self, view: dict[str, Any] | None) -> bool:
        if not view:
            return view is not None
        if self.is_saved and not view["isDraft"]:
            return view["text"] == ""
        parts = [text for text in (*view["before"], view["text"], *view["after"]) if text]
        return (parts, view["audience"]) == (self.parts, self.audience)

    def _open_composer(self) -> dict[str, Any]:
        if self.check().get("isDraft") != self.is_saved:
            self.page.goto("/drafts" if self.is_saved else "/home")
            if self.is_saved:
                with self.page.expect_event("load"):
                    self.page.get_by_role("link", name="Edit").click()
        return self.check()

    def _open_text(self) -> dict[str, Any]:
        if not self.parts:
            self.type()
        return self._open_composer()

    def _save_with(self, button: Locator) -> None:
        key = self._open_text()["key"]
        self._tap(button)
        expect(self._form.locator(f"[name=key][value='{key}']")).to_have_count(0)
        self.is_saved = True

    def _tap(self, button: Locator) -> None:
        button.click(click_count=self.random.choice([1, 2]))

    def _traverse(self, go: Callable[..., object]) -> None:
        with suppress(Error):  # the page may replace itself at once
            go(wait_until="commit")


def expect_posted(writer: Writer, username: str) -> None:
    page = writer.page
    page.goto(f"/@{username}")
    page.locator("main article.tweet", has_text=re.compile(rf"{writer.parts[0]}\b")).locator(
        "a.when"
    ).click()
    expect(page.locator(":is(#focus, .conversation) .content")).to_have_text(writer.parts)
    audiences = page.locator("main article.tweet").evaluate_all(
        "cards => cards.map(card => card.querySelector('.i.followers, .i.unlisted')?.classList[1])"
    )
    assert {audience or "public" for audience in audiences} == {writer.audience}
    page.goto("/drafts")
    expect(page.get_by_text("No drafts")).to_be_visible()


@pytest.mark.parametrize(
    "seed", [1, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(2, 7))]
)
def test_the_last_text_is_posted_once_to_the_last_audience(
    open_browser: OpenBrowser, seed: int
) -> None:
    alice = open_browser().register()
    writer = Writer(alice.page, seed)
    weights = {
        writer.type: 6,
        writer.choose_audience: 2,
        writer.add_part: 3,
        writer.open_other_part: 1,
        writer.save: 1,
        writer.follow_link: 2,
        writer.reload: 2,
        writer.back: 4,
        writer.forward: 2,
    }

    for step in writer.random.choices(list(weights), list(weights.values()), k=NUM_STEPS):
        step()
        writer.check()
    writer.post(from_list=bool(seed % 2))

    expect_posted(writer, alice.username)


@pytest.mark.long
@pytest.mark.parametrize(
    "steps",
    [
        "type add_part type follow_link back type add_part type",
        "type add_part type back forward type",
        "type add_part type reload back reload forward type",
        "type add_part type open_other_part type follow_link back back forward type",
    ],
)
def test_going_back_doubles_no_part(open_browser: OpenBrowser, steps: str) -> None:
    alice = open_browser().register()
    writer = Writer(alice.page)

    for step in steps.split():
        getattr(writer, step)()
        writer.check()
    writer.post(from_list=False)

    expect_posted(writer, alice.username)


@pytest.mark.long
@pytest.mark.parametrize("steps", ["type save type", "type save", "type add_part"])
def test_post_now_opens_unsaved_changes(open_browser: OpenBrowser, steps: str) -> None:
    alice = open_browser().register()
    writer = Writer(alice.page)
    for step in steps.split():
        getattr(writer, step)()

    writer.choose_audience("followers")
    writer.post(from_list=True)

    expect_posted(writer, alice.username)


@pytest.mark.long
@pytest.mark.parametrize("name", ["Post now", "Schedule"])
def test_the_unsaved_changes_of_another_tab_open_too(open_browser: OpenBrowser, name: str) -> None:
    writer = Writer(open_browser().register().page)
    writer.save()
    writer.type()
    writer.choose_audience("followers")

    writer.page = writer.page.context.new_page()
    writer.page.goto("/drafts")
    with writer.page.expect_event("load"):
        writer.page.locator(".later").get_by_text(name).click()

    assert writer.check().get("isDraft")

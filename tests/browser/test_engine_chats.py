"""A chat's menus, the reader's place and the offline page, in WebKit and Firefox."""

import pytest

from tests.support.engines.members import Member, NewMember
from tests.support.engines.tabs import PHONE_WIDTH, OpenTab, Tab

pytestmark = pytest.mark.browser

HAS_LOADED = "return document.getElementById('chat-box').dataset.autosave"
SCROLL_AND_LOAD_ANCHORING = """
  arguments[0].scrollIntoView();
  const entry = performance.getEntriesByType("resource").find(it => it.name.includes("anchoring"));
  return entry && import(entry.name).then(() => true);"""
MEASURE_TOP = """
  return new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)))
    .then(() => arguments[0].getBoundingClientRect().top);"""


@pytest.fixture
def alice(new_member: NewMember) -> Member:
    return new_member("alice")


@pytest.fixture
def bob(new_member: NewMember) -> Member:
    return new_member("bob")


def open_chat(tab: Tab, member: Member, other: Member) -> None:
    tab.become(member)
    tab.go(f"/messages/@{other.username}")
    tab.wait(lambda: tab.run(HAS_LOADED), "load the chat's scripts")


def drop_connection(content_type: str, body: bytes) -> bytes:
    raise ConnectionResetError


@pytest.mark.parametrize("width", [PHONE_WIDTH, 1280])
def test_a_menu_is_as_high_as_its_items(
    open_tab: OpenTab, alice: Member, bob: Member, width: int
) -> None:
    tab = open_tab(width=width)
    bob.send(alice, "Hello")
    open_chat(tab, alice, bob)

    tab.run("document.querySelector('.bubble .plain').click()")

    assert tab.find(".bubble .menu > div").size["height"] < 4 * 56  # the time and three items
    tab.find("button", name="Copy text")


def test_a_new_message_does_not_move_the_earlier_ones(tab: Tab, alice: Member, bob: Member) -> None:
    for number in range(8):
        bob.send(alice, f"Number {number}." + "\nline" * 8)
    open_chat(tab, alice, bob)
    message = tab.find(".bubble", text="Number 1.")
    tab.wait(lambda: tab.run(SCROLL_AND_LOAD_ANCHORING, message), "scroll")
    top = tab.run(MEASURE_TOP, message)

    bob.send(alice, "A new one")

    tab.find("button", name="New messages")
    assert tab.run(MEASURE_TOP, message) == pytest.approx(top, abs=1)


def test_the_offline_page_stands_in_for_a_page_that_fails(
    tab: Tab, monkeypatch: pytest.MonkeyPatch
) -> None:
    tab.go("/about")
    tab.run("navigator.serviceWorker.register('/sw.js')")
    is_active = "return navigator.serviceWorker.controller?.state === 'activated'"
    tab.wait(lambda: tab.run(is_active), "start the service worker")
    monkeypatch.setattr(tab.proxy, "rewrite", drop_connection)

    tab.run("location.assign('/help')")

    tab.find("h1", text="No connection")

"""The main flows on a phone, in WebKit, in a WebKit without what iOS 15.8 lacks, and in Firefox."""

import re
import secrets
from pathlib import Path

import pytest
from selenium.webdriver import Keys

from tests.support.engines.members import Member, NewMember
from tests.support.engines.tabs import Tab
from tests.support.samples.form_files import stripes
from tests.support.visitors.browsing import PASSWORD, TWEET

pytestmark = pytest.mark.browser

ADD_PICTURES = "Add pictures or a video"
COMPOSER = ".composer"
UPLOADS = "/compose/media"


@pytest.fixture
def alice(tab: Tab, new_member: NewMember) -> Member:
    """The member who uses the browser."""
    member = new_member("alice")
    tab.become(member)
    return member


@pytest.fixture
def bob(new_member: NewMember) -> Member:
    return new_member("bo")


@pytest.fixture
def photos(tmp_path: Path) -> list[Path]:
    files = [tmp_path / "red.png", tmp_path / "lime.png"]
    for file in files:
        file.write_bytes(stripes(file.stem))
    return files


def load_until_shown(tab: Tab, path: str, text: str) -> None:
    """Loads the page again until the workers have put this tweet on it."""

    def is_shown() -> bool:
        tab.go(path)
        return bool(tab.list_visible(TWEET, text=text))

    tab.wait(is_shown, f"find {text}")


def wait_for_posted_photos(tab: Tab, author: Member, text: str, count: int) -> None:
    tab.wait(lambda: text in author.read(f"/@{author.username}"), "post")
    tab.go(f"/@{author.username}")
    tweet = tab.find(TWEET, text=text)
    script = """return [...arguments[0].querySelectorAll(".gallery img")]
      .filter((image) => image.naturalWidth > 0).length"""
    tab.wait(lambda: tab.run(script, tweet) == count, f"show {count} photos")


def test_a_newcomer_signs_up(tab: Tab) -> None:
    username = f"u{secrets.token_hex(5)}"
    tab.go("/signup")

    tab.type("username", username)
    tab.type("email", f"{username}@example.com")
    tab.type("password", PASSWORD)
    tab.press("Create account", within="main form")

    tab.wait_for_page("/welcome")
    assert tab.run("return document.body.dataset.visitor") == username


def test_a_member_logs_in_after_a_wrong_password(tab: Tab, bob: Member) -> None:
    tab.go("/login")
    tab.type("email", bob.email)
    tab.type("password", "not the password")
    tab.press("Log in", within="main form")
    tab.find("main [role=alert]")

    tab.type("password", PASSWORD + Keys.ENTER)

    tab.wait_for_page("/home")
    assert tab.run("return document.body.dataset.visitor") == bob.username


def test_a_member_posts_photos(tab: Tab, alice: Member, photos: list[Path]) -> None:
    tab.go("/home")
    tab.type("content", "Two flags")

    tab.choose_files(ADD_PICTURES, *photos)
    tab.wait(lambda: len(tab.list_visible("[data-state=ready]")) == 2, "upload")
    tab.press("Post", within=COMPOSER)

    wait_for_posted_photos(tab, alice, "Two flags", 2)


def test_a_post_waits_for_its_photo(tab: Tab, alice: Member, photos: list[Path]) -> None:
    tab.go("/home")
    tab.type("content", "One flag")

    with tab.proxy.holding(UPLOADS):
        tab.choose_files(ADD_PICTURES, photos[0])
        tab.find("[data-state=working]")
        tab.press("Post", within=COMPOSER)
        tab.find("button", name="Posts when ready…")

    wait_for_posted_photos(tab, alice, "One flag", 1)


def test_the_composer_suggests_a_name(tab: Tab, alice: Member, bob: Member) -> None:
    alice.follow(bob)
    tab.go("/home")

    field = tab.type("content", f"Hello @{bob.username[:-2]}")
    tab.find("[role=option]", text=bob.username).click()

    assert field.get_property("value") == f"Hello @{bob.username} "


def test_a_member_replies_in_the_dialog(tab: Tab, alice: Member, bob: Member) -> None:
    bob.post("Who has a ladder?")
    tab.go(f"/@{bob.username}")

    tab.press("Reply, 0 so far")
    tab.find("dialog [name=content]")
    tab.type("content", "I have one")
    tab.press("Reply", within=COMPOSER)

    tab.wait(lambda: not tab.list_visible("dialog [name=content]"), "close the dialog")
    thread = str(tab.find(f"{TWEET} a.when").get_property("pathname"))
    load_until_shown(tab, thread, "I have one")


def test_a_chat_sends_and_receives(tab: Tab, alice: Member, bob: Member) -> None:
    tab.go(f"/messages/@{bob.username}")

    tab.type("content", "Coffee at ten?")
    tab.press("Send")
    tab.wait(lambda: "Coffee at ten?" in bob.read(f"/messages/@{alice.username}"), "send")
    bob.send(alice, "Gladly")

    tab.find("#message-list .bubble", text="Gladly")
    assert len(tab.list_visible(".bubble", text="Coffee at ten?")) == 1


def test_the_menu_of_a_message_opens_on_a_press(tab: Tab, alice: Member, bob: Member) -> None:
    alice.send(bob, "Wrong chat")
    tab.go(f"/messages/@{bob.username}")
    tab.find("#message-list .bubble", text="Wrong chat")
    assert tab.list_visible("a, button", name=re.compile("Delete message|Hide chat")) == []

    tab.press("Options of this message")

    tab.find("a, button", name="Delete message")


def test_a_new_post_arrives_live(tab: Tab, alice: Member, bob: Member) -> None:
    bob.post("An old one")
    alice.follow(bob)
    load_until_shown(tab, "/home", "An old one")

    bob.post("A live one")
    tab.press("1 new post")

    tab.find(TWEET, text="A live one")


def test_a_search_finds_a_post(tab: Tab, alice: Member, bob: Member) -> None:
    word = f"kumquat{secrets.token_hex(4)}"
    bob.post(f"Ripe {word} today")
    tab.wait(lambda: "Ripe" in alice.read(f"/explore?q={word}"), "index the post")
    tab.go("/explore")

    tab.type("q", word + Keys.ENTER)

    tab.wait(lambda: word in tab.path, "search")
    tab.find(TWEET, text=f"Ripe {word} today")


def test_the_settings_change_the_profile(tab: Tab, alice: Member) -> None:
    tab.go("/settings")
    tab.press(re.compile("Profile.*Picture.*"), within="main")
    tab.wait_for_page("/settings/profile")

    tab.type("bio", "Grows tomatoes")
    tab.press("Save")

    tab.wait_for_page(f"/@{alice.username}")
    tab.find("main", text="Grows tomatoes")


def test_the_settings_change_the_colours(tab: Tab, alice: Member) -> None:
    def is_dark() -> bool:
        return tab.take_screenshot().convert("L").resize((1, 1)).tobytes()[0] < 80

    tab.go("/settings")
    tab.wait(lambda: not is_dark(), "show light colours")

    tab.press("Dark")
    tab.press("Use these colours")

    tab.wait(is_dark, "show dark colours")

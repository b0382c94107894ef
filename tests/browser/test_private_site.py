"""The first ten minutes of a club's site, from an empty database."""

import re
from collections.abc import Callable, Iterator
from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image, ImageDraw
from playwright.sync_api import Page, expect

from tests.support.commands import run
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, start
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

NAME = "Riverside Rowing Club"
PHONE = {"width": 390, "height": 740}
LONG_TWEET = " ".join(["We rowed up to the old bridge, and turned in the fog."] * 19)

Look = Callable[[Visitor, str], None]


@pytest.fixture
def club(tmp_path: Path, empty_data: Path) -> Iterator[str]:
    """The URL of a members-only site, whose administrator was created as its greeting says."""
    variables = FAST_SIGNUP_ENV | {"MEMBERS_ONLY": "on", "TWEET_LENGTH": "2000"}
    with start("serve", tmp_path, "--no-seed", copy_of=empty_data, **variables) as server:
        pattern = r"(manage\.py createsuperuser)"
        command = server.process.wait_until(lambda: server.process.find_in_log(pattern)).split()
        variables |= {"DATA_DIR": str(server.data), "DJANGO_SUPERUSER_PASSWORD": PASSWORD}
        options = ("--noinput", "--username=dora", "--email=dora@example.com")
        result = run(*command, *options, environment=EMBEDDED_BACKENDS_ENV | variables)
        assert result.returncode == 0, result.stderr
        yield server.address


def test_an_administrator_sets_up_a_site_that_only_members_read(
    club: str, open_browser: OpenBrowser, shots: Path
) -> None:
    def look(visitor: Visitor, name: str) -> None:
        examine(visitor, shots / f"club-{name}")

    founder = open_browser(base_url=club, permissions=["clipboard-read", "clipboard-write"])
    founder.log_in("dora", PASSWORD)
    choose_appearance(founder, look)
    write_texts(founder, look)
    founder.post("Welcome aboard")
    link = invite(founder, look)
    member = open_browser(base_url=club, viewport=PHONE)
    join(member, link, look)
    post_long_tweet(member, look)
    begin_step(founder.page, "Turn on the weekly digest")
    press(founder.page, "Turn the digest on")
    expect(founder.page.get_by_text("The digest is on.")).to_be_visible()

    founder.page.goto("/home")
    expect(founder.page.get_by_text("Set up your site")).to_be_hidden()
    stranger = open_browser(base_url=club)
    for name, path in {
        "front": "/",
        "about": "/about",
        "rules": "/about/rules",
        "login": "/explore",
    }.items():
        stranger.page.goto(path)
        assert not re.search("dora|emil|aboard|old bridge|regatta", stranger.page.content())
        look(stranger, name)


def choose_appearance(founder: Visitor, look: Look) -> None:
    page = founder.page
    begin_step(page, "Choose a name and a logo")
    page.get_by_label("Username or e-mail address").fill("dora")
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Log in")
    page.get_by_label("Name:").fill(NAME)
    page.get_by_label("Logo:").set_input_files(draw_logo())
    page.get_by_label("Pick a colour").fill("#ffd400")
    page.get_by_label("Headline").fill("Pull together.")
    press(page, "Save")
    expect(page.get_by_label("Dark theme: #ffd400")).to_be_visible()
    look(founder, "appearance")


def write_texts(founder: Visitor, look: Look) -> None:
    page = founder.page
    for step, text in {
        "Write the rules": "# On this site\n1. Be **kind**.\n2. [Ask us](/about/contact) first.",
        "Say how to contact you": "Write to board@example.com.",
    }.items():
        begin_step(page, step)
        page.get_by_label("Text").fill(text)
        press(page, "Save")
        expect(page.get_by_text("was added successfully")).to_be_visible()
    page.goto("/admin/accounts/sitepage/1/change/")
    look(founder, "rules-form")
    page.goto("/home")
    look(founder, "checklist")
    page.goto("/admin/accounts/announcement/add/")
    page.get_by_label("Text").fill("The regatta is on **Saturday**.")
    look(founder, "announcement-form")
    press(page, "Save")
    expect(page.get_by_text("was added successfully")).to_be_visible()


def invite(founder: Visitor, look: Look) -> str:
    page = founder.page
    begin_step(page, "Invite somebody")
    press(page, "Save")
    page.wait_for_url("**/invitation/")
    look(founder, "invitation")
    press(page, "Copy")
    expect(page.get_by_text("Copied")).to_be_visible()
    return page.evaluate("navigator.clipboard.readText()")


def join(member: Visitor, link: str, look: Look) -> None:
    page = member.page
    page.goto(link)
    look(member, "signup")
    page.set_viewport_size(PHONE)
    page.get_by_label("Username").fill("emil")
    page.get_by_label("E-mail").fill("emil@example.com")
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Create account")
    page.wait_for_url("/welcome")
    page.goto("/home")
    expect(page.get_by_role("main").get_by_role("link", name=NAME)).to_be_visible()
    expect(member.tweet("Welcome aboard")).to_be_visible()
    look(member, "home")
    press(page, "Dismiss")
    expect(page.get_by_text("The regatta")).to_be_hidden()


def post_long_tweet(member: Visitor, look: Look) -> None:
    page = member.page
    page.set_viewport_size(PHONE)
    page.goto("/compose")
    page.get_by_label("What is happening?").fill(LONG_TWEET)
    expect(page.locator(".counter")).to_have_text(str(2000 - len(LONG_TWEET)))
    press(page, "Post")
    expect(member.tweet("old bridge")).to_be_visible()
    page.goto("/@emil")
    more = page.get_by_role("link", name="Show more")
    expect(more).to_be_visible()
    more.scroll_into_view_if_needed()
    look(member, "long-tweet")
    expect(more).to_be_hidden()  # the wide window has room for all of it


def begin_step(page: Page, name: str) -> None:
    page.goto("/home")
    page.get_by_role("link", name=name).click()


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).first.click()


def draw_logo() -> dict[str, str | bytes]:
    """Returns two crossed oars on a yellow disc, with transparent corners."""
    logo = Image.new("RGBA", (512, 512))
    pen = ImageDraw.Draw(logo)
    pen.ellipse((0, 0, 511, 511), "gold")
    pen.line((130, 130, 382, 382), "navy", 50)
    pen.line((130, 382, 382, 130), "navy", 50)
    logo.save(file := BytesIO(), "PNG")
    return {"name": "logo.png", "mimeType": "image/png", "buffer": file.getvalue()}

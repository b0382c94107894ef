"""A club's year on phones, on a site that the manual's commands have installed without mail."""

import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Page, expect

from deploy.local.conditions import wait_until
from tests.browser.steps import add_app, ignore_status, press
from tests.browser.test_handover import PHONE, choose_role, open_member
from tests.browser.test_uploading import choose, wait_until_ready
from tests.support.features.factors import code_of
from tests.support.samples.form_files import stripes
from tests.support.servers.one_server import one_server, read_commands
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]

[INSTALL] = read_commands("Install")
FLAGS = (
    "--domain localhost --members-only --email-url none "
    "--admin-username dora --admin-email dora@example.com"
)
COLOURS = ["red", "lime", "blue", "yellow", "cyan", "magenta", "black", "white", "gray", "navy"]

Look = Callable[[Visitor, str], None]


class Club(NamedTuple):
    url: str
    key: str  # of the founder's authenticator app


@pytest.fixture
def club() -> Iterator[Club]:
    with one_server() as server:
        server.run_all(INSTALL[:6])
        server.inputs = ["Riverside Rowing", "en", PASSWORD, PASSWORD]
        output = server.run_all([f"{INSTALL[6]} {FLAGS}", *INSTALL[7:]])
        [key] = re.findall(r"key: +(\w+)", output)
        yield Club(f"https://localhost:{server.https_port}", key)


def test_a_clubs_year_needs_no_shell(club: Club, open_browser: OpenBrowser, shots: Path) -> None:
    def look(visitor: Visitor, name: str) -> None:
        examine(visitor, shots / f"year-{name}")
        visitor.page.set_viewport_size(PHONE)

    dora, emil, fay = (
        open_browser(base_url=club.url, viewport=PHONE, ignore_https_errors=True) for _ in range(3)
    )
    invitation = invite(dora, club.key)
    join(emil, "emil", invitation)
    join(fay, "fay", invitation)

    talk(emil, fay, look)
    find_a_date(emil, fay, look)
    share_photos(fay, emil)
    recover_password(dora, emil)
    leave(dora, fay, emil, look)
    notify_everybody(dora, emil, look)
    hand_over(dora, emil)


def read_link(page: Page) -> str:
    """Returns the link without its origin, because the test's site has another port."""
    url = urlsplit(page.locator(".invitation").first.inner_text())
    return f"{url.path}?{url.query}"


def invite(founder: Visitor, key: str) -> str:
    page = founder.log_in("dora", PASSWORD).page
    page.get_by_role("link", name="Invite somebody").click()
    page.get_by_label("Username or e-mail address").fill("dora")
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_label("One-time code").fill(code_of(key))
    press(page, "Log in")
    page.locator("[name=max_uses]").fill("5")
    press(page, "Save")
    return read_link(page)


def join(member: Visitor, username: str, invitation: str) -> None:
    page = member.page
    page.goto(invitation)
    page.get_by_label("Username").fill(username)
    page.get_by_label("E-mail").fill(f"{username}@example.com")
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Create account")
    press(page, "Skip", "link")
    expect(page.get_by_role("link", name="Everybody")).to_have_attribute("aria-current", "page")


def talk(emil: Visitor, fay: Visitor, look: Look) -> None:
    emil.post("Who rows on Sunday?")
    press(fay.page, "1 new post")
    fay.tweet("Who rows").locator("a.reply").click()
    dialog = fay.page.get_by_role("dialog")
    dialog.locator("[name=content]").fill("I do, at nine.")
    dialog.get_by_role("button", name="Reply", exact=True).click()
    expect(dialog).to_be_hidden()

    emil.page.goto("/home")
    expect(emil.page.get_by_role("group", name="Conversation")).to_contain_text("at nine")
    look(emil, "everybody")
    emil.page.get_by_role("navigation", name="Main").locator("summary").click()
    emil.page.get_by_role("link", name="Members").click()
    expect(emil.page.locator("main .who small")).to_have_text(["@dora", "@emil", "@fay"])
    look(emil, "members")
    emil.page.get_by_label("Search names and profiles").fill("fay")
    emil.page.keyboard.press("Enter")
    expect(emil.page.locator("main .who small")).to_have_text(["@fay"])


def find_a_date(emil: Visitor, fay: Visitor, look: Look) -> None:
    emil.page.goto("/compose")
    form = emil.page.locator("form.composer")
    form.locator("[name=content]").fill("When is the outing?")
    form.get_by_title("Poll").click()
    for number, day in enumerate(("1 May", "8 May"), start=1):
        form.get_by_label(f"Option {number}", exact=True).fill(day)
    form.get_by_label("Allow several choices").check()
    form.get_by_label("Show who voted, and allow changes").check()
    press(emil.page, "Post")
    expect(emil.page.locator("div.poll")).to_be_visible()

    fay.page.goto("/home")
    poll = fay.page.locator("div.poll")
    poll.get_by_label("1 May").check()
    press(fay.page, "Vote")
    expect(poll.locator("b")).to_have_text(["100%", "0%"])
    poll.get_by_label("1 May").uncheck()
    poll.get_by_label("8 May").check()
    press(fay.page, "Change vote")
    expect(poll.locator("b")).to_have_text(["0%", "100%"])
    look(fay, "poll")

    press(emil.page, "Who voted", "link")
    cells = emil.page.get_by_role("row").filter(has_text="fay").get_by_role("cell")
    expect(cells.last.get_by_label("yes")).to_be_visible()
    look(emil, "voters")


def share_photos(fay: Visitor, emil: Visitor) -> None:
    fay.page.goto("/compose")
    form = fay.page.locator("form.composer")
    form.locator("[name=content]").fill("Our outing")
    choose(form, *map(stripes, COLOURS))
    wait_until_ready(form, 10)
    press(fay.page, "Post")
    expect(fay.page.locator(".main-tweet .gallery img")).to_have_count(10)

    emil.page.goto("/home")
    expect(emil.tweet("Our outing")).to_contain_text("+6")


def recover_password(founder: Visitor, member: Visitor) -> None:
    member.page.goto("about:blank")
    member.page.context.clear_cookies()
    member.page.goto("/forgot")
    expect(member.page.get_by_text("This site sends no e-mail.")).to_be_visible()

    open_member(founder.page, "emil")
    press(founder.page, "Make a password link", "link")
    founder.page.get_by_label("Reason").fill("He asked at the boathouse.")
    press(founder.page, "Make a password link")

    member.page.goto(read_link(founder.page))
    member.page.get_by_label("New password").fill("a new password")
    press(member.page, "Save and log in")
    expect(member.page.get_by_text("@dora made a password link")).to_be_visible()


def leave(founder: Visitor, fay: Visitor, emil: Visitor, look: Look) -> None:
    fay.page.goto("about:blank")
    open_member(founder.page, "fay")
    press(founder.page, "Mark as left", "link")
    look(founder, "leaving")
    founder.page.get_by_label("Reason").fill("She moved away.")
    press(founder.page, "Mark as left")
    expect(founder.page.get_by_role("link", name="Readmit")).to_be_visible()
    expect(founder.page.get_by_text("1 open invitation was withdrawn")).to_be_visible()

    # A process takes a few seconds to learn that a session has ended.
    wait_until(lambda: "/login" in fay.page.request.get("/home").url)
    fay.page.goto("/home")
    fay.page.get_by_label("E-mail").fill("fay")
    fay.page.get_by_label("Password").fill(PASSWORD)
    press(fay.page, "Log in")
    expect(fay.page.get_by_text("This account has left the site")).to_be_visible()
    for status in (401, 422):
        ignore_status(fay, status)

    emil.page.goto("/@fay")
    expect(emil.page.get_by_text("Has left")).to_be_visible()
    expect(emil.tweet("Our outing")).to_be_visible()
    look(emil, "left")


def notify_everybody(founder: Visitor, member: Visitor, look: Look) -> None:
    tweet = founder.post("The general meeting is on Friday.")
    tweet.get_by_label("More", exact=True).click()
    tweet.get_by_role("link", name="Notify everybody").click()
    expect(founder.page.get_by_text("1 member gets a notification")).to_be_visible()
    look(founder, "notify")
    member.page.goto("/notifications")
    press(founder.page, "Notify everybody")
    expect(founder.page.get_by_text("Everybody is being notified.")).to_be_visible()

    press(member.page, "New notifications")
    expect(member.tweet("general meeting")).to_be_visible()
    member.page.goto("/settings/notifications")
    look(member, "mail-settings")


def hand_over(founder: Visitor, successor: Visitor) -> None:
    add_app(successor.page)
    choose_role(founder.page, "emil", "Administrator")
    expect(founder.page.get_by_text("was changed successfully")).to_be_visible()
    choose_role(founder.page, "dora", "Member")
    expect(founder.page.get_by_text("You no longer administer this site.")).to_be_visible()

    successor.page.goto("/moderate")
    press(successor.page, "Continue as @emil")
    expect(successor.page.get_by_role("link", name="Name, logo and colour")).to_be_visible()

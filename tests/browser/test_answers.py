"""A coach asks who comes, and everybody must confirm a document, on a club's site with mail."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
from playwright.sync_api import expect

from accounts.auth.demo_password import PASSWORD
from deploy.local.conditions import wait_until
from tests.browser.steps import press
from tests.browser.test_files import choose, file
from tests.browser.test_groups import PHONE
from tests.browser.test_uploading import wait_until_ready
from tests.support.samples.documents import PDF
from tests.support.servers.mail_server import MailServer
from tests.support.servers.serving import FAST_SIGNUP_ENV, start
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]


class Club(NamedTuple):
    url: str
    mail: MailServer

    def wait_for_mail(self, name: str, subject: str) -> str:
        def find() -> str | None:
            mails = (mail for mail in self.mail.mails if mail["To"] == f"{name}@example.com")
            return next((mail.get_content() for mail in mails if subject in mail["Subject"]), None)

        wait_until(find, 60)
        return str(find())


@pytest.fixture
def club(tmp_path: Path, demo_data: Path) -> Iterator[Club]:
    """The demo as a members-only site. Alice is its administrator, and bob its next member."""
    with MailServer().running() as mail:
        variables = FAST_SIGNUP_ENV | {
            "MEMBERS_ONLY": "on",
            "EMAIL_URL": f"smtp://127.0.0.1:{mail.port}",
            "EMAIL_FROM": "club@example.com",
            "SITE_URL": "http://club.example",
        }
        with start("serve", tmp_path, copy_of=demo_data, **variables) as server:
            yield Club(server.address, mail)


def test_one_member_answers_from_the_mail_and_logs_in_to_confirm(
    club: Club, open_browser: OpenBrowser, shots: Path
) -> None:
    def look(visitor: Visitor, name: str) -> None:
        examine(visitor, shots / f"answers-{name}")
        visitor.page.set_viewport_size(PHONE)

    alice = open_browser(base_url=club.url, viewport=PHONE).become("alice")
    bob, page = open_browser(base_url=club.url, viewport=PHONE), alice.page
    post_form(page, "/g/new", form={"name": "Juniors", "is_closed": "on"})
    post_form(page, "/g/juniors/add", form={"usernames": "bob carol"})

    page.goto("/g/juniors")
    form = page.locator("main .composer")
    form.locator("[name=content]").fill("Who comes on Tuesday?")
    form.get_by_title("Poll").click()
    form.get_by_label("Option 1", exact=True).fill("I come")
    form.get_by_label("Option 2", exact=True).fill("I can't")
    form.get_by_label("Show who voted").check()
    form.locator(".send .button").click()
    card = alice.tweet("Who comes on Tuesday?")
    card.get_by_label("More", exact=True).click()
    press(page, "Notify the group", "link")
    press(page, "Notify the group")

    mail = club.wait_for_mail("bob", "Juniors: Who comes on Tuesday?")
    bob.page.goto(re.findall(r"/answer\S+", mail)[0])
    press(bob.page, "I come")
    expect(bob.page.get_by_text("Your answer is saved")).to_be_visible()
    look(bob, "by-mail")
    card.get_by_role("link", name="Who voted").click()
    expect(page.get_by_role("row", name="Bob")).to_contain_text("By e-mail")
    look(alice, "voters")
    press(page, "No answer yet (1)", "link")
    expect(page.get_by_role("row")).to_contain_text("Carol")
    look(alice, "missing")

    page.goto("/home")
    form.locator("[name=content]").fill("Please read our new rules.")
    choose(form, file("Rules.pdf", PDF))
    wait_until_ready(form, 1)
    form.get_by_title("Poll").click()
    press(page, "Ask for confirmation")
    expect(form.get_by_label("Ends")).to_have_value(str(30 * 86_400))
    look(alice, "composer")
    form.locator(".send .button").click()
    page.goto(str(alice.tweet("new rules").locator("a.when").get_attribute("href")))
    post_path = page.url.removeprefix(club.url)
    page.goto(f"/moderate?notify={post_path.rpartition('/')[2]}")
    page.get_by_label("Username or e-mail address").fill("alice")
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Log in")
    press(page, "Notify everybody")

    mail = club.wait_for_mail("bob", "Please read our new rules.")
    assert ("- Rules.pdf" in mail, "/answer" in mail) == (True, False)
    bob.page.goto(re.findall(r"/t/\d+", mail)[0])
    bob.page.get_by_label("E-mail").fill("bob@example.com")
    bob.page.get_by_label("Password").fill(PASSWORD)
    bob.page.get_by_role("main").get_by_role("button", name="Log in", exact=True).click()
    press(bob.page, "I have read this")
    expect(bob.page.get_by_text("1 confirmation")).to_be_visible()
    look(bob, "confirmed")
    page.goto(post_path)
    press(page, "Who confirmed", "link")
    expect(page.get_by_role("link", name="No answer yet (12)")).to_be_visible()
    page.goto("/admin/accounts/digest/")
    press(page, "Turn the digest on")
    expect(page.get_by_text("The digest is on.")).to_be_visible()
    look(alice, "digest")

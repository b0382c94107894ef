"""An administrator helps a member and hands the site over, on a phone and without mail."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from accounts.auth import demo_password
from tests.browser.steps import add_app, press
from tests.support import commands
from tests.support.features.factors import code_of
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, Server, start
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

PHONE = {"width": 390, "height": 740}


@pytest.fixture
def server(tmp_path: Path, demo_data: Path) -> Iterator[Server]:
    """A site without mail, whose admin needs a second factor as in production."""
    (tmp_path / "guarded_settings.py").write_text(
        f"from {FAST_SIGNUP_ENV['DJANGO_SETTINGS_MODULE']} import *\n"
        "ADMIN_TWO_FACTOR, DEFAULT_FROM_EMAIL = True, ''\n"
    )
    variables = {"PYTHONPATH": str(tmp_path), "DJANGO_SETTINGS_MODULE": "guarded_settings"}
    with start("serve", tmp_path, copy_of=demo_data, **FAST_SIGNUP_ENV | variables) as server:
        yield server


def open_member(page: Page, username: str) -> None:
    """Takes two clicks from the admin's first page."""
    page.goto("/admin/")
    press(page, "Members", "link")
    page.locator("#result_list tr", has_text=f"{username}@").get_by_role("link").click()


def choose_role(page: Page, username: str, role: str) -> None:
    open_member(page, username)
    page.get_by_label("Role").select_option(label=role)
    press(page, "Save")


def test_a_password_is_recovered_and_the_site_is_handed_over(
    server: Server, open_browser: OpenBrowser, shots: Path
) -> None:
    def look(visitor: Visitor, name: str) -> None:
        examine(visitor, shots / f"handover-{name}")
        visitor.page.set_viewport_size(PHONE)

    alice, bob, carol = (
        open_browser(base_url=server.address, viewport=PHONE, timezone_id="Asia/Tokyo")
        for _ in range(3)
    )
    # `init` does this for the first administrator.
    environment = EMBEDDED_BACKENDS_ENV | {"DATA_DIR": str(server.data)}
    enrolment = commands.run("manage.py", "enrol_staff", "alice", environment=environment)
    [key] = re.findall(r"key: +(\w+)", enrolment.stdout)
    admin = alice.become("alice").page
    admin.goto("/admin/")
    admin.get_by_label("Username or e-mail address").fill("alice")
    admin.get_by_label("Password").fill(demo_password.PASSWORD)
    admin.get_by_label("One-time code").fill(code_of(key))
    press(admin, "Log in")
    expect(admin.get_by_role("heading", name="People")).to_be_visible()
    look(alice, "index")
    press(admin, "Members", "link")
    expect(admin.get_by_role("heading", name="Members", exact=True)).to_be_visible()
    look(alice, "members")
    admin.goto("/admin/accounts/invitation/add/")
    expect(admin.get_by_text("Time zone: Asia/Tokyo.")).to_be_visible()

    carol.page.goto("/forgot")
    expect(carol.page.get_by_text("This site sends no e-mail.")).to_be_visible()
    look(carol, "forgot")
    open_member(admin, "carol")
    expect(admin.get_by_label("Bio")).to_be_hidden()
    look(alice, "member")
    press(admin, "Make a password link", "link")
    admin.get_by_label("Reason").fill("She asked at the boathouse.")
    look(alice, "reason")
    press(admin, "Make a password link")
    link = admin.locator(".invitation").inner_text()
    look(alice, "link")
    press(admin, "Copy")
    expect(admin.locator("[data-copy]")).to_have_text(re.compile("Copied|Selected"))
    carol.page.goto(link)
    carol.page.get_by_label("New password").fill("a new password")
    press(carol.page, "Save and log in")
    expect(carol.page.get_by_text("@alice made a password link")).to_be_visible()
    look(carol, "notice")

    choose_role(admin, "alice", "Member")
    expect(admin.get_by_text("Make somebody else an administrator first.")).to_be_visible()
    choose_role(admin, "bob", "Administrator")
    expect(admin.get_by_text("Ask them to turn on two-step log-in first.")).to_be_visible()
    look(alice, "refusal")
    add_app(bob.become("bob").page)
    choose_role(admin, "bob", "Administrator")
    expect(admin.get_by_text("was changed successfully")).to_be_visible()
    choose_role(admin, "alice", "Member")
    expect(admin).to_have_url("/home")
    expect(admin.get_by_text("You no longer administer this site.")).to_be_visible()

    bob.page.goto("/settings")
    bob.page.get_by_role("navigation").locator("summary:visible").click()
    bob.page.get_by_role("link", name=re.compile("^Admin")).click()
    press(bob.page, "Continue as @bob")
    expect(bob.page.get_by_role("link", name="Name, logo and colour")).to_be_visible()

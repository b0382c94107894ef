"""A member moves from one real site to another on a phone, as the manual describes."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.test_chats import allow
from tests.browser.test_two_sites import (  # noqa: F401 fixtures
    WAIT_SECONDS,
    Member,
    open_phone,
    open_when_it_has,
    sites,
)
from tests.support.visitors.browsing import PASSWORD

# ruff: noqa: F811 the test uses the imported fixtures

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]


def test_a_member_brings_follows_posts_and_followers(sites, open_phone, shots, tmp_path) -> None:
    here, there = sites
    new, bob = (Member(open_phone, here, shots) for _ in range(2))
    old, dora = (Member(open_phone, there, shots) for _ in range(2))
    old.visitor.post("My first post")
    follow(bob, old.handle, old.handle)
    follow(dora, old.handle, f"@{old.visitor.username}")
    follow(old, dora.handle, f"@{dora.visitor.username}")

    start_move(old, new)
    expect(old.page.get_by_text("does not name this account as an alias")).to_be_visible()
    allow(old.visitor, "422")
    old.look("move-refused")
    add_alias(new, old)
    carry_archive(old, new, tmp_path / "archive.zip")
    start_move(old, new)
    expect(old.page.get_by_role("button", name="Remove the notice")).to_be_visible()
    old.look("move-done")

    profile = f"/@{new.visitor.username}"
    open_when_it_has(new.page, profile, "My first post")
    open_when_it_has(new.page, f"{profile}/following", dora.visitor.username)
    for follower in (bob, dora):
        open_when_it_has(new.page, f"{profile}/followers", follower.visitor.username)
    open_when_it_has(bob.page, f"/{old.handle}", "This account has moved")
    bob.look("move-notice")
    bob.page.get_by_role("link", name=f"@{new.visitor.username}", exact=True).click()
    expect(bob.page.get_by_role("button", name=f"Unfollow {profile[1:]}")).to_be_visible()


def follow(member: Member, handle: str, shown_name: str) -> None:
    if shown_name == handle:
        member.page.goto(f"/authorize_interaction?uri={handle}")
    else:
        member.page.goto(f"/{shown_name}")
    main = member.page.get_by_role("main")
    main.get_by_role("button", name=re.compile(f"^Follow (back )?{shown_name}")).click()
    expect(main.get_by_role("button", name=f"Unfollow {shown_name}")).to_be_visible(
        timeout=WAIT_SECONDS * 1000
    )


def add_alias(new: Member, old: Member) -> None:
    new.page.goto("/settings")
    new.page.get_by_role("link", name="Bring your followers").click()
    new.page.get_by_label("Old account", exact=True).fill(old.handle)
    new.page.get_by_role("button", name="Add old account").click()
    expect(new.page.get_by_role("button", name=f"Remove {old.handle}")).to_be_visible()
    new.look("move-alias")


def carry_archive(old: Member, new: Member, file) -> None:
    old.page.goto("/settings/data")
    old.page.get_by_label("Password", exact=True).fill(PASSWORD)
    old.page.get_by_role("button", name="Make my archive").click()
    open_when_it_has(old.page, "/settings/data", "/settings/data/export")
    file.write_bytes(old.page.request.get("/settings/data/export").body())
    new.page.goto("/settings/data")
    new.page.get_by_label("File", exact=True).set_input_files(file)
    new.page.get_by_role("button", name="Import", exact=True).click()
    expect(new.page.get_by_text("This week's files")).to_be_visible()


def start_move(old: Member, new: Member) -> None:
    old.page.goto("/settings/move")
    old.page.get_by_label("New account").fill(new.handle)
    old.page.get_by_label("Password", exact=True).fill(PASSWORD)
    old.page.get_by_role("button", name="Move my followers").click()

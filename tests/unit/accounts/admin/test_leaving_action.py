"""The list of members marks several of them as left at once."""

from collections.abc import Callable
from typing import Any

import pytest
from django.test import Client
from pytest_django import Settings
from selectolax.lexbor import LexborHTMLParser

from accounts.admin import leaving
from accounts.models import SitePage, User
from accounts.services.leaving import mark_as_left
from moderation.models import LogEntry
from tests.support.features.mailbox import deliver
from tests.support.features.moderation import make_moderator
from tweets.services.auto_deletion import set_rule

USERS = "/admin/accounts/user/"


def select(browser: Client, *users: User, **fields: str) -> Any:
    form = {"action": "mark_selected_as_left", "_selected_action": [user.id for user in users]}
    return browser.post(USERS, form | fields, follow=True)


def confirm(browser: Client, page: str, reason: str) -> Any:
    inputs = LexborHTMLParser(page).css("#member-task input[type=hidden]")
    form: dict[str, list[str]] = {"reason": [reason]}
    for field in inputs:
        form.setdefault(str(field.attributes["name"]), []).append(str(field.attributes["value"]))
    return browser.post(USERS, form, follow=True)


def list_leavers() -> set[str]:
    return set(User.objects.exclude(left_at=None).values_list("username", flat=True))


def test_it_asks_for_a_reason_and_then_logs_and_mails_each_member(
    browser: Client, alice: User, bob: User, settings: Settings, drain: Callable[[], object]
) -> None:
    set_rule(user_id=bob.id, after_days=90)
    settings.DEFAULT_FROM_EMAIL = "site@example.com"

    page = select(browser, alice, bob, index="0").text
    assert "Automatic deletion is on for @bob." in page
    assert "This field is required" in confirm(browser, page, "").text
    assert list_leavers() == set()
    assert "2 marked as left" in confirm(browser, page, "End of season").text
    drain()

    assert list_leavers() == {"alice", "bob"}
    assert set(deliver()) == {alice.email, bob.email}
    assert set(LogEntry.objects.values_list("user_id", "detail")) == {
        (alice.id, "End of season"),
        (bob.id, "End of season"),
    }
    assert "Marked as left: End of season" in browser.get(f"{USERS}{bob.id}/history/").text


def test_selecting_everybody_skips_yourself_and_those_who_have_left(
    browser: Client, alice: User, bob: User, carol: User
) -> None:
    mark_as_left(user_id=carol.id)

    page = select(browser, alice, index="0", select_across="1").text

    assert [item.text() for item in LexborHTMLParser(page).css("#member-task li")] == [
        "@alice",
        "@bob",
    ]
    assert "2 marked as left" in confirm(browser, page, "End of season").text


def test_it_says_so_if_nobody_is_left_to_mark(browser: Client, founder: User) -> None:
    assert "Select other members" in select(browser, founder, index="0").text


def test_a_moderator_marks_only_members_without_a_role(founder: User, alice: User) -> None:
    browser = Client()
    browser.force_login(make_moderator("mona"))

    page = select(browser, founder, alice, reason="End of season").text

    assert "@founder: has a role; ask an administrator" in page
    assert list_leavers() == {"alice"}


def test_it_says_who_gets_an_email(
    browser: Client, alice: User, bob: User, settings: Settings
) -> None:
    settings.DEFAULT_FROM_EMAIL = "site@example.com"
    User.objects.filter(id=bob.id).update(email_state="unconfirmed")

    page = select(browser, alice, bob, index="0").text

    assert "No e-mail can reach @bob," in page
    assert "An e-mail tells the others" in page
    assert "An e-mail tells" not in select(browser, bob, index="0").text


def test_it_warns_until_the_site_has_a_contact_page(browser: Client, alice: User) -> None:
    warning = "The contact page is not written yet"
    assert warning in select(browser, alice, index="0").text

    SitePage.objects.create(name=SitePage.Name.CONTACT, text="Write to board@example.com.")

    assert warning not in select(browser, alice, index="0").text


def test_it_reports_no_success_if_everybody_is_refused(founder: User) -> None:
    browser = Client()
    browser.force_login(make_moderator("mona"))

    assert "0 marked" not in select(browser, founder, reason="End of season").text


def test_it_refuses_more_members_than_its_form_can_send_back(
    browser: Client, alice: User, bob: User, settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert leaving.MAX_SELECTED + 10 < settings.DATA_UPLOAD_MAX_NUMBER_FIELDS
    monkeypatch.setattr(leaving, "MAX_SELECTED", 1)

    page = select(browser, alice, index="0", select_across="1").text

    assert "Nothing changed. Select at most 1 " in page

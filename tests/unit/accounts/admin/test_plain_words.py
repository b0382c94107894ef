"""The admin's first page, its list of members, and its time zone."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from django.test import Client
from django.utils import timezone
from rest_framework.test import APIClient
from selectolax.lexbor import LexborHTMLParser

from accounts import services
from accounts.models import Grant, Invitation, User
from tests.support.features.moderation import make_moderator
from tests.support.features.sessions import log_in, refresh

USERS, INVITATIONS = "/admin/accounts/user/", "/admin/accounts/invitation/"


def read_texts(client: Client, path: str, selector: str) -> list[str]:
    return [node.text() for node in LexborHTMLParser(client.get(path).text).css(selector)]


def open_admin_as_moderator() -> Client:
    client = Client()
    client.force_login(make_moderator("mona"))
    return client


def read_last_seen(user: User) -> datetime | None:
    return User.objects.get(id=user.id).last_login


def test_the_first_page_explains_the_everyday_entries_and_folds_the_rest(browser: Client) -> None:
    assert read_texts(browser, "/admin/", "section.entries a") == [
        *("Members", "Invitations", "Applications", "Reports", "Log"),
        *("Name, logo and colour", "Site pages", "Announcements"),
    ]
    assert len(read_texts(browser, "/admin/", "section.entries li p")) == 8
    assert {"Roles", "Posts"} < set(read_texts(browser, "/admin/", "details:not([open]) a"))


def test_a_moderator_sees_only_what_the_role_opens(alice: User) -> None:
    client = open_admin_as_moderator()

    assert read_texts(client, "/admin/", ".entries h2") == ["People", "Moderation", "More"]
    assert "Roles" not in read_texts(client, "/admin/", ".entries a")
    buttons = read_texts(client, f"{USERS}{alice.id}/change/", "#member-tasks a")
    assert buttons == ["Mark as left", "Moderate", "History"]
    assert client.post(f"{USERS}{alice.id}/reset_factors/", {"reason": "x"}).status_code == 403


@pytest.mark.parametrize("path", ["", "accounts/user/", "accounts/user/{id}/change/"])
def test_no_text_says_staff_or_superuser(browser: Client, founder: User, path: str) -> None:
    [text] = read_texts(browser, f"/admin/{path.format(id=founder.id)}", "body")
    assert not re.search("staff|superuser", text, re.IGNORECASE)


@pytest.mark.parametrize("id", ["1", "x", "9" * 30])
def test_a_task_for_an_unknown_member_is_404(browser: Client, id: str) -> None:
    assert browser.get(f"{USERS}{id}/reset_factors/").status_code == 404


def test_a_task_that_cannot_work_says_why(browser: Client, alice: User) -> None:
    notes = read_texts(browser, f"{USERS}{alice.id}/reset_factors/", ".errornote")
    assert notes == ["This account has no second factor."]


@pytest.mark.parametrize(
    ("state", "names"),
    [("active", ["founder"]), ("left", ["alice"]), ("suspended", ["bob"])],
)
def test_the_list_filters_by_state(
    browser: Client, alice: User, bob: User, state: str, names: list[str]
) -> None:
    User.objects.filter(id=alice.id).update(left_at=timezone.now())
    services.suspend(user_id=bob.id)

    assert read_texts(browser, f"{USERS}?state={state}", "td.field-name") == names
    assert state in read_texts(browser, f"{USERS}?state={state}", "td.field-state")[0]


def test_a_visit_is_recorded_once_a_day(api: APIClient, alice: User) -> None:
    session = log_in(api).json()
    first_visit = read_last_seen(alice)
    session = refresh(api, session["refresh"]).json()
    assert first_visit is not None
    assert read_last_seen(alice) == first_visit

    User.objects.update(last_login=first_visit - timedelta(days=1))
    refresh(api, session["refresh"])
    assert read_last_seen(alice) > first_visit


def test_the_use_of_an_app_is_a_visit(alice: User) -> None:
    app, _ = services.register_app(name="Toot", website="", redirect_uris=["a:b"], scope="read")
    token = services.create_grant(app=app, user=alice, scope="read")
    yesterday = timezone.now() - timedelta(days=1)
    Grant.objects.update(used_at=yesterday)
    User.objects.update(last_login=yesterday)

    services.open_app_session(token)

    assert read_last_seen(alice) > yesterday


@pytest.mark.parametrize(
    ("zone", "day"), [("Asia/Tokyo", "2 Mar 2026"), ("", "1 Mar 2026"), ("../etc", "1 Mar 2026")]
)
def test_the_last_visit_is_a_day_in_the_readers_zone(browser: Client, zone: str, day: str) -> None:
    User.objects.update(last_login=datetime(2026, 3, 1, 20, tzinfo=UTC))
    browser.cookies["admin_zone"] = zone

    assert read_texts(browser, USERS, "td.field-last_seen") == [day]
    assert timezone.get_current_timezone_name() == "UTC"


def test_a_time_is_entered_and_shown_in_the_readers_zone(browser: Client) -> None:
    browser.cookies["admin_zone"] = "America/New_York"
    assert "Time zone: America/New York." in browser.get(f"{INVITATIONS}add/").text

    browser.post(f"{INVITATIONS}add/", {"max_uses": 1, "expires_at": "2090-01-05T10:00"})

    assert Invitation.objects.get().expires_at == datetime(2090, 1, 5, 15, tzinfo=UTC)
    assert "5 Jan 2090, 10:00 EST" in browser.get(INVITATIONS).text


def test_the_end_of_the_calendar_breaks_no_page(browser: Client) -> None:
    browser.cookies["admin_zone"] = "Asia/Tokyo"
    form = {"max_uses": 1, "expires_at": "9999-12-31T23:59"}
    assert "Choose a year between" in browser.post(f"{INVITATIONS}add/", form).text

    Invitation.objects.create(expires_at=datetime(9999, 12, 31, 23, 59, tzinfo=UTC))
    assert "31 Dec 9999, 23:59 UTC" in browser.get(INVITATIONS).text

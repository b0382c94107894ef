"""An administrator helps a member who has lost the password."""

import time
from datetime import timedelta
from io import StringIO
from typing import Any

import pytest
from django.contrib.admin.models import LogEntry
from django.core.management import call_command
from django.test import Client
from django.utils import timezone
from pytest_django import Settings
from rest_framework.test import APIClient
from selectolax.lexbor import LexborHTMLParser

from accounts import services
from accounts.models import EmailState, Identity, User
from accounts.selectors.own_data import OWN_DATA
from common.times import format_time
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.factors import enrol
from tests.support.features.mailbox import deliver
from tests.support.features.moderation import make_moderator
from tests.support.features.sessions import log_in, refresh
from tests.support.responses import assert_refused

NOTICE = "@founder made a password link for your account"


def press_button(browser: Client, user: User, reason: str = "She asked at the boathouse.") -> Any:
    return browser.post(f"/admin/accounts/user/{user.id}/password_link/", {"reason": reason})


def make_link(browser: Client, user: User) -> str:
    [url] = LexborHTMLParser(press_button(browser, user).text).css(".invitation")
    return url.text().partition("/forgot?link=")[2]


def use_link(link: str, **fields: str) -> Any:
    return APIClient().post("/users/reset", {"link": link, "new_password": "new one!", **fields})


def open_home(user: User) -> str:
    return Client().post("/login", {"email": user.email, "password": PASSWORD}, follow=True).text


def test_the_member_chooses_a_password_and_home_names_the_maker_once(
    browser: Client, alice: User, api: APIClient
) -> None:
    phone = Client()
    form = {"link": make_link(browser, alice), "new_password": "new one!"}

    assert NOTICE in phone.post("/forgot", form, follow=True).text
    assert NOTICE not in phone.get("/home").text
    assert api.post("/users/login", {"email": "alice", "password": "new one!"}).status_code == 200


def test_making_a_link_ends_sessions_warns_and_is_recorded_without_the_link(
    browser: Client, alice: User, api: APIClient
) -> None:
    session = log_in(api).json()

    link = make_link(browser, alice)

    assert_refused(refresh(api, session["refresh"]), 401)
    mail = deliver()[alice.email]
    assert "An administrator made a link" in mail
    assert link not in mail
    entry = LogEntry.objects.get()
    assert entry.change_message == "Made a password link: She asked at the boathouse."
    [profile] = OWN_DATA["profile"].serialize([User.objects.get(id=alice.id)])
    assert [record["maker"] for record in profile["password_links"]] == ["founder"]
    assert profile["last_seen_on"]


def open_form(browser: Client, user: User) -> tuple[str, dict[str, str | None]]:
    path = f"/admin/accounts/user/{user.id}/password_link/"
    [state] = LexborHTMLParser(browser.get(path).text).css("[name=state]")
    return path, {"reason": "She called.", "state": state.attributes["value"]}


def test_a_form_that_is_sent_twice_shows_its_one_link(browser: Client, alice: User) -> None:
    path, form = open_form(browser, alice)
    browser.post(path, form)

    [url] = LexborHTMLParser(browser.post(path, form).text).css(".invitation")

    assert LogEntry.objects.count() == 1
    assert User.objects.get(id=alice.id).session_epoch == alice.session_epoch + 1
    assert use_link(url.text().partition("link=")[2]).status_code == 200
    assert "No new link was made" in browser.post(path, form).text


def test_a_later_reload_leaves_the_link_working(browser: Client, alice: User) -> None:
    path, form = open_form(browser, alice)
    [url] = LexborHTMLParser(browser.post(path, form).text).css(".invitation")
    record = {"maker": "founder", "made_at": format_time(timezone.now() - timedelta(minutes=2))}
    User.objects.filter(id=alice.id).update(password_links=[record])

    assert "No new link was made" in browser.post(path, form).text
    assert use_link(url.text().partition("link=")[2]).status_code == 200


def test_an_outdated_form_shows_no_link_that_it_did_not_make(browser: Client, alice: User) -> None:
    link = make_link(browser, alice)
    path, form = open_form(browser, alice)
    use_link(link)

    assert "No new link was made" in browser.post(path, form).text


def test_a_used_link_says_so_before_it_asks_for_a_password(browser: Client, alice: User) -> None:
    link = make_link(browser, alice)
    assert "@alice" in Client().get("/forgot", {"link": link}).text
    use_link(link)

    page = Client().get("/forgot", {"link": link}).text

    assert "This link has expired or was used" in page
    assert "new_password" not in page


def test_a_request_without_a_reason_changes_nothing(browser: Client, alice: User) -> None:
    assert "This field is required" in press_button(browser, alice, reason=" ").text
    assert User.objects.get(id=alice.id).session_epoch == alice.session_epoch


@pytest.mark.parametrize("fate", ["used", "superseded", "expired", "altered", "maker demoted"])
def test_an_outdated_link_fails(
    browser: Client, founder: User, alice: User, monkeypatch: pytest.MonkeyPatch, fate: str
) -> None:
    with monkeypatch.context() as patch:
        made_at = time.time() - (24 * 3600 + 1 if fate == "expired" else 0)
        patch.setattr(time, "time", lambda: made_at)
        link = make_link(browser, alice)
    if fate == "used":
        assert use_link(link).status_code == 200
    elif fate == "superseded":
        make_link(browser, alice)
    elif fate == "altered":
        link = f"x{link}"
    elif fate == "maker demoted":
        User.objects.filter(id=founder.id).update(is_superuser=False)

    assert_refused(use_link(link), 422, "link")


def test_a_link_still_works_after_23_hours(
    browser: Client, alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as patch:
        made_at = time.time() - 23 * 3600
        patch.setattr(time, "time", lambda: made_at)
        link = make_link(browser, alice)
    assert use_link(link).status_code == 200


def test_the_second_factor_is_still_required(browser: Client, alice: User) -> None:
    app = enrol(alice)
    link = make_link(browser, alice)

    assert use_link(link).status_code == 401
    assert use_link(link, code=app.recovery_codes[0]).status_code == 200


def test_it_leaves_an_address_unconfirmed(browser: Client, alice: User) -> None:
    User.objects.filter(id=alice.id).update(email_state=EmailState.UNCONFIRMED, num_tweets=1)

    assert use_link(make_link(browser, alice)).status_code == 200

    assert User.objects.get(id=alice.id).email_state == EmailState.UNCONFIRMED
    assert not deliver()


@pytest.mark.parametrize("state", ["suspended", "has left", "single sign-on"])
def test_an_account_that_cannot_use_a_password_gets_no_link(
    browser: Client, alice: User, settings: Settings, state: str
) -> None:
    earlier_link = make_link(browser, alice)
    if state == "suspended":
        services.suspend(user_id=alice.id)
    elif state == "has left":
        User.objects.filter(id=alice.id).update(left_at=timezone.now())
    else:
        settings.OIDC_ISSUER = "https://id.example"
        Identity.objects.create(user_id=alice.id, issuer=settings.OIDC_ISSUER)

    [refusal] = LexborHTMLParser(press_button(browser, alice).text).css(".errornote")

    assert state in refusal.text()
    assert LogEntry.objects.count() == 1
    assert_refused(use_link(earlier_link), 422, "link")


def test_only_an_administrator_makes_one_and_only_for_another_local_account(
    browser: Client, founder: User, alice: User
) -> None:
    moderator = Client()
    moderator.force_login(make_moderator("mona"))

    assert press_button(moderator, alice).status_code == 403
    assert press_button(browser, founder).status_code == 403
    assert press_button(browser, UserFactory.create(handle="dora@far.example")).status_code == 404
    assert not User.objects.filter(password_links__isnull=False).exists()


def test_each_log_in_tells_until_the_member_was_seen_a_week_later(
    browser: Client, alice: User
) -> None:
    make_link(browser, alice)
    long_ago = timezone.now() - timedelta(days=200)
    record = {"maker": "founder", "made_at": long_ago.isoformat()}
    User.objects.update(password_links=[record], last_login=long_ago + timedelta(days=6))

    assert NOTICE in open_home(alice)
    assert NOTICE not in open_home(alice)


def test_the_browsers_next_user_gets_no_notice(browser: Client, alice: User, bob: User) -> None:
    make_link(browser, alice)
    shared = Client()
    shared.post("/login", {"email": alice.email, "password": PASSWORD})
    shared.post("/logout")

    home = shared.post("/login", {"email": bob.email, "password": PASSWORD}, follow=True)

    assert home.redirect_chain == [("/home", 302)]
    assert NOTICE not in home.text


@pytest.mark.parametrize("path", ["/forgot", "/forgot?sent=1"])
def test_without_mail_the_page_promises_no_link(db: None, settings: Settings, path: str) -> None:
    settings.DEFAULT_FROM_EMAIL = ""

    page = Client().get(path).text

    assert "Ask an administrator" in page
    assert 'name="email"' not in page


def test_the_list_of_sessions_keeps_the_notice(browser: Client, alice: User) -> None:
    press_button(browser, alice)
    User.objects.filter(id=alice.id).update(last_login=timezone.now() + timedelta(days=8))
    member = Client()
    member.post("/login", {"email": alice.email, "password": PASSWORD})

    assert NOTICE in member.get("/settings/sessions").text


@pytest.mark.parametrize(
    ("task", "form"), [("reset_factors", {}), ("change_email", {"email": "new@example.com"})]
)
def test_the_link_survives_further_help_and_works_once(
    browser: Client, alice: User, task: str, form: dict[str, str]
) -> None:
    codes = enrol(alice).recovery_codes
    link = make_link(browser, alice)

    url = f"/admin/accounts/user/{alice.id}/{task}/"
    assert browser.post(url, form | {"reason": "She called."}).status_code == 302

    assert use_link(link, code=codes[0]).status_code == 200
    assert_refused(use_link(link, code=codes[1]), 422, "link")


def test_the_link_survives_the_operators_removal_of_the_factors(
    browser: Client, alice: User
) -> None:
    enrol(alice)
    link = make_link(browser, alice)

    call_command("reset_second_factor", "alice", stdout=StringIO())

    response = use_link(link)
    assert response.status_code == 200
    assert "interventions" not in response.json()


def test_further_help_revives_no_void_link(browser: Client, alice: User) -> None:
    enrol(alice)
    link = make_link(browser, alice)
    services.end_sessions(user_id=alice.id)

    services.reset_factors(user_id=alice.id, maker="founder")

    assert_refused(use_link(link), 422, "link")

"""A member learns what staff did to their access, and an administrator can lock a thief out."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone
from rest_framework.test import APIClient
from selectolax.lexbor import LexborHTMLParser

from accounts import services
from accounts.models import EmailState, User
from accounts.selectors.own_data import OWN_DATA
from common.times import format_time
from moderation.models import LogEntry
from tests.support.factories import PASSWORD
from tests.support.features.factors import enrol
from tests.support.features.mailbox import deliver
from tests.unit.accounts.admin.test_password_links import use_link

USERS = "/admin/accounts/user/"
REASON = {"reason": "She called."}


def change_address(browser: Client, member: User) -> None:
    browser.post(f"{USERS}{member.id}/change_email/", {"email": "new@example.com", **REASON})


def trust_address(browser: Client, member: User) -> None:
    User.objects.filter(id=member.id).update(email_state=EmailState.UNCONFIRMED)
    browser.post(USERS, {"action": "trust_email", "_selected_action": member.id})


def remove_factors(browser: Client, member: User) -> None:
    enrol(member)
    browser.post(f"{USERS}{member.id}/reset_factors/", REASON)


def lock_thief_out(browser: Client, member: User) -> str:
    page = browser.post(f"{USERS}{member.id}/password_link/", {"is_stolen": "on", **REASON})
    [url] = LexborHTMLParser(page.text).css(".invitation")
    return url.text().partition("link=")[2]


def ask_for_link(api: APIClient, member: User) -> str:
    deliver()
    api.post("/users/forgot", {"email": member.email})
    services.mail_links()
    return deliver().get(member.email, "")


@pytest.mark.parametrize(
    ("act", "kind", "notice"),
    [
        (change_address, "changed_email", "@founder changed the e-mail address"),
        (trust_address, "trusted_email", "@founder let your unconfirmed e-mail address"),
        (remove_factors, "removed_factors", "@founder removed the second factors"),
    ],
)
def test_the_record_outlasts_the_notice_on_home(browser, alice, drain, act, kind, notice) -> None:
    act(browser, alice)
    phone = Client()

    home = phone.post("/login", {"email": "alice", "password": PASSWORD}, follow=True).text
    phone.post("/settings/email/pending", {"dismiss": ""})

    assert notice in home
    assert notice not in phone.get("/home").text
    assert notice in phone.get("/settings/sessions").text
    [profile] = OWN_DATA["profile"].serialize([User.objects.get(id=alice.id)])
    assert [record["kind"] for record in profile["interventions"]] == [kind]
    drain()
    assert LogEntry.objects.get(moderator="founder").detail == kind.replace("_", " ")


def test_a_thief_loses_the_password_and_gets_no_link_by_mail(
    browser: Client, alice: User, api: APIClient
) -> None:
    link = lock_thief_out(browser, alice)

    assert "voids the link" not in deliver()[alice.email]
    assert api.post("/users/login", {"email": "alice", "password": PASSWORD}).status_code == 401
    assert ask_for_link(api, alice) == ""
    assert use_link(link).json()["interventions"][0]["kind"] == "disabled_password"
    assert "/forgot?link=" in ask_for_link(api, alice)


def test_the_checkbox_is_inside_its_label(browser: Client, alice: User) -> None:
    page = LexborHTMLParser(browser.get(f"{USERS}{alice.id}/password_link/").text)

    [label] = page.css("label:has(input[name=is_stolen])")
    assert label.text(strip=True) == "Somebody else knows the password"


def test_the_list_of_sessions_names_an_administrators_link(browser: Client, alice: User) -> None:
    phone = Client()
    phone.post("/forgot", {"link": lock_thief_out(browser, alice), "new_password": "only alice"})

    page = LexborHTMLParser(phone.get("/settings/sessions").text)
    assert "Logged in by an administrator's link" in page.css_first(".credential").text()


def test_links_are_mailed_again_once_the_administrators_has_expired(
    browser: Client, alice: User, api: APIClient
) -> None:
    lock_thief_out(browser, alice)
    [record] = User.objects.get(id=alice.id).interventions
    record["made_at"] = format_time(timezone.now() - timedelta(hours=25))
    User.objects.filter(id=alice.id).update(interventions=[record])

    assert "/forgot?link=" in ask_for_link(api, alice)

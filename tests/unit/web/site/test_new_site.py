"""The pages of a site that has only its administrator."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts.models import Invitation, QueuedMail, SitePage, SiteProfile, User
from tests.unit.web.conftest import Visit

CHECKLIST = "Set up your site"


def test_the_checklist_follows_the_rows_and_ends(superuser: Client) -> None:
    page = superuser.get("/home").text
    assert (CHECKLIST in page, page.count('title="Done"')) == (True, 0)
    assert "Find people to follow" not in page

    SiteProfile.objects.create(id=SiteProfile.ID, name="Club")
    SitePage.objects.bulk_create(SitePage(name=name, text="a") for name in ("rules", "contact"))
    Invitation.objects.create()
    assert superuser.get("/home").text.count('title="Done"') == 4

    User.objects.update(num_tweets=1)
    assert CHECKLIST not in superuser.get("/home").text
    assert superuser.cookies["setup"].value == ""  # so later pages make no call


def test_the_checklist_says_when_mails_are_late(superuser: Client, settings: Settings) -> None:
    settings.DEFAULT_FROM_EMAIL = "club@example.com"
    assert "E-mail is set up." in superuser.get("/home").text

    QueuedMail.objects.create(kind="registered", created_at=timezone.now() - timedelta(hours=2))

    page = superuser.get("/home").text
    assert "E-mail is set up." not in page
    assert "E-mails are late." in page


def test_a_dismissed_checklist_stays_away_in_other_browsers(
    superuser: Client, visit: Visit
) -> None:
    superuser.post("/setup/dismiss")

    assert CHECKLIST not in visit(User.objects.get()).get("/home").text


def test_the_cookie_gives_a_former_superuser_nothing(superuser: Client) -> None:
    User.objects.update(is_superuser=False)

    assert superuser.post("/setup/dismiss").status_code == 403
    assert "/admin/" not in superuser.get("/home").text


def test_a_superusers_link_leads_to_the_whole_admin(superuser: Client) -> None:
    assert "<span>Admin</span>" in superuser.get("/home").text
    assert superuser.get("/moderate")["Location"] == "/admin/"


@pytest.mark.parametrize("path", ["/", "/login", "/signup", "/about", "/explore", "/@alice"])
def test_a_closed_site_offers_no_account(path: str, alice: User, settings: Settings) -> None:
    assert "Create account" in Client().get(path).text
    settings.REGISTRATION = "closed"
    assert "Create account" not in Client().get(path).text


@pytest.mark.parametrize("path", ["/", "/explore"])
def test_an_empty_list_says_what_will_appear(path: str, db: None) -> None:
    assert "will appear here" in Client().get(path).text

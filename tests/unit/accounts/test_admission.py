"""Invitations, refused domains, and posting only with a confirmed address."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from accounts import services
from accounts.models import Application, Invitation, RefusedDomain, User
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.jobs import start_import
from tests.support.features.moderation import CaseAdminClient, make_moderator
from tests.support.features.timelines import Person


def register(api, name="dora", **fields):
    body = {"email": f"{name}@example.com", "username": name, "password": PASSWORD}
    return api.post("/users/register", body | fields)


@pytest.fixture
def moderator(db):
    return CaseAdminClient(make_moderator("mona"), 0).client


@pytest.mark.core
@pytest.mark.parametrize("registration", ["closed", "approval"])
def test_an_invitation_admits_as_many_people_as_it_says(api, db, settings, registration):
    settings.REGISTRATION = registration
    code = Invitation.objects.create(max_uses=2).code

    responses = [register(api, name, invitation=code) for name in ("dora", "emil", "fay")]

    assert [response.status_code for response in responses] == [200, 200, 422]
    assert "used up" in responses[2].text
    assert not Application.objects.exists()


def test_a_refused_registration_uses_no_invitation(api, alice, settings):
    settings.REGISTRATION = "closed"
    code = Invitation.objects.create().code
    expired = Invitation.objects.create(expires_at=timezone.now() - timedelta(seconds=1)).code

    assert register(api, "alice", invitation=code).status_code == 409
    assert register(api, invitation=expired).status_code == 422
    assert register(api).status_code == 403
    assert register(api, invitation=code).status_code == 200


def test_a_moderators_link_opens_the_form_once(moderator, settings):
    settings.REGISTRATION, settings.SITE_URL = "closed", ""
    fields = {"max_uses": 1, "expires_at": "2100-01-01T00:00"}
    moderator.post("/admin/accounts/invitation/add/", fields)
    invitation = Invitation.objects.get(created_by="mona")
    link = f"/signup?invitation={invitation.code}"
    assert link in moderator.get("/admin/accounts/invitation/").text

    assert f'name="invitation" value="{invitation.code}"' in Client().get(link).text
    form = {"username": "dora", "email": "dora@example.com", "password": PASSWORD}
    assert (
        Client().post("/signup", form | {"invitation": invitation.code})["Location"] == "/welcome"
    )
    assert "has expired or is used up" in Client().get(link).text


@pytest.mark.parametrize("end", [services.suspend, services.delete_user])
def test_invitations_end_with_their_moderators_account(api, moderator, settings, end):
    settings.REGISTRATION = "closed"
    fields = {"max_uses": 5, "expires_at": "2100-01-01T00:00"}
    moderator.post("/admin/accounts/invitation/add/", fields)
    code = Invitation.objects.get().code
    anothers = Invitation.objects.create(created_by="milo")

    end(user_id=User.objects.get(username="mona").id)

    assert register(api, invitation=code).status_code == 422
    assert Invitation.objects.get() == anothers


@pytest.mark.in_process  # over a network, the admin wants a CSRF token
def test_a_refused_domain_cannot_register_or_become_an_address(api, alice, moderator):
    moderator.post("/admin/accounts/refuseddomain/add/", {"name": "bot@Spam.Example "})
    change = {"email": "alice@spam.example", "password": PASSWORD}

    assert RefusedDomain.objects.get().name == "spam.example"
    assert register(api, email="dora@mail.SPAM.example").status_code == 422
    assert Person(alice).client.post("/users/me/email", change).status_code == 422
    assert register(api, email="dora@nospam.example").status_code == 200


@pytest.mark.core
def test_an_unconfirmed_account_publishes_nothing_where_the_site_asks_for_it(alice, settings):
    newcomer = Person(UserFactory.create(email_state="unconfirmed"))
    tweet = Person(alice).post()
    newcomer.post("by default anybody posts")
    settings.REQUIRE_CONFIRMED_EMAIL = True
    parts = {"parts": [{"content": "buy"}]}
    draft = newcomer.client.post("/users/me/drafts", parts).json()["draft"]["id"]
    time = {"scheduled_at": (timezone.now() + timedelta(hours=1)).isoformat()}

    responses = [
        newcomer.client.post("/tweet", {"content": "buy"}),
        newcomer.client.post(f"/tweet/{tweet}/reply", {"content": "buy"}),
        newcomer.client.post(f"/tweet/{tweet}/repost"),
        newcomer.client.post("/threads", parts),
        newcomer.client.post("/users/me/scheduled", parts | time),
        newcomer.client.patch(f"/users/me/drafts/{draft}", time),
        newcomer.client.post(f"/users/me/drafts/{draft}/publish"),
        start_import(newcomer.client),
    ]

    assert {response.status_code for response in responses} == {403}
    assert "confirm your e-mail address" in responses[0].text
    User.objects.filter(id=newcomer.id).update(email_state="confirmed")
    newcomer.post("with the same token")


@pytest.mark.parametrize(
    ("issuer", "password_login", "sso_name"),
    [("", True, None), ("https://id.example", False, "School")],
)
def test_the_site_says_how_members_log_in(api, db, settings, issuer, password_login, sso_name):
    settings.OIDC_ISSUER, settings.OIDC_NAME = issuer, "School"
    settings.PASSWORD_LOGIN = password_login

    site = api.get("/site").json()

    assert (site["password_login"], site["sso_name"]) == (password_login, sso_name)

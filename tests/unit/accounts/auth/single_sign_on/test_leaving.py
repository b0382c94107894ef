"""The moderators' role and the sessions last as long as the provider vouches for the person."""

from collections.abc import Callable

import pytest
from django.contrib.auth.models import Group
from django.test import Client
from pytest_django import Settings

from accounts.models import (
    Invitation,
    Login,
    User,
)
from common.permissions import MODERATORS_GROUP
from moderation.admin.log_details import describe
from moderation.models import LogEntry
from tests.support.servers.loopback_sites import respond
from tests.support.servers.small_provider import SmallProvider
from tests.support.visitors.third_party import app_of
from tests.unit.accounts.auth.single_sign_on.steps import (
    arrive,
    is_signed_in,
    join,
    stay_away,
)


@pytest.fixture(autouse=True)
def _moderators(settings: Settings, provider: SmallProvider) -> None:
    settings.OIDC_MODERATORS = ["groups=teachers"]


@pytest.mark.usefixtures("each_provider")
def test_the_role_follows_the_groups(provider: SmallProvider, drain: Callable[[], None]) -> None:
    browser = join(provider, groups=["teachers"])
    user = User.objects.get()
    assert (user.is_moderator, user.is_superuser) == (True, False)
    browser.post("/admin/login/", {"continue": user.id})
    assert browser.get("/admin/").status_code == 200
    Invitation.objects.create(created_by="dora")

    arrive(provider, groups=[])
    assert browser.get("/admin/").status_code == 302
    assert not user.groups.exists()
    assert not Invitation.objects.exists()
    drain()
    entries = LogEntry.objects.filter(moderator="single sign-on").order_by("id")
    assert [describe(entry) for entry in entries] == [
        "from Member to Moderator",
        "from Moderator to Member",
    ]


@pytest.mark.parametrize("is_staff", [False, True])
@pytest.mark.parametrize("has_group", [False, True])
def test_it_takes_back_only_what_it_gave(
    provider: SmallProvider, dora: Client, is_staff: bool, has_group: bool
) -> None:
    User.objects.update(is_staff=is_staff)
    if has_group:
        User.objects.get().groups.add(Group.objects.get(name=MODERATORS_GROUP))
    arrive(provider, groups=["teachers"])
    arrive(provider, groups=["teachers"])
    arrive(provider)
    user = User.objects.get()
    assert (user.is_staff, user.groups.exists()) == (is_staff, has_group)


def test_a_moderator_who_became_a_superuser_keeps_the_admin(provider: SmallProvider) -> None:
    join(provider, groups=["teachers"])
    User.objects.update(is_superuser=True)
    arrive(provider)
    assert User.objects.get().is_administrator


@pytest.mark.core
@pytest.mark.parametrize("cause", ["refusal", "time"])
def test_leaving_ends_sessions_apps_and_the_role(
    provider: SmallProvider, settings: Settings, cause: str
) -> None:
    settings.OIDC_MEMBERS = ["groups=teachers"]
    browser = join(provider, groups=["teachers"])
    app = app_of(User.objects.get())
    stay_away(days=29)
    assert is_signed_in(browser)
    if cause == "refusal":
        assert not is_signed_in(arrive(provider))
    else:
        stay_away(days=31)
    assert not is_signed_in(browser)
    assert app.ask("GET", "/api/v1/accounts/verify_credentials").status_code == 401
    assert not User.objects.get().is_staff


def test_the_sessions_end_once_for_each_absence(provider: SmallProvider, dora: Client) -> None:
    stay_away(days=31)
    stay_away(days=32)
    assert User.objects.get().session_epoch == 1
    assert is_signed_in(arrive(provider))
    stay_away(days=31)
    assert User.objects.get().session_epoch == 2


def test_a_superuser_never_expires(dora: Client) -> None:
    User.objects.update(is_superuser=True)
    stay_away(days=31)
    assert is_signed_in(dora)


def test_an_outage_of_userinfo_ends_nothing(
    provider: SmallProvider, settings: Settings, dora: Client
) -> None:
    settings.OIDC_MEMBERS, provider.routes["/userinfo"] = ["groups=staff"], respond(503)
    arrive(provider)
    assert is_signed_in(dora)


@pytest.mark.usefixtures("each_provider")
def test_home_offers_a_renewal_in_the_last_week(provider: SmallProvider, dora: Client) -> None:
    stay_away(days=22)
    assert "/login/sso" not in dora.get("/home").text
    stay_away(days=24)
    assert "/login/sso" in dora.get("/home").text
    assert provider.visit(dora)["Location"] == "/home"
    assert "/login/sso" not in dora.get("/home").text
    assert Login.objects.count() == 1


def test_a_late_renewal_becomes_a_new_login(provider: SmallProvider, dora: Client) -> None:
    stay_away(days=31)
    assert dora.get(provider.visit(dora)["Location"])["Location"] == "/home"
    assert is_signed_in(dora)


def test_the_logout_offers_that_of_the_provider(provider: SmallProvider) -> None:
    provider.discovery["end_session_endpoint"] = f"{provider.url}/out?tenant=1"
    browser = join(provider)
    assert "/login/sso/out" in browser.post("/logout", follow=True).text
    assert (
        browser.get("/login/sso/out")["Location"]
        == f"{provider.url}/out?tenant=1&client_id=urn%3Amicroblog"
    )

"""`doctor`'s findings about single sign-on."""

import json
import time

import pytest
from django.contrib.auth.models import Group
from django.test import Client
from django.utils.http import http_date
from pytest_django import Settings

from accounts.models import Identity, User
from common.ids import new_id
from common.permissions import MODERATORS_GROUP
from tests.support.features.factors import SITE_URL
from tests.support.servers.loopback_sites import Exchange, respond
from tests.support.servers.small_provider import CLIENT_SECRET, DISCOVERY_PATH, SmallProvider
from tests.unit.accounts.auth.single_sign_on import conftest
from upkeep.doctor.findings import Finding
from upkeep.doctor.members_only import check_members_only
from upkeep.doctor.runner import run_checks
from upkeep.doctor.single_sign_on import check_admission, check_single_sign_on

provider = conftest.provider

OLD_ISSUER = "https://old.example.com"
REDIRECT_TEXT = f"the redirect URL to register is {SITE_URL}/login/sso/back"


def list_complaints() -> list[Finding]:
    return [finding for finding in check_single_sign_on() if finding.remedy]


def serve_date(provider: SmallProvider, date: str) -> None:
    def serve_discovery(exchange: Exchange) -> None:
        body = json.dumps(provider.discovery).encode()
        exchange.send_response_only(200)
        exchange.send_header("Date", date)
        exchange.send_header("Content-Length", str(len(body)))
        exchange.end_headers()
        exchange.wfile.write(body)

    provider.routes[DISCOVERY_PATH] = serve_discovery


def test_a_site_without_a_provider_has_no_finding(alice: User) -> None:
    assert list(check_single_sign_on()) == []


def test_a_working_provider_is_described(provider: SmallProvider) -> None:
    texts = {finding.text for finding in check_single_sign_on()}

    assert {REDIRECT_TEXT, f"discovery works at {provider.url}", "signing keys: 1"} <= texts
    assert CLIENT_SECRET not in " ".join(texts)
    assert list_complaints() == []


def test_the_redirect_url_is_printed_while_the_provider_is_down(provider: SmallProvider) -> None:
    provider.routes[DISCOVERY_PATH] = respond(503)

    findings = (finding for finding in run_checks() if finding.component == "single sign-on")

    assert next(findings).text == REDIRECT_TEXT
    assert next(findings).remedy.startswith("start the provider")


def test_readiness_does_not_ask_the_provider(provider: SmallProvider) -> None:
    assert Client().get("/ready").status_code == 200
    assert not provider.received


def test_a_missing_site_url_is_a_problem(provider: SmallProvider, settings: Settings) -> None:
    settings.SITE_URL = ""

    [finding] = list_complaints()

    assert finding.is_problem
    assert "SITE_URL is not set" in finding.text


def test_another_issuer_in_discovery_is_named(provider: SmallProvider) -> None:
    provider.discovery["issuer"] = OLD_ISSUER

    [finding] = list_complaints()

    assert OLD_ISSUER in finding.text
    assert finding.remedy.startswith("set OIDC_ISSUER")


def test_a_provider_without_keys_is_a_problem(provider: SmallProvider) -> None:
    provider.keys = []

    [finding] = list_complaints()

    assert finding.is_problem
    assert "signing key" in finding.remedy


@pytest.mark.parametrize(("skew", "is_problem"), [(55, False), (300, True), (-300, True)])
def test_a_wrong_clock_is_reported(provider: SmallProvider, skew: int, is_problem: bool) -> None:
    serve_date(provider, http_date(time.time() + skew))

    [finding] = list_complaints()

    assert (finding.remedy, finding.is_problem) == ("run NTP on both machines", is_problem)


def test_a_provider_need_not_tell_its_time(provider: SmallProvider) -> None:
    serve_date(provider, "")

    assert list_complaints() == []


def test_unlinked_members_are_counted(
    provider: SmallProvider, alice: User, bob: User, carol: User
) -> None:
    Identity.objects.create(user_id=alice.id, issuer=provider.url, subject="alice")
    User.objects.filter(id=bob.id).update(is_superuser=True)

    [finding] = list_complaints()

    assert finding.is_warning
    assert "1 account without a link" in finding.text


def test_links_to_another_issuer_are_a_problem(provider: SmallProvider, alice: User) -> None:
    Identity.objects.create(user_id=alice.id, issuer=OLD_ISSUER, subject="alice")
    Identity.objects.create(user_id=new_id(), issuer=OLD_ISSUER, subject="deleted")

    [finding] = list_complaints()

    assert finding.text.startswith("1 account cannot log in")
    assert f"identities move {OLD_ISSUER}" in finding.remedy


def test_links_without_a_provider_are_a_problem(alice: User) -> None:
    Identity.objects.create(user_id=alice.id, issuer=OLD_ISSUER, subject="alice")

    [finding] = list_complaints()

    assert finding.is_problem
    assert finding.text.endswith("OIDC_ISSUER is not set")


def test_members_without_an_issuer_get_a_warning(db: None, settings: Settings) -> None:
    settings.OIDC_MEMBERS = ["groups=staff"]

    assert [finding.remedy for finding in list_complaints()] == ["set OIDC_ISSUER"]


def test_moderators_need_their_group(provider: SmallProvider, settings: Settings) -> None:
    settings.OIDC_MODERATORS = ["groups=teachers"]
    Group.objects.filter(name=MODERATORS_GROUP).delete()

    [finding] = list_complaints()

    assert finding.text.endswith("no group is named Moderators")


@pytest.mark.parametrize(
    ("members", "registration", "warning"),
    [
        (["*"], "closed", "everybody who has a Google account"),
        ([], "closed", "nobody new can join"),
        (["hd=school.example"], "open", "can join with a password"),
    ],
)
def test_surprising_admission_gets_a_warning(
    settings: Settings, members: list[str], registration: str, warning: str
) -> None:
    settings.OIDC_ISSUER = "https://accounts.google.com"
    settings.OIDC_MEMBERS, settings.REGISTRATION = members, registration

    [finding] = check_admission()

    assert finding.is_warning
    assert warning in finding.text


@pytest.mark.parametrize(("members", "is_open"), [([], True), (["groups=staff"], False)])
def test_a_private_site_without_passwords_is_open_only_without_a_list_of_members(
    provider: SmallProvider, settings: Settings, members: list[str], is_open: bool
) -> None:
    settings.MEMBERS_ONLY, settings.REGISTRATION, settings.PASSWORD_LOGIN = True, "open", False
    settings.OIDC_MEMBERS = members
    settings.SITE_URL = provider.url  # the check requests the site, and any server will do

    assert ("anybody at School can join" in next(check_members_only()).text) == is_open

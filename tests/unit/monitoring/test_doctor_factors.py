"""`doctor`'s findings about second factors."""

import pytest
from pytest_django import Settings

from accounts.models import Passkey, User
from common.ids import new_id
from upkeep.doctor.factors import check_factors


def add_passkey(user: User, host: str) -> None:
    id = new_id()
    Passkey.objects.create(id=id, user_id=user.id, host=host, credential_id=str(id), sign_count=0)


def list_warnings() -> list[str]:
    return [finding.text for finding in check_factors() if finding.is_warning]


def test_a_site_without_passkeys_needs_no_url(db: None, settings: Settings) -> None:
    settings.SITE_URL = ""

    assert list(check_factors()) == []


@pytest.mark.parametrize("url", ["https://tea.example", "https://Tea.example:8443"])
def test_passkeys_of_the_sites_host_are_fine(alice: User, settings: Settings, url: str) -> None:
    add_passkey(alice, "tea.example")
    settings.SITE_URL = url

    [finding] = check_factors()

    assert (finding.text, finding.remedy) == ("the passkeys of 1 account work at tea.example", "")


@pytest.mark.parametrize(
    "url", ["https://www.tea.example", "http://tea.example", "https://127.0.0.1", ""]
)
def test_it_warns_if_the_url_no_longer_fits(alice: User, settings: Settings, url: str) -> None:
    add_passkey(alice, "tea.example")
    settings.SITE_URL = url

    assert list_warnings() == [
        f"the passkeys of 1 account work only at tea.example, but SITE_URL is {url or 'not set'}"
    ]


def test_it_counts_the_accounts_with_passkeys_of_the_former_host(
    alice: User, bob: User, carol: User, settings: Settings
) -> None:
    add_passkey(alice, "old.example")
    add_passkey(alice, "old.example")
    add_passkey(bob, "old.example")
    add_passkey(carol, "new.example")
    settings.SITE_URL = "https://new.example"

    [warning] = list_warnings()

    assert warning.startswith("the passkeys of 2 accounts work only at old.example")

"""The operator lists, links, unlinks and moves identities."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.test import Client
from pytest_django import Settings

from accounts import services
from accounts.models import (
    Application,
    Identity,
    QueuedMail,
    User,
)
from tests.support.features.mailbox import deliver, link_in
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import (
    arrive,
    is_signed_in,
    join,
)

OLD_ISSUER = "https://old.example"


def identities(*arguments: str) -> str:
    output = StringIO()
    call_command("identities", *arguments, stdout=output, stderr=output)
    return output.getvalue()


def test_it_lists_linked_and_unlinked_accounts(
    provider: SmallProvider, dora: Client, alice: User
) -> None:
    assert identities("list").split("\t")[:3] == ["dora", provider.url, "dora-1"]
    assert identities("list", "--unlinked") == "alice\n"


@pytest.mark.parametrize("target", ["@Dora", "--all"])
def test_an_unlinked_account_loses_its_role_and_can_get_a_password(
    provider: SmallProvider, settings: Settings, target: str
) -> None:
    settings.OIDC_MODERATORS = ["groups=teachers"]
    browser = join(provider, groups=["teachers"])
    assert User.objects.get().is_staff
    identities("unlink", target)
    assert not is_signed_in(browser)
    assert not is_signed_in(arrive(provider))
    assert not User.objects.get().is_staff
    services.forgot_password(email="dora@example.com")
    assert link_in(deliver()["dora@example.com"], "forgot")


def test_an_account_gets_a_new_subject(provider: SmallProvider, dora: Client) -> None:
    assert identities("link", "dora", "dora-2") == identities("link", "dora", "dora-2")
    assert not is_signed_in(dora)
    assert not is_signed_in(arrive(provider))
    assert is_signed_in(arrive(provider, sub="dora-2"))


def test_identities_and_applications_move_to_a_new_issuer(
    provider: SmallProvider, dora: Client
) -> None:
    Identity.objects.update(issuer=OLD_ISSUER)
    Application.objects.create(username="eve", issuer=OLD_ISSUER, subject="eve-1")
    assert identities("move", f"{OLD_ISSUER}/") == "@dora is moved.\n"
    assert is_signed_in(arrive(provider))
    assert Application.objects.get().issuer == provider.url


@pytest.mark.parametrize(
    ("arguments", "problem"),
    [
        (["unlink", "nobody"], "username: there is no account"),
        (["unlink", "bob"], "username: @bob is not linked"),
        (["link", "bob", "dora-1"], "subject: this person already has"),
        (["link", "bob", ""], "subject: must have"),
        (["move", "https://typo.example"], "old_issuer: no account"),
        (["move", OLD_ISSUER], "a second account"),
    ],
)
def test_a_refusal_changes_nothing(
    dora: Client, alice: User, bob: User, arguments: list[str], problem: str
) -> None:
    Identity.objects.create(user_id=alice.id, issuer=OLD_ISSUER, subject="dora-1")
    rows = list(Identity.objects.order_by("pk").values())
    with pytest.raises(CommandError, match=problem):
        identities(*arguments)
    assert list(Identity.objects.order_by("pk").values()) == rows


def test_unlinking_all_readmits_nobody_who_has_left(
    provider: SmallProvider, settings: Settings, dora: Client
) -> None:
    settings.OIDC_MEMBERS = ["groups=staff"]
    arrive(provider)
    assert identities("list").endswith("\texpired\n")
    with pytest.raises(CommandError, match="may have left"):
        identities("unlink", "--all")
    services.suspend(user_id=Identity.objects.get().user_id)
    identities("unlink", "--all")
    assert not Identity.objects.exists()
    assert list(QueuedMail.objects.values_list("kind", flat=True)) == ["suspended"]


def test_unlinking_names_an_unconfirmed_address(provider: SmallProvider) -> None:
    join(provider, email_verified=False)
    assert "run changepassword" in identities("unlink", "dora")

"""The audit's `factors` check."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts import selectors, services
from accounts.models import Passkey, User
from accounts.services.auth.recovery_codes import replace_codes
from common.ids import new_id
from tests.support.features.factors import enrol

LACKS_FACTORS = "has two-step log-in on, but no app or passkey"
HAS_FACTORS = "has two-step log-in off, but passkeys or recovery codes"


def add_passkey(user: User) -> None:
    Passkey.objects.create(id=new_id(), user_id=user.id, credential_id="key", sign_count=0)


@pytest.fixture(params=["unconfirmed app", "stray passkey", "stray codes"])
def problem(request: pytest.FixtureRequest, alice: User) -> str:
    """Damages alice's account, and returns the problem that the audit must report."""
    if request.param == "unconfirmed app":
        enrol(alice)
        TOTPDevice.objects.update(confirmed=False)
        return LACKS_FACTORS
    if request.param == "stray passkey":
        add_passkey(alice)
    else:
        replace_codes(alice.id)
    return HAS_FACTORS


def test_an_app_a_passkey_and_an_app_for_the_admin_alone_are_right(
    alice: User, bob: User, carol: User
) -> None:
    enrol(alice)
    add_passkey(bob)
    User.objects.filter(id=bob.id).update(two_factor=True)
    services.enrol_staff(user_id=carol.id)

    call_command("audit", wait=0, only=["factors"])


def test_a_wrong_switch_is_reported_but_not_repaired(alice: User, problem: str) -> None:
    before, output = (alice.two_factor, selectors.get_factors(alice)), StringIO()

    with pytest.raises(CommandError, match="1 of 1 differences remain"):
        call_command("audit", wait=0, only=["factors"], repair=True, stdout=output)

    assert f"factors: user {alice.id} {problem}" in output.getvalue()
    assert "reset_second_factor alice" in output.getvalue()
    alice.refresh_from_db()
    assert (alice.two_factor, selectors.get_factors(alice)) == before


def test_the_named_command_removes_the_difference(problem: str) -> None:
    call_command("reset_second_factor", "alice")

    call_command("audit", wait=0, only=["factors"])

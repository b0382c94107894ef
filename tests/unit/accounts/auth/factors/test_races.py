"""Concurrent requests spend a code, a challenge or a pending log-in once."""

from functools import partial

import pytest

from accounts import services
from tests.support.features.factors import Enrolment, PasskeyDevice
from tests.support.races import kinds, run_concurrently
from tests.unit.accounts.auth.factors.steps import (
    CREDENTIALS,
    begin_login,
)

pytestmark = [
    pytest.mark.real,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("kept_connections"),
]
CLIENT = {"ip_address": "192.0.2.7", "device": ""}


@pytest.mark.core
@pytest.mark.parametrize("is_recovery_code", [False, True])
def test_one_code_starts_one_session(app: Enrolment, is_recovery_code: bool) -> None:
    code = app.recovery_codes[0] if is_recovery_code else app.code
    outcomes = run_concurrently([partial(services.log_in, **CREDENTIALS, code=code, **CLIENT)] * 6)
    assert kinds(outcomes).count("Session") == 1


def test_one_signature_starts_one_session(device: PasskeyDevice) -> None:
    passkey = device.sign(services.begin_passkey_check())
    outcomes = run_concurrently(
        [partial(services.log_in_by_passkey, passkey=passkey, **CLIENT)] * 6
    )
    assert kinds(outcomes).count("Session") == 1


def test_one_password_starts_one_session(app: Enrolment) -> None:
    finish = partial(services.finish_login, secret=begin_login().cookies["login"].value, **CLIENT)
    outcomes = run_concurrently(
        [partial(finish, proof=services.Proof(code)) for code in app.recovery_codes[:4]]
    )
    assert kinds(outcomes).count("Session") == 1

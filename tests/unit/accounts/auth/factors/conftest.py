"""A site with passkeys and e-mail, and alice's factors."""

import pytest
from pytest_django import Settings

from accounts.models import User
from tests.support.features.factors import SITE_URL, Enrolment, PasskeyDevice, enrol
from tests.unit.accounts.auth.factors.steps import (
    begin_login,
)


@pytest.fixture(autouse=True)
def _site(settings: Settings, empty_redis: None) -> None:
    settings.SITE_URL, settings.DEFAULT_FROM_EMAIL = SITE_URL, "site@example.com"


@pytest.fixture
def app(alice: User) -> Enrolment:
    """The authenticator app of alice."""
    return enrol(alice)


@pytest.fixture
def device(alice: User) -> PasskeyDevice:
    """A passkey, which is the only factor of alice."""
    device = PasskeyDevice()
    assert device.add_in(begin_login()).status_code == 200
    alice.refresh_from_db()
    return device

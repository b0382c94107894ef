"""The routes respond to accounts with second factors as `permission_table` says."""

import json
from base64 import b32encode
from datetime import timedelta

import pytest
from django.utils import timezone
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts.models import Login, Passkey, User
from tests.support.features.factors import code_of
from tests.unit.access import permission_table
from tests.unit.access.scenario import Scenario
from tests.unit.access.test_permissions import answers, rows

NEW_APP_KEY = b"the key of a new app"


class FactorScenario(Scenario):
    """Every user has an app, and is setting up another. The owner also has a passkey."""

    def __init__(self) -> None:
        super().__init__()
        User.objects.update(two_factor=True)
        for login in Login.objects.all():
            TOTPDevice.objects.create(user_id=login.user_id)
            TOTPDevice.objects.create(
                user_id=login.user_id, name=login.family, key=NEW_APP_KEY.hex(), confirmed=False
            )
        Passkey.objects.create(id=self.fill("<passkey_id>"), user_id=self.owner.id, sign_count=0)

    def body(self, call: str, role: str, refresh: str) -> str:
        if call == "POST /users/me/factors/authenticator":
            return json.dumps({"code": code_of(b32encode(NEW_APP_KEY).decode())})
        return super().body(call, role, refresh)


@pytest.mark.core
@pytest.mark.usefixtures("db", "empty_redis")
@pytest.mark.parametrize(
    ("minutes_since_factor", "table"),
    [(5, permission_table.WITH_FACTORS), (11, permission_table.UNCONFIRMED)],
    ids=["confirmed", "unconfirmed"],
)
def test_the_api_responds_as_the_table_says(minutes_since_factor: int, table: str) -> None:
    scenario = FactorScenario()
    Login.objects.update(factor_at=timezone.now() - timedelta(minutes=minutes_since_factor))

    assert answers(rows(table), scenario.ask) == rows(table)

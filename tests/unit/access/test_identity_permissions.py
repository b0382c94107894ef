"""The routes that need a password respond as these tables say. See `permission_table`."""

import json
from datetime import timedelta

import pytest
from django.utils import timezone
from pytest_django import Settings

from accounts.models import Login
from accounts.oidc.claims import Claims
from accounts.services.auth.identities import add_identity
from tests.unit.access.scenario import Scenario
from tests.unit.access.test_permissions import answers, rows

pytestmark = pytest.mark.usefixtures("db")

# The owner, the suspended user and staff are linked. Staff is a superuser, and keeps the password.
# Everybody sends the password that they had before.
WITH_PASSWORD = """
                                  nobody  owner  other  suspended  staff
POST    /users/login              401     401    200    401        200
POST    /users/login/suspended    401     401    401    401        401
POST    /users/forgot             204     204    204    204        204
POST    /users/reset              422     422    200    422        200
POST    /users/me/password        401     403    204    401        204
POST    /users/me/confirm         401     403    204    401        204
POST    /users/me/email           401     403    200    401        200
POST    /users/me/export          401     403    202    401        202
DELETE  /users/me                 401     403    204    401        409
"""

# The same users omit `password` in a confirmed session.
CONFIRMED = """
                                  nobody  owner  other  suspended  staff
POST    /users/me/email           401     200    400    401        400
POST    /users/me/export          401     202    400    401        400
DELETE  /users/me                 401     204    400    401        400
"""

# They omit it more than ten minutes after the confirmation.
UNCONFIRMED = """
                                  nobody  owner  other  suspended  staff
POST    /users/me/email           401     403    400    401        400
POST    /users/me/export          401     403    400    401        400
DELETE  /users/me                 401     403    400    401        400
"""

# PASSWORD_LOGIN is false, and nobody is linked yet.
WITHOUT_PASSWORD_LOGIN = """
                                  nobody  owner  other  suspended  staff
POST    /users/register           403     403    403    403        403
POST    /users/login              401     401    401    401        200
POST    /users/login/suspended    401     401    401    401        401
POST    /users/reset              422     422    422    422        200
POST    /users/refresh            401     200    200    401        200
POST    /users/me/export          401     202    202    401        202
DELETE  /users/me                 401     204    204    401        409
"""


class LinkedScenario(Scenario):
    def __init__(self) -> None:
        super().__init__()
        for role in ("owner", "suspended", "staff"):
            add_identity(self.users[role], Claims("https://id.example", role))


class OmittingScenario(LinkedScenario):
    def body(self, call: str, role: str, refresh: str) -> str:
        fields = json.loads(super().body(call, role, refresh))
        del fields["password"]
        return json.dumps(fields)


@pytest.mark.core
def test_the_former_password_of_a_linked_member_opens_nothing() -> None:
    assert answers(rows(WITH_PASSWORD), LinkedScenario().ask) == rows(WITH_PASSWORD)


@pytest.mark.parametrize(
    ("minutes", "table"), [(5, CONFIRMED), (11, UNCONFIRMED)], ids=["confirmed", "unconfirmed"]
)
def test_only_a_confirmed_account_without_a_password_omits_it(minutes: int, table: str) -> None:
    scenario = OmittingScenario()
    Login.objects.update(confirmed_at=timezone.now() - timedelta(minutes=minutes))

    assert answers(rows(table), scenario.ask) == rows(table)


def test_without_password_login_only_a_superuser_enters_by_password(settings: Settings) -> None:
    scenario, table = Scenario(), rows(WITHOUT_PASSWORD_LOGIN)
    settings.PASSWORD_LOGIN = False

    assert answers(table, scenario.ask) == table

"""An app creates an account."""

import pytest
from pytest_django import Settings

from accounts.models import Grant
from tests.support.factories import PASSWORD
from tests.support.visitors.third_party import AppClient, app_of, register_app
from tests.unit.mastodon_api.test_oauth import ask_for_token

pytestmark = pytest.mark.django_db

NEWCOMER = {
    "username": "dave",
    "email": "dave@example.com",
    "password": PASSWORD,
    "agreement": True,
}


def test_an_app_creates_an_account_with_its_own_token() -> None:
    app = register_app()
    own = AppClient(
        ask_for_token(app, grant_type="client_credentials", scope="write").json()["access_token"]
    )

    token = own.post("accounts", **NEWCOMER)["access_token"]
    again = own.ask("POST", "accounts", **NEWCOMER).json()

    assert Grant.objects.exclude(user=None).get().user.username == "dave"
    assert again["details"]["username"][0]["error"] == "ERR_TAKEN"
    assert AppClient(token).refusal("POST", "accounts", **NEWCOMER)[0] == 403


@pytest.mark.parametrize("registration", ["approval", "closed"])
def test_without_open_registration_an_app_is_sent_to_the_page(
    registration: str, settings: Settings
) -> None:
    settings.REGISTRATION = registration

    status, message = app_of(None).refusal("POST", "accounts", **NEWCOMER)

    assert (status, message.endswith("/signup")) == (403, True)

"""Single sign-on when accounts runs behind gRPC."""

import pytest

from accounts.models import Identity, Login, User
from common.errors import Forbidden, Malformed
from grpc_services.clients import own_data
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on import conftest
from tests.unit.accounts.auth.single_sign_on.steps import is_signed_in, join, link

SERVICES = ("accounts", "notifications", "tweets")

pytestmark = pytest.mark.usefixtures("transport")

provider = conftest.provider


def omit_password(user_id: int, family: str | None) -> None:
    own_data.check_password(user_id=user_id, password=None, family=family, ip_address="127.0.0.1")


def test_a_member_links_their_account(provider: SmallProvider, alice: User) -> None:
    assert is_signed_in(link(provider))
    assert Identity.objects.get().user_id == alice.id


def test_a_confirmed_session_stands_in_for_the_password(provider: SmallProvider) -> None:
    browser, login = join(provider), Login.objects.get()
    with pytest.raises(Forbidden):
        omit_password(login.user_id, login.family)

    provider.visit(browser, "confirm=1")

    omit_password(login.user_id, login.family)
    with pytest.raises(Forbidden):
        omit_password(login.user_id, family=None)


def test_an_account_with_a_password_must_send_it(alice: User) -> None:
    with pytest.raises(Malformed) as refusal:
        omit_password(alice.id, family=None)
    assert list(refusal.value.fields) == ["password"]

"""An operation gets a yes-or-no parameter as a `bool`, from a URL and from a gateway."""

from collections.abc import Iterator

import pytest
from pytest_django import Settings

from accounts import operations as accounts
from accounts import services
from accounts.auth import tokens
from grpc_services.people import acting
from grpc_services.servers import Server
from tests.support.channels import network, reset_channels
from tests.support.responses import assert_refused

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(params=["in this process", "over gRPC"])
def _accounts_service(request: pytest.FixtureRequest, settings: Settings) -> Iterator[None]:
    server = Server("accounts", address="127.0.0.1:0")
    server.start()
    if request.param == "over gRPC":
        settings.GRPC_CHANNELS = settings.GRPC_CHANNELS | {"accounts": network(server.port)}
    reset_channels()
    yield
    server.stop()
    reset_channels()


@pytest.mark.usefixtures("_accounts_service")
@pytest.mark.parametrize(("with_suspended", "names"), [(True, ["bob"]), (False, [])])
def test_a_gateway_passes_a_bool(sign_in, alice, bob, with_suspended, names):
    sign_in(alice).post("/users/bob/block")
    services.suspend(user_id=bob.id)

    with acting(token=tokens.issue(alice).token, address="127.0.0.1"):
        users = accounts.list_blocks(with_suspended=with_suspended)["users"]

    assert [user["username"] for user in users] == names


@pytest.mark.parametrize("value", ["yes", "1", "True", "null", ""])
def test_a_url_says_true_or_false(sign_in, alice, value):
    response = sign_in(alice).get("/users/me/blocks", {"with_suspended": value})

    assert_refused(response, 400, "with_suspended")
    assert response.json()["error"]["message"] == "with_suspended: must be one of true, false"


def test_the_search_keeps_its_released_error(sign_in, alice):
    response = sign_in(alice).get("/search", {"q": "books", "partial": "yes"})

    assert response.json()["error"]["message"] == 'partial: "yes" is not a valid choice.'


def test_the_schema_calls_it_a_boolean(client):
    parameters = client.get("/schema").json()["paths"]["/users/me/blocks"]["get"]["parameters"]

    schemas = {parameter["name"]: parameter["schema"] for parameter in parameters}
    assert schemas["with_suspended"] == {"type": "boolean", "default": False}

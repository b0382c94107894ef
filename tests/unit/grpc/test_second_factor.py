"""The second factor when accounts runs behind gRPC."""

import grpc
import pytest
from django.test import Client

from accounts.models import User
from grpc_services.channels import channel
from grpc_services.generated import people_api_pb2, people_api_pb2_grpc
from tests.support.features.factors import enrol
from tests.unit.accounts.auth.factors.steps import (
    CREDENTIALS,
)

SERVICES = ("accounts", "notifications")

pytestmark = pytest.mark.usefixtures("transport", "empty_redis")


def test_the_second_step_carries_the_device(alice: User) -> None:
    app, browser = enrol(alice), Client(headers={"User-Agent": "(X11; Linux) Firefox/140.0"})
    assert browser.post("/login", CREDENTIALS)["Location"] == "/login/code"
    browser.post("/login/code", {"code": app.code})
    assert "Firefox on Linux" in browser.get("/settings/sessions").text


def test_the_released_rpc_does_not_take_the_password_alone(alice: User) -> None:
    enrol(alice)
    with pytest.raises(grpc.RpcError) as refusal:
        people_api_pb2_grpc.AccountsStub(channel("accounts")).LogIn(
            people_api_pb2.LogInReq(**CREDENTIALS)
        )
    assert refusal.value.details().startswith("code: is required")

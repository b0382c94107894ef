"""The second factor when accounts runs behind gRPC."""

import pytest
from django.test import Client

from accounts.models import User
from tests.support.features.factors import enrol
from tests.unit.accounts.auth.factors.steps import (
    CREDENTIALS,
)

SERVICES = ("accounts", "notifications", "tweets")

pytestmark = pytest.mark.usefixtures("transport", "empty_redis")


def test_the_second_step_carries_the_device(alice: User) -> None:
    app, browser = enrol(alice), Client(headers={"User-Agent": "(X11; Linux) Firefox/140.0"})
    assert browser.post("/login", CREDENTIALS)["Location"] == "/login/code"
    browser.post("/login/code", {"code": app.code})
    assert "Firefox on Linux" in browser.get("/settings/sessions").text

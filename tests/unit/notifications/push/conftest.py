import pytest
from django.test import Client
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from notifications.models import Push
from tests.support.features.push import Device, PushService
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.web.conftest import Visit

PAGE = "/settings/notifications"
EVERYTHING = ["messages", "mentions", "follows", "likes", "reposts", "polls", "edits", "account"]
MENTIONED = "Bob mentioned you"


def subscribe(browser: Client, device: Device, choices: list[str] = EVERYTHING) -> Device:
    response = browser.post(PAGE, {"endpoint": device.endpoint, "choice": choices, **device.keys})
    assert response.status_code == 302, response.content
    return device


def make_due() -> None:
    Push.objects.update(due_at=timezone.now())


@pytest.fixture
def browser(alice: User, visit: Visit) -> Client:
    return visit(alice)


@pytest.fixture
def device(browser: Client, push_service: PushService) -> Device:
    """Alice's browser."""
    return subscribe(browser, push_service.add_device())


@pytest.fixture
def alices(alice: User) -> AppClient:
    """Alice's app: a client of the Mastodon API with her OAuth token."""
    return app_of(alice)


@pytest.fixture
def bobs(bob: User) -> AppClient:
    """Bob's app."""
    accounts.update_profile(user_id=bob.id, display_name="Bob")
    return app_of(bob)

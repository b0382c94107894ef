from collections.abc import Callable
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.factories import TweetFactory
from tests.support.features.push import push_service  # noqa: F401 fixture
from tests.support.fixture_types import Drain, SignIn
from tests.unit.web.conftest import visit  # noqa: F401 fixture
from tweets.models import Tweet

Notified = Callable[..., list[str]]


@pytest.fixture
def as_alice(sign_in: SignIn, alice: User) -> APIClient:
    return sign_in(alice)


@pytest.fixture
def tweet(alice: User) -> Tweet:
    row: Tweet = TweetFactory.create(user_id=alice.id)
    return row


@pytest.fixture
def notified(drain: Drain, sign_in: SignIn) -> Notified:
    """A function that handles all events and lists a user's notifications, newest first.

    Each notification is a string such as `like by bob`.
    """

    def read(user: User, **query: Any) -> list[str]:
        drain()
        client = sign_in(user)
        notifications = client.get("/users/me/notifications", query).json()["notifications"]
        unread = client.get("/users/me/notifications/unread").json()["unread"]
        if not query:
            assert unread == sum(not item["read"] for item in notifications)
        return [f"{item['kind']} by {item['actors'][0]['username']}" for item in notifications]

    return read

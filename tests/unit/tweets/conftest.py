import pytest
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.factories import TweetFactory
from tests.support.fixture_types import SignIn
from tests.unit.web.conftest import visit  # noqa: F401 fixture
from tweets.models import Tweet


@pytest.fixture
def as_alice(sign_in: SignIn, alice: User) -> APIClient:
    return sign_in(alice)


@pytest.fixture
def as_bob(sign_in: SignIn, bob: User) -> APIClient:
    return sign_in(bob)


@pytest.fixture
def tweet(alice: User) -> Tweet:
    row: Tweet = TweetFactory.create(user_id=alice.id)
    return row

import pytest
from django.test import Client

from accounts.models import User
from tests.support.factories import UserFactory


@pytest.fixture
def founder(db: None) -> User:
    user: User = UserFactory.create(username="founder", is_staff=True, is_superuser=True)
    return user


@pytest.fixture
def browser(founder: User) -> Client:
    """The founder's session in the admin."""
    client = Client()
    client.force_login(founder)
    return client

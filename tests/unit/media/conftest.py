"""Clients of an author and of a moderator."""

import pytest
from django.test import Client
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.fixture_types import SignIn


@pytest.fixture
def author(alice: User, sign_in: SignIn) -> APIClient:
    return sign_in(alice)


@pytest.fixture
def staff(db: None) -> Client:
    client = Client()
    client.force_login(UserFactory.create(username="root", is_staff=True, is_superuser=True))
    return client

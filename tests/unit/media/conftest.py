"""Clients of an author and of a moderator."""

from collections.abc import Callable

import pytest
from django.test import Client
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.factories import UserFactory


@pytest.fixture
def author(alice: User, sign_in: Callable[[User], APIClient]) -> APIClient:
    return sign_in(alice)


@pytest.fixture
def staff(db: None) -> Client:
    client = Client()
    client.force_login(UserFactory.create(username="root", is_staff=True, is_superuser=True))
    return client

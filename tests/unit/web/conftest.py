from collections.abc import Callable

import pytest
from django.test import Client

from accounts.models import User
from tests.support.factories import PASSWORD, UserFactory

Visit = Callable[[User], Client]


@pytest.fixture
def visit() -> Visit:
    def visit(user: User) -> Client:
        """Returns a browser that is signed in by the page's form."""
        client = Client()
        response = client.post("/login", {"email": user.email, "password": PASSWORD})
        assert response.status_code == 302, response.content.decode()
        return client

    return visit


@pytest.fixture
def superuser(db: None, visit: Visit) -> Client:
    """A superuser's browser, which is signed in to the site and to the admin."""
    user = UserFactory.create(username="founder", is_staff=True, is_superuser=True)
    client = visit(user)
    client.force_login(user)
    return client

from collections.abc import Callable

import pytest
from django.test import Client

from accounts.models import User
from tests.support.factories import PASSWORD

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

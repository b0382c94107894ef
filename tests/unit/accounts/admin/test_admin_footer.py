"""The admin's footer shows the version to staff, and to nobody else."""

import pytest
from django.test import Client

from tests.support.factories import UserFactory
from upkeep.version import DATA_FORMAT, VERSION

FOOTER = f"microblog {VERSION} (data format {DATA_FORMAT})"


@pytest.mark.parametrize("path", ["/admin/", "/admin/accounts/user/", "/admin/password_change/"])
def test_staff_see_the_version(path: str, client: Client, db: None) -> None:
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))

    assert FOOTER in client.get(path).text


def test_the_login_page_does_not_reveal_the_version(client: Client, db: None) -> None:
    response = client.get("/admin/login/")

    assert response.status_code == 200
    assert "data format" not in response.text

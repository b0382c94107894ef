"""The link to the admin follows the visitor's role."""

from django.test import Client

from accounts.models import User
from tests.unit.web.conftest import Visit

LINK = "<span>Admin</span>"


def test_settings_show_a_new_administrator_the_link(alice: User, visit: Visit) -> None:
    browser = visit(alice)
    User.objects.filter(id=alice.id).update(is_staff=True, is_superuser=True)

    assert LINK in browser.get("/settings").text
    assert LINK in browser.get("/home").text


def test_settings_take_the_link_from_a_former_administrator(superuser: Client) -> None:
    User.objects.update(is_staff=False, is_superuser=False)

    assert "/moderate" not in superuser.get("/settings").text
    assert "/moderate" not in superuser.get("/home").text

"""An invitation ends when its maker loses the right to invite."""

import pytest
from django.contrib.auth.models import Group, Permission
from django.test import Client

from accounts import services
from accounts.models import Invitation, User
from tests.support.factories import UserFactory
from tests.support.features.moderation import make_moderator

GROUPS = "/admin/auth/group/"


@pytest.fixture
def root(db: None) -> Client:
    client = Client()
    client.force_login(UserFactory.create(username="root", is_staff=True, is_superuser=True))
    return client


@pytest.fixture
def mona(db: None) -> User:
    return make_moderator("mona")


@pytest.fixture
def group(mona: User) -> Group:
    return mona.groups.get()


@pytest.fixture(autouse=True)
def invitation(mona: User) -> Invitation:
    Invitation.objects.create(created_by="root")
    return Invitation.objects.create(created_by="mona")


def list_makers() -> list[str]:
    return sorted(Invitation.objects.values_list("created_by", flat=True))


def save_user(root: Client, user: User, **form: object) -> None:
    assert root.post(f"/admin/accounts/user/{user.id}/change/", form).status_code == 302


def test_becoming_a_member_withdraws_them(root: Client, mona: User) -> None:
    save_user(root, mona, role="member")
    assert list_makers() == ["root"]


def test_changing_to_a_group_that_may_not_invite_withdraws_them(root: Client, mona: User) -> None:
    Group.objects.create(name="Editors")
    save_user(root, mona, role="group:Editors")
    assert list_makers() == ["root"]


def test_an_administrator_keeps_them_until_losing_the_role(root: Client, mona: User) -> None:
    save_user(root, mona, role="administrator")
    assert list_makers() == ["mona", "root"]

    save_user(root, mona, role="member")
    assert list_makers() == ["root"]


@pytest.mark.parametrize(
    ("kept", "makers"), [("view_user", ["root"]), ("change_application", ["mona", "root"])]
)
def test_they_depend_on_the_permission_of_the_group(
    root: Client, group: Group, kept: str, makers: list[str]
) -> None:
    permission = Permission.objects.get(content_type__app_label="accounts", codename=kept)
    form = {"name": group.name, "permissions": [permission.pk]}
    assert root.post(f"{GROUPS}{group.pk}/change/", form).status_code == 302
    assert list_makers() == makers


def test_deleting_the_group_withdraws_them(root: Client, group: Group) -> None:
    root.post(f"{GROUPS}{group.pk}/delete/", {"post": "yes"})
    assert list_makers() == ["root"]


def test_deleting_selected_groups_withdraws_them(root: Client, group: Group) -> None:
    root.post(GROUPS, {"action": "delete_selected", "_selected_action": group.pk, "post": "yes"})
    assert list_makers() == ["root"]


def test_they_admit_nobody_after_a_dismissal_outside_the_admin(
    root: Client, mona: User, invitation: Invitation
) -> None:
    assert services.is_valid_invitation(invitation.code)

    mona.groups.clear()

    assert not services.is_valid_invitation(invitation.code)
    assert invitation.code not in root.get("/admin/accounts/invitation/").text


def test_a_change_to_a_group_says_how_many_it_withdrew(root: Client, group: Group) -> None:
    page = root.post(f"{GROUPS}{group.pk}/change/", {"name": group.name}, follow=True)
    assert "1 open invitation was withdrawn" in page.text


def test_a_suspension_says_how_many_it_withdrew(root: Client, mona: User) -> None:
    Invitation.objects.create(created_by="mona")
    form = {"action": "suspend", "_selected_action": mona.id}
    page = root.post("/admin/accounts/user/", form, follow=True)
    assert "2 open invitations were withdrawn" in page.text

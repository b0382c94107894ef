"""Creating groups, and changing their members."""

from datetime import timedelta
from io import StringIO

import pytest
from django.core.management import call_command
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts import members_only_mark, services
from accounts.models import Invitation, MemberGroup, User
from accounts.services.leaving import mark_as_left
from moderation.models import LogEntry
from tests.support.factories import RegistrationFactory, UserFactory
from tests.support.features.groups import list_members, make_group, post_to, remove
from tests.support.features.moderation import make_moderator
from tests.support.features.remote import make_remote_user
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.rollback import rolled_back
from upkeep.doctor.administrators import check_group_leaders

ROLES = ("leader", "member", "outsider", "moderator", "administrator")


@pytest.fixture
def group(alice: User, bob: User) -> MemberGroup:
    return make_group(alice, bob)


@pytest.fixture
def root(db: None) -> Person:
    return Person(UserFactory.create(username="root", is_staff=True, is_superuser=True))


@pytest.mark.parametrize(
    ("request_line", "body", "allowed"),
    [
        ("POST /users/me/groups", {"name": "Seniors"}, "moderator administrator"),
        ("GET {}", None, " ".join(ROLES)),
        ("GET {}/feed", None, "leader member"),
        ("GET {}/members", None, "leader member administrator"),
        ("PATCH {}", {"description": "New"}, "leader administrator"),
        ("PATCH {}", {"is_archived": True}, "leader administrator"),
        ("PATCH {}", {"claim": "groups=juniors"}, "administrator"),
        ("DELETE {}", None, "administrator"),
        ("POST {}/members", {"usernames": ["carol"]}, "leader administrator"),
        ("PATCH {}/members/bob", {"is_leader": True}, "leader administrator"),
        ("DELETE {}/members/bob", None, "leader administrator"),
        ("POST {}/membership", None, "leader member"),
    ],
)
def test_each_role_has_its_rights(
    group: MemberGroup,
    alice: User,
    bob: User,
    carol: User,
    root: Person,
    request_line: str,
    body: object,
    allowed: str,
) -> None:
    people = [*map(Person, (alice, bob, carol, make_moderator("mona"))), root]
    method, path = request_line.format(f"/groups/{group.id}").split()

    for role, person in zip(ROLES, people, strict=True):
        with rolled_back():
            status = getattr(person.client, method.lower())(path, body).status_code
        assert status in ((200, 204) if role in allowed.split() else (403,)), role


def test_a_new_group_is_closed_and_led_by_its_maker(root: Person) -> None:
    body, key = {"name": "Élite U-12"}, {"Idempotency-Key": "one"}

    first, second = (root.client.post("/users/me/groups", body, headers=key) for _ in range(2))

    group = first.json()["group"]
    assert (group["slug"], group["is_closed"], group["role"]) == ("elite-u-12", True, "leader")
    assert second.json() == first.json()


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"name": " "}, "name"),
        ({"name": "JUNIORS"}, "name"),
        ({"name": "Juniors!"}, "slug"),
        ({"name": "New"}, "slug"),
        ({"name": "合唱団"}, "slug"),
        ({"name": "Choir", "slug": "the choir"}, "slug"),
        ({"name": "Choir", "description": "x" * 9999}, "description"),
    ],
)
def test_a_refusal_names_its_field(
    group: MemberGroup, root: Person, body: object, field: str
) -> None:
    response = root.client.post("/users/me/groups", body)

    assert list(response.json()["error"]["fields"]) == [field]
    assert MemberGroup.objects.count() == 1


def test_a_leader_adds_60_people_at_once(group: MemberGroup, alice: User) -> None:
    names = [f"@{user.username.upper()}" for user in UserFactory.create_batch(60)]

    response = Person(alice).client.post(
        f"/groups/{group.id}/members", {"usernames": [*names, "bob"]}
    )

    assert response.json() == {"num_added": 60}
    assert len(list_members(group)) == 62


def test_nobody_is_added_if_somebody_cannot_be(
    group: MemberGroup, alice: User, carol: User
) -> None:
    blocker, gone = UserFactory.create(username="blocker"), UserFactory.create(username="gone")
    Person(blocker).block(leader := Person(alice))
    services.suspend(user_id=gone.id)
    refused_names = ["nobody", "blocker", "gone", make_remote_user().handle]

    response = leader.client.post(
        f"/groups/{group.id}/members", {"usernames": ["carol", *refused_names]}
    )

    assert response.json()["error"]["fields"]["usernames"][0].endswith(", ".join(refused_names))
    assert list_members(group) == ["alice", "bob"]


def test_a_closed_group_never_opens(group: MemberGroup, root: Person) -> None:
    assert root.client.patch(f"/groups/{group.id}", {"is_closed": False}).status_code == 422
    assert MemberGroup.objects.get().is_closed


def test_a_group_with_posts_is_not_deleted(group: MemberGroup, alice: User, root: Person) -> None:
    post_to(group, Person(alice))

    assert root.client.delete(f"/groups/{group.id}").status_code == 409


def test_the_log_shows_an_administrator_who_enters(
    group: MemberGroup, root: Person, drain: Drain
) -> None:
    root.client.post(f"/groups/{group.id}/members", {"usernames": ["root"]})
    drain()

    assert list(LogEntry.objects.values_list("step", "user_id")) == [("add_to_group", root.id)]


def test_after_open_site_a_new_account_can_join_nothing(
    alice: User, carol: User, settings: Settings
) -> None:
    group = make_group(alice, is_closed=False)
    settings.MEMBERS_ONLY = True
    members_only_mark.store_or_check()

    call_command("open_site", yes=True, stdout=(output := StringIO()))

    assert "closes 1 open group" in output.getvalue()
    assert Person(carol).client.post(f"/groups/{group.id}/membership").status_code == 403


def test_leaving_the_site_ends_memberships(group: MemberGroup, bob: User, alice: User) -> None:
    mark_as_left(user_id=bob.id)
    assert list_members(group) == ["alice"]


@pytest.mark.parametrize("still_leads", [True, False])
def test_an_invitation_adds_people_to_groups_that_its_maker_manages(
    group: MemberGroup, still_leads: bool, settings: Settings
) -> None:
    own_group, admin = make_group(mona := make_moderator("mona"), name="Own"), Client()
    admin.force_login(mona)
    form = {"max_uses": 5, "expires_at": f"{timezone.now() + timedelta(days=9):%Y-%m-%dT%H:%M}"}
    add_page = "/admin/accounts/invitation/add/"
    assert admin.post(add_page, form | {"groups": [group.id]}).status_code == 200
    assert admin.post(add_page, form | {"groups": [own_group.id]}).status_code == 302
    code = Invitation.objects.get().code
    if not still_leads:
        remove(own_group, mona)

    body = RegistrationFactory(username="dora") | {"invitation": code}
    settings.REGISTRATION = "closed"
    assert Client().post("/users/register", body, "application/json").status_code == 200

    assert list_members(own_group) == (["dora", "mona"] if still_leads else [])
    (other := Client()).force_login(make_moderator("other"))
    assert code not in other.get("/admin/accounts/invitation/").text


def test_a_removed_member_cannot_return_by_their_invitation(
    group: MemberGroup, leader: Person, root: Person, settings: Settings
) -> None:
    settings.REGISTRATION = "closed"
    invitation = Invitation.objects.create(created_by="root", max_uses=5)
    invitation.groups.add(group)

    def register(name: str) -> list[str]:
        body = RegistrationFactory(username=name) | {"invitation": invitation.code}
        assert Client().post("/users/register", body, "application/json").status_code == 200
        return list_members(group)

    assert register("paul") == ["alice", "bob", "paul"]
    leader.client.delete(f"/groups/{group.id}/members/paul")
    assert register("paul2") == ["alice", "bob"]


def test_doctor_names_a_group_without_a_leader(group: MemberGroup, alice: User) -> None:
    assert list(check_group_leaders()) == []

    remove(group, alice)

    assert [finding.text for finding in check_group_leaders()] == [
        "these groups have no leader: juniors"
    ]

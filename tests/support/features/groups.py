"""Groups for tests."""

import pytest
from django.utils.text import slugify

from accounts.models import MemberGroup, Membership, User
from accounts.services import memberships
from common.database.transactions import atomic
from common.ids import new_id
from common.site import profile
from tests.support.features.timelines import Person


def make_group(
    leader: User | Person, *members: User | Person, name: str = "Juniors", is_closed: bool = True
) -> MemberGroup:
    group = MemberGroup.objects.create(
        id=new_id(), slug=slugify(name), name=name, is_closed=is_closed
    )
    with atomic("accounts"):
        memberships.admit(group, [leader.id], is_leader=True)
    add(group, *members)
    profile.invalidate()
    return group


def add(group: MemberGroup, *people: User | Person) -> None:
    with atomic("accounts"):
        memberships.admit(group, [person.id for person in people])


def remove(group: MemberGroup, person: User | Person) -> None:
    memberships.leave(group_id=group.id, user_id=person.id)


def post_to(group: MemberGroup, author: Person, content: str = "Training is at six") -> int:
    return author.post(content, group_id=str(group.id))


def list_members(group: MemberGroup) -> list[str]:
    rows = Membership.objects.filter(group=group)
    return sorted(rows.values_list("user__username", flat=True))


@pytest.fixture
def leader(alice: User) -> Person:
    return Person(alice)


@pytest.fixture
def member(bob: User) -> Person:
    return Person(bob)


@pytest.fixture
def juniors(leader: Person, member: Person) -> MemberGroup:
    """A closed group, which alice leads. Bob is its other member."""
    return make_group(leader, member)

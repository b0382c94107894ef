"""A group's claim makes people its members."""

import pytest

from accounts.models import MemberGroup, Membership, User
from tests.support.features.groups import add, list_members, make_group
from tests.support.features.timelines import Person
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import arrive, join, stay_away


@pytest.mark.parametrize("cause", ["log-in", "time"])
def test_a_lost_claim_ends_only_its_own_membership(
    provider: SmallProvider, alice: User, cause: str
) -> None:
    choir, band, staff = (make_group(alice, name=name) for name in ("choir", "band", "staff"))
    for group in (choir, band, staff):
        MemberGroup.objects.filter(id=group.id).update(claim=f"groups={group.slug}")
    join(provider, groups=["choir"])
    add(band, User.objects.get(username="dora"))
    assert ["dora" in list_members(group) for group in (choir, band, staff)] == [True, True, False]

    if cause == "time":
        stay_away(days=31)
    else:
        arrive(provider, groups=[])

    assert ["dora" in list_members(group) for group in (choir, band, staff)] == [False, True, False]


def test_an_expiry_takes_neither_a_leaders_role_nor_an_archive(
    provider: SmallProvider, leader: Person
) -> None:
    choir, old = (make_group(leader, name=name) for name in ("choir", "old"))
    MemberGroup.objects.update(claim="groups=choir")
    join(provider, groups=["choir"])
    leader.client.patch(f"/groups/{choir.id}/members/dora", {"is_leader": True})
    leader.client.patch(f"/groups/{old.id}", {"is_archived": True})

    stay_away(days=31)
    arrive(provider, groups=["choir"])

    rows = Membership.objects.filter(user__username="dora").values_list("group_id", "is_leader")
    assert dict(rows) == {choir.id: True, old.id: False}
    arrive(provider, groups=[])
    assert list_members(old) == ["alice"]

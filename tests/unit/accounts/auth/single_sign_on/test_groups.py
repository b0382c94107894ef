"""A group's claim makes people its members."""

import pytest

from accounts.models import MemberGroup, User
from tests.support.features.groups import add, list_members, make_group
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

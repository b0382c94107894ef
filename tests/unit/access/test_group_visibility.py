"""Every route and RPC shows the tweets of groups as `group_visibility_table` says."""

from typing import Any

from accounts.models import MemberGroup, Membership
from tests.support.features.groups import add, make_group
from tests.support.features.uploads import make_image
from tests.support.fixture_types import SignIn
from tests.unit.access import group_visibility_table
from tests.unit.access.test_visibility_table import (  # noqa: F401 fixture
    EXPECTED,
    STRANGERS,
    Scenario,
    cells,
    clean_index,
)
from tests.unit.access.visibility_table import read_table
from tweets import services
from tweets.models import Tweet

EXPECTED_IN_GROUPS = read_table(group_visibility_table.TABLE)


class GroupScenario(Scenario):
    """Each author has a tweet in each of four groups, in the order of a cell's characters."""

    def __init__(self, sign_in: SignIn) -> None:
        self.groups: list[MemberGroup] = []
        super().__init__(sign_in)
        Membership.objects.filter(user=self.viewer, group__in=self.groups[1:]).delete()

    def _write(self, relation: str) -> list[Tweet]:
        if not self.groups:
            self.groups.append(self.group)
            for name in ("open", "left", "closed"):
                leader = self.friend if name == "closed" else self.viewer
                self.groups.append(
                    make_group(leader, self.friend, name=name, is_closed=name != "open")
                )
        author = self.authors[relation]
        content = "hello #snow" if relation in STRANGERS else "@viewer hello #snow"
        for group in self.groups:
            add(group, author)
            added: Any = {"media_ids": [make_image(author.id).id], "poll": {"options": ["a", "b"]}}
            services.post_tweet(user_id=author.id, content=content, group_id=group.id, **added)
        return list(Tweet.objects.filter(user_id=author.id).order_by("id"))


def test_every_surface_shows_whom_the_table_names(
    db: None,
    sign_in: SignIn,
    clean_index: None,  # noqa: F811 fixture
) -> None:
    scenario = GroupScenario(sign_in)

    assert {row: cells(scenario, row) for row in EXPECTED} == EXPECTED_IN_GROUPS

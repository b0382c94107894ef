"""Searching the posts of groups."""

from collections.abc import Callable

import pytest

from accounts.models import MemberGroup, User
from search.index import Position, current_hour, index
from search.resolving import resolve
from tests.support.features.groups import add, make_group, post_to, remove
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_document, make_image
from tests.support.fixture_types import Drain

Find = Callable[[Person, str], list[tuple[int, float]]]


@pytest.fixture
def find(drain: Drain, refresh: Callable[[], None]) -> Find:
    """Returns the hits with their scores, as the backend gives them before the visibility rule."""
    position = Position(hour=current_hour())

    def find(person: Person, text: str) -> list[tuple[int, float]]:
        drain()
        refresh()
        page = index().search(resolve(text, viewer_id=person.id), position=position, limit=9)
        assert page.total == len(page.hits)
        return [(int(hit.key), hit.score) for hit in page.hits]

    return find


def test_a_hidden_post_changes_no_total_and_no_score(
    find: Find, juniors: MemberGroup, leader: Person, carol: User
) -> None:
    outsider = Person(carol)
    own_group = make_group(outsider, name="Own")
    outsider.post("tea and cake")
    for text in ("tea for us", "cake for us", "bread for us"):
        post_to(own_group, outsider, text)
    queries = ("tea", "tea OR cake", "tea from:me", "tea group:juniors", "tea -group:own")
    before = [find(outsider, text) for text in queries]
    assert list(map(len, before)) == [2, 3, 2, 0, 1]

    for _ in range(5):
        post_to(juniors, leader, "tea tea tea")

    assert [find(outsider, text) for text in queries] == before


def test_a_newcomer_finds_what_a_former_member_does_not(
    find: Find, juniors: MemberGroup, member: Person, carol: User
) -> None:
    id = post_to(juniors, member, "We bought the boat")

    remove(juniors, member)
    add(juniors, carol)

    assert find(member, "boat") == find(member, "boat from:me") == []
    assert [hit[0] for hit in find(Person(carol), "boat group:Juniors")] == [id]
    [tweet] = Person(carol).client.get("/search?q=boat").json()["results"]
    assert tweet["group"]["slug"] == "juniors"


def test_a_documents_name_finds_its_post_for_the_members_only(
    find: Find, juniors: MemberGroup, leader: Person, member: Person, carol: User
) -> None:
    document = make_document(leader.id, "Minutes_2026-03.pdf")
    id = leader.post("", group_id=str(juniors.id), media_ids=[str(document.id)])
    sound = leader.post("", media_ids=[str(make_image(leader.id, kind="audio").id)])

    for text in ("minutes", "minutes 2026", "Minutes_2026-03.pdf", "group:juniors has:file"):
        assert [hit[0] for hit in find(member, text)] == [id], text
        assert find(Person(carol), text) == []
    assert [hit[0] for hit in find(member, "has:audio")] == [sound]
    assert find(member, "has:video") == []

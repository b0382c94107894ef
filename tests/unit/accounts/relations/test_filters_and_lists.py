"""Keeping muted words and lists. tests/unit/hydration and tests/unit/feed test their effects."""

from functools import partial
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts import services
from accounts.models import Filter, ListMember, PeopleList, User
from common.ids import new_ids
from grpc_services.clients.filters import CONTEXTS, MAX_FILTERS
from grpc_services.clients.lists import MAX_MEMBERS
from grpc_services.domain.constants import MAX_LISTS
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.races import run_concurrently
from tests.support.responses import assert_refused, published

FILTERS, LISTS = "/users/me/filters", "/users/me/lists"
both = pytest.mark.parametrize(("path", "field"), [(FILTERS, "phrase"), (LISTS, "name")])


@pytest.fixture
def own(alice: User) -> APIClient:
    return Person(alice).client


def fill_list(owner: User, size: int) -> int:
    list_id = Person(owner).make_list()
    ListMember.objects.bulk_create(
        ListMember(id=id, list_id=list_id, user=owner, target_id=id) for id in new_ids(size)
    )
    return list_id


def test_a_filter_changes_only_the_fields_that_are_sent(own: APIClient) -> None:
    made = own.post(FILTERS, {"phrase": " Café ", "duration": 60}).json()["filter"]
    path = f"{FILTERS}/{made['id']}"
    defaults = {"whole_word": True, "contexts": list(CONTEXTS), "action": "hide"}
    assert made == made | defaults | {"phrase": "Café"}
    assert made["until"]

    changes = {"whole_word": False, "contexts": ["threads"], "action": "warn"}
    assert own.patch(path, changes).json()["filter"] == made | changes
    assert own.patch(path, {"duration": 0}).json()["filter"] == made | changes | {"until": None}


def test_a_bad_filter_is_refused_by_field(own: APIClient) -> None:
    own.post(FILTERS, {"phrase": "café"})
    refused: list[tuple[str, Any, int]] = [
        ("phrase", "CAFE", 409),
        ("phrase", " ", 422),
        ("phrase", "\u0301", 422),
        ("phrase", "a\nb", 422),
        ("phrase", "a" * 101, 422),
        ("contexts", [], 422),
        ("contexts", ["garden"], 422),
        ("action", "shout", 422),
        ("duration", "1", 400),
    ]
    for field, value, status in refused:
        assert_refused(own.post(FILTERS, {"phrase": "tea", field: value}), status, field)


@both
def test_a_repeated_request_creates_nothing(own: APIClient, path: str, field: str) -> None:
    post = partial(own.post, path, headers={"Idempotency-Key": "k"})
    first = post({field: "snow"})

    assert (first.status_code, first.json()) == (200, post({field: "snow"}).json())
    assert_refused(post({field: "rain"}), 422, "Idempotency-Key")
    assert_refused(own.post(path, {field: "snow"}), 409, field)


@both
def test_they_are_read_in_pages(own: APIClient, path: str, field: str) -> None:
    for word in "abc":
        own.post(path, {field: word})

    first = own.get(path, {"limit": 2}).json()
    last = own.get(path, {"cursor": first["next"]}).json()

    kind = path.rpartition("/")[2]
    assert [one[field] for one in first[kind] + last[kind]] == ["c", "b", "a"]
    assert last["next"] is None


def test_filters_lists_and_members_have_limits(own: APIClient, alice: User) -> None:
    list_id = fill_list(alice, MAX_MEMBERS)
    PeopleList.objects.bulk_create(PeopleList(id=id, user=alice) for id in new_ids(MAX_LISTS - 1))
    Filter.objects.bulk_create(
        Filter(id=id, user=alice, whole_word=True) for id in new_ids(MAX_FILTERS)
    )

    assert_refused(own.post(FILTERS, {"phrase": "more"}), 422, "phrase")
    assert_refused(own.post(LISTS, {"name": "more"}), 422, "name")
    assert_refused(own.post(f"/lists/{list_id}/members/alice"), 422)


@pytest.mark.long
def test_parallel_additions_stop_at_the_limit(transactional_db: None, alice: User) -> None:
    add = partial(services.add_member, user_id=alice.id, list_id=fill_list(alice, MAX_MEMBERS - 2))

    run_concurrently([partial(add, target_id=user.id) for user in UserFactory.create_batch(8)])

    assert ListMember.objects.count() == MAX_MEMBERS


@pytest.mark.core
def test_members_are_added_once_and_not_told(own: APIClient, alice: User, bob: User) -> None:
    path = f"/lists/{Person(alice).make_list(bob, alice, bob)}"

    def names(**query: Any) -> list[str]:
        return [user["username"] for user in own.get(f"{path}/members", query).json()["users"]]

    assert (names(), names(among=f"1,{bob.id}"), published()) == (["alice", "bob"], ["bob"], [])
    assert own.get(LISTS, {"member_id": bob.id}).json()["lists"][0]["num_members"] == 2

    own.delete(f"{path}/members/bob")
    assert own.get(LISTS, {"member_id": bob.id}).json()["lists"] == []
    own.delete(path)
    assert not ListMember.objects.exists()


def test_a_block_takes_both_off_each_others_lists(own: APIClient, alice: User, bob: User) -> None:
    hers, his = Person(alice).make_list(bob), Person(bob).make_list(alice)

    own.post("/users/bob/block")

    assert not ListMember.objects.exists()
    assert_refused(own.post(f"/lists/{hers}/members/bob"), 403)
    assert_refused(Person(bob).client.post(f"/lists/{his}/members/alice"), 404)


def test_a_deleted_account_leaves_lists_and_loses_its_own(
    own: APIClient, alice: User, bob: User, drain: Drain
) -> None:
    hers = Person(alice).make_list(bob)
    Person(bob).make_list(alice)
    Person(bob).mute_word("snow")

    services.delete_user(user_id=bob.id)
    assert own.get(f"/lists/{hers}").json()["list"]["num_members"] == 0
    drain()

    assert [model.objects.count() for model in (PeopleList, ListMember, Filter)] == [1, 0, 0]

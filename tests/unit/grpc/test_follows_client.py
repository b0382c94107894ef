"""The accounts client's functions for follows and relations, over both transports."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services
from accounts.models import Block, Mute, TagFollow
from accounts.models import Follow as FollowRow
from accounts.models import User as UserRow
from grpc_services.clients import accounts, tag_follows
from grpc_services.clients.accounts import Relation
from tests.support.factories import FollowFactory, UserFactory

SERVICES = (accounts.SERVICE,)

pytestmark = pytest.mark.usefixtures("transport")


@pytest.mark.core
def test_get_relations_returns_both_directions(
    alice: UserRow, bob: UserRow, carol: UserRow
) -> None:
    FollowFactory.create(follower=bob, following=alice)
    FollowFactory.create(follower=carol, following=bob)
    relations = accounts.get_relations(viewer_id=bob.id, user_ids=[alice.id, carol.id, bob.id, 7])
    assert relations == {
        alice.id: Relation(following=True, followed_by=False),
        carol.id: Relation(following=False, followed_by=True),
        bob.id: Relation(following=False, followed_by=False),
        7: Relation(following=False, followed_by=False),
    }


def test_get_relations_has_a_higher_version_after_each_change(
    alice: UserRow, bob: UserRow, carol: UserRow
) -> None:
    def version(viewer: UserRow) -> int:
        return accounts.get_relations(viewer_id=viewer.id, user_ids=[alice.id])[alice.id].version

    assert version(bob) == 0
    services.follow(follower_id=bob.id, following_id=alice.id)
    services.follow(follower_id=bob.id, following_id=alice.id)  # changes nothing
    assert version(bob) == 1
    services.unfollow(follower_id=bob.id, following_id=alice.id)
    assert version(bob) == 2
    services.follow(follower_id=carol.id, following_id=bob.id)
    assert (version(bob), version(carol), version(alice)) == (2, 1, 0)


def test_find_relations_returns_the_pairs_that_have_any(
    alice: UserRow, bob: UserRow, carol: UserRow
) -> None:
    FollowFactory.create(follower=bob, following=alice)
    Block.objects.create(id=1, user=carol, target=bob)
    Mute.objects.create(id=1, user=alice, target=bob, hides_notifications=True)
    ended = timezone.now() - timedelta(seconds=1)
    Mute.objects.create(id=2, user=alice, target=carol, until=ended)
    pairs = [
        (alice.id, bob.id), (bob.id, alice.id), (bob.id, carol.id),
        (alice.id, carol.id), (7, 8),
    ]  # fmt: skip
    assert accounts.find_relations(pairs) == {
        pairs[0]: Relation(followed_by=True, muting=True, ignoring=True),
        pairs[1]: Relation(following=True, ignored_by=True),
        pairs[2]: Relation(blocked_by=True),
        pairs[4]: Relation(deleted=True),
    }
    services.suspend(user_id=bob.id)
    assert accounts.find_relations(pairs, facts=["suspended"]) == {
        pairs[0]: Relation(suspended=True)
    }
    assert accounts.find_relations(pairs, facts=["blocking", "blocked_by"]) == {
        pairs[2]: Relation(blocked_by=True)
    }
    assert accounts.find_relations([]) == {}


def test_remove_follows_deletes_the_follows_of_a_deleted_account(
    alice: UserRow, bob: UserRow
) -> None:
    FollowFactory.create(follower=bob, following=alice)
    assert not accounts.remove_follows(user_id=alice.id)  # the account exists
    services.delete_user(user_id=alice.id)
    assert accounts.remove_follows(user_id=alice.id)
    assert not accounts.remove_follows(user_id=alice.id)
    assert not FollowRow.objects.exists()


def test_follows_of_a_deleted_account_are_no_relation(alice: UserRow, bob: UserRow) -> None:
    services.follow(follower_id=bob.id, following_id=alice.id)
    services.delete_user(user_id=bob.id)
    relations = accounts.get_relations(viewer_id=bob.id, user_ids=[alice.id])
    assert relations == {alice.id: Relation(following=False, followed_by=False)}


def test_an_unknown_viewer_follows_nobody(alice: UserRow) -> None:
    assert accounts.get_relations([alice.id], viewer_id=1) == {alice.id: Relation()}
    assert accounts.get_relations(viewer_id=1, user_ids=[]) == {}


def make_followers(user: UserRow, count: int) -> list[FollowRow]:
    """New follows of the user, the newest first."""
    return [FollowFactory.create(following=user) for _ in range(count)][::-1]


def test_following_ids_continue_over_pages_without_suspended_users(
    alice: UserRow, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("accounts.rpcs.relations.MAX_FOLLOWS", 2)
    ids = [FollowFactory.create(follower=alice).following_id for _ in range(6)]
    UserRow.objects.filter(id=ids.pop(2)).update(suspended_at=timezone.now())

    assert list(accounts.iter_following_ids(alice.id)) == ids[::-1]


def test_lists_leave_suspended_users_out_but_fan_out_includes_them(
    alice: UserRow, bob: UserRow
) -> None:
    FollowFactory.create(follower=bob, following=alice)
    FollowFactory.create(follower=alice, following=bob)
    services.suspend(user_id=bob.id)
    assert list(accounts.iter_following_ids(alice.id)) == []
    assert accounts.get_follower_ids(user_id=alice.id).items == [bob.id]


def test_get_follower_ids_returns_ascending_ids(alice: UserRow) -> None:
    ids = sorted(user.id for user in UserFactory.create_batch(5))
    for id in reversed(ids):
        FollowFactory.create(follower_id=id, following=alice)
    first = accounts.get_follower_ids(user_id=alice.id, limit=3)
    assert (list(first.items), first.next) == (ids[:3], ids[2])
    last = accounts.get_follower_ids(user_id=alice.id, after_id=ids[2], limit=3)
    assert (list(last.items), last.next) == (ids[3:], None)


def test_followers_of_hashtags_come_once_and_in_pages(
    alice: UserRow, bob: UserRow, carol: UserRow
) -> None:
    for id, user, tag in [(5, alice, "a"), (6, alice, "b"), (7, bob, "b"), (9, carol, "a")]:
        TagFollow.objects.create(id=id, user=user, tag=tag)
    first = tag_follows.get_tag_follower_ids(["a", "b"], limit=1)
    assert list(first.items) == [alice.id]
    last = tag_follows.get_tag_follower_ids(["a", "b"], after_id=alice.id)
    assert (list(last.items), last.next) == ([bob.id, carol.id], None)
    among = [bob.id, carol.id, 7]
    assert tag_follows.find_tag_followers(["a", "b"], among=among) == {bob.id, carol.id}
    assert tag_follows.find_tag_followers([], among=among) == set()
    assert tag_follows.find_tag_followers(["a"], among=[]) == set()
    assert tag_follows.find_followed_tags(["a", "c", "b", "\0"]) == {"a", "b"}
    assert tag_follows.find_followed_tags([]) == set()


def test_later_pages_have_no_followers_of_other_users(alice: UserRow, carol: UserRow) -> None:
    first_id, second_id = sorted(row.follower_id for row in make_followers(alice, 2))
    make_followers(carol, 1)
    page, others = accounts.list_follower_ids(
        alice.id, other_ids=[carol.id], after_id=first_id, limit=10
    )
    assert (list(page.items), others) == ([second_id], {})


def test_get_follower_ids_has_no_next_page_after_a_full_last_page(alice: UserRow) -> None:
    make_followers(alice, 3)
    assert accounts.get_follower_ids(user_id=alice.id, limit=3).next is None


@pytest.mark.parametrize("limit", [2, 3, 4, 5, 10])
def test_first_follower_ids_of_several_users_equal_those_of_each(
    alice: UserRow, bob: UserRow, carol: UserRow, limit: int
) -> None:
    make_followers(alice, 2)
    make_followers(carol, 3)
    user_ids = [carol.id, alice.id, 7, bob.id]
    found = list(accounts.iter_first_follower_ids(user_ids, limit))
    assert [id for id, _ in found] == sorted(user_ids)
    for user_id, page in found:
        expected = accounts.get_follower_ids(user_id=user_id, limit=limit)
        assert (list(page.items), page.next) == (list(expected.items), expected.next)


def test_an_answer_has_all_followers_of_another_user_or_none(
    alice: UserRow, bob: UserRow, carol: UserRow
) -> None:
    make_followers(alice, 2)
    make_followers(carol, 3)
    for limit, expected in {4: {bob.id: 0}, 5: {bob.id: 0, carol.id: 3}, 1: {}}.items():
        _, others = accounts.list_follower_ids(
            alice.id, other_ids=[carol.id, bob.id], after_id=0, limit=limit
        )
        found = {id: len(follower_ids) for id, follower_ids in others.items()}
        assert found == expected


def test_an_unknown_user_has_no_follows() -> None:
    assert list(accounts.iter_following_ids(7)) == []
    assert list(accounts.get_follower_ids(user_id=7).items) == []

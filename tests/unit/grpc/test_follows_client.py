"""The accounts client's functions for follows and relations, over both transports."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services
from accounts.models import Block, Mute, TagFollow
from accounts.models import Follow as FollowRow
from accounts.models import User as UserRow
from grpc_services.clients import accounts, tag_follows
from grpc_services.clients.accounts import Follow, Relation
from grpc_services.clients.calls import call
from grpc_services.generated import user_service_pb2 as pb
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
    request = pb.RemoveFollowsReq(user_id="x")
    assert not call(accounts.stub().RemoveFollows, request, "accounts").found


def test_follows_of_a_deleted_account_are_no_relation(alice: UserRow, bob: UserRow) -> None:
    services.follow(follower_id=bob.id, following_id=alice.id)
    services.delete_user(user_id=bob.id)
    relations = accounts.get_relations(viewer_id=bob.id, user_ids=[alice.id])
    assert relations == {alice.id: Relation(following=False, followed_by=False)}


def test_an_unknown_viewer_follows_nobody(alice: UserRow) -> None:
    request = pb.GetRelationsReq(viewer_id="x", user_ids=[str(alice.id), "007"])
    (relation,) = accounts.stub().GetRelations(request).relations
    assert (relation.following, relation.followed_by) == (False, False)
    assert accounts.get_relations(viewer_id=1, user_ids=[]) == {}


def make_followers(user: UserRow, count: int) -> list[FollowRow]:
    """New follows of the user, the newest first."""
    return [FollowFactory.create(following=user) for _ in range(count)][::-1]


def test_get_followers_starts_with_the_newest(alice: UserRow) -> None:
    rows = make_followers(alice, 5)
    seen: list[Follow] = []
    cursor: int | None = None
    while not seen or cursor is not None:
        page = accounts.get_followers(user_id=alice.id, cursor=cursor, limit=2)
        seen += page.items
        cursor = page.next
    assert [follow.id for follow in seen] == [row.id for row in rows]
    assert seen[0] == Follow(
        id=rows[0].id,
        follower_id=rows[0].follower_id,
        following_id=alice.id,
        created_at=rows[0].created_at,
    )


def test_following_ids_continue_over_pages_without_suspended_users(
    alice: UserRow, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(accounts, "MAX_FOLLOWS", 2)
    ids = [FollowFactory.create(follower=alice).following_id for _ in range(6)]
    UserRow.objects.filter(id=ids.pop(2)).update(suspended_at=timezone.now())

    assert list(accounts.iter_following_ids(alice.id)) == ids[::-1]


def test_followers_can_be_listed_as_ids(alice: UserRow) -> None:
    rows = [FollowFactory.create(following=alice) for _ in range(3)]
    request = pb.GetFollowersReq(user_id=str(alice.id), limit=2, ids_only=True)

    assert accounts.stub().GetFollowers(request) == pb.GetFollowersRes(
        user_ids=[rows[2].follower_id, rows[1].follower_id], next_cursor=str(rows[1].id)
    )


def test_get_following_starts_with_the_newest(alice: UserRow) -> None:
    rows = [FollowFactory.create(follower=alice) for _ in range(3)]
    page = accounts.get_following(user_id=alice.id, limit=2)
    assert [follow.following_id for follow in page.items] == [
        rows[2].following_id,
        rows[1].following_id,
    ]
    assert page.next == rows[1].id
    assert list(accounts.iter_following_ids(alice.id)) == [
        row.following_id for row in reversed(rows)
    ]


def test_lists_leave_suspended_users_out_but_fan_out_includes_them(
    alice: UserRow, bob: UserRow
) -> None:
    FollowFactory.create(follower=bob, following=alice)
    FollowFactory.create(follower=alice, following=bob)
    services.suspend(user_id=bob.id)
    assert accounts.get_followers(user_id=alice.id).items == []
    assert accounts.get_following(user_id=alice.id).items == []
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
    answer = accounts.stub().GetFollowerIds(
        pb.GetFollowerIdsReq(
            user_id=str(alice.id), cursor=first_id, limit=10, other_user_ids=[str(carol.id)]
        )
    )
    assert (list(answer.follower_ids), list(answer.others)) == ([second_id], [])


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
    others = [str(carol.id), str(bob.id), "x"]
    for limit, expected in {4: {bob.id: 0}, 5: {bob.id: 0, carol.id: 3}, 1: {}}.items():
        answer = accounts.stub().GetFollowerIds(
            pb.GetFollowerIdsReq(user_id=str(alice.id), limit=limit, other_user_ids=others)
        )
        found = {int(other.user_id): len(other.follower_ids) for other in answer.others}
        assert found == expected


def test_an_unknown_user_has_no_follows() -> None:
    assert accounts.get_followers(user_id=7).items == []
    assert accounts.get_following(user_id=7).items == []
    assert list(accounts.get_follower_ids(user_id=7).items) == []
    assert (
        list(accounts.stub().GetFollowerIds(pb.GetFollowerIdsReq(user_id="x")).follower_ids) == []
    )

"""Each function of the accounts client, over both transports."""

from collections.abc import Callable
from dataclasses import fields, replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from django.db import connections
from django.utils import timezone

from accounts import services
from accounts.models import Block, Mute, TagFollow
from accounts.models import Follow as FollowRow
from accounts.models import User as UserRow
from accounts.selectors import find_hidden
from common.db import alias, now_us
from grpc_services.clients import accounts
from grpc_services.clients.accounts import Follow, ProfileField, Relation, User
from grpc_services.clients.media import Attachment, dump_one
from grpc_services.generated import user_service_pb2 as pb
from tests.support.factories import FollowFactory, UserFactory

SERVICES = (accounts.SERVICE,)

pytestmark = pytest.mark.usefixtures("transport")


# Users


def test_find_user_by_id(alice: UserRow) -> None:
    when = datetime(2026, 11, 20, 9, 30, 0, 123_000, tzinfo=UTC)
    UserRow.objects.update(
        display_name="Alice", bio="Writes.", num_tweets=3, num_followers=2, num_following=1,
        created_at=when,
    )  # fmt: skip
    assert accounts.find_user(user_id=alice.id) == User(
        id=alice.id,
        username="alice",
        display_name="Alice",
        bio="Writes.",
        num_tweets=3,
        num_followers=2,
        num_following=1,
        created_at=when,
    )


def test_find_user_returns_every_field(alice: UserRow) -> None:
    columns: dict[str, Any] = {
        "display_name": "Alice", "bio": "Writes.", "num_tweets": 3, "num_followers": 2,
        "num_following": 1, "created_at": datetime(2026, 11, 20, tzinfo=UTC), "locked": True,
        "bot": True, "limited": True, "website": "https://example.com", "location": "Reykjavik",
    }  # fmt: skip
    avatar = Attachment(id=7, kind="image", url="/a.jpg", preview_url="/b.jpg", width=4, height=3)
    header = replace(avatar, id=8)
    UserRow.objects.update(
        **columns, fields='[["pronouns", "she"]]', avatar=dump_one(avatar), header=dump_one(header)
    )

    user = accounts.find_user(user_id=alice.id)

    assert {field.name: getattr(user, field.name) for field in fields(User)} == columns | {
        "id": alice.id, "username": "alice", "fields": (ProfileField("pronouns", "she"),),
        "avatar": avatar, "header": header,
    }  # fmt: skip


def test_find_user_by_name_ignores_case(alice: UserRow) -> None:
    user = accounts.find_user(username="ALICE")
    assert user is not None
    assert user.id == alice.id


def test_find_user_does_not_find_unknown_or_suspended_users(alice: UserRow, bob: UserRow) -> None:
    services.suspend(user_id=bob.id)
    assert accounts.find_user(user_id=7) is None
    assert accounts.find_user(user_id=bob.id) is None
    assert accounts.find_user(username="bob") is None
    assert accounts.find_user(username="al\x00ice") is None


def test_a_malformed_id_is_unknown_not_an_error(alice: UserRow) -> None:
    for text in ("nonexistent-uuid", "007", "+5", "9" * 30, "", "\x00"):
        answer = accounts.stub().GetUser(pb.GetUserReq(user_id=text))
        assert (answer.valid, answer.HasField("user")) == (False, False)


def test_get_users_leaves_out_unknown_and_suspended_users(
    alice: UserRow, bob: UserRow, carol: UserRow
) -> None:
    services.suspend(user_id=carol.id)
    users = accounts.get_users([bob.id, alice.id, carol.id, 7, alice.id])
    assert {id: user.username for id, user in users.items()} == {
        alice.id: "alice",
        bob.id: "bob",
    }
    assert accounts.get_users([]) == {}


def test_get_users_ignores_malformed_ids(alice: UserRow) -> None:
    request = pb.GetUsersReq(user_ids=["x", str(alice.id), "007", ""])
    assert [user.username for user in accounts.stub().GetUsers(request).users] == ["alice"]


def test_find_deleted_returns_users_without_an_account(alice: UserRow, bob: UserRow) -> None:
    services.suspend(user_id=bob.id)
    assert accounts.find_deleted([alice.id, bob.id, 7]) == {7}
    assert accounts.find_deleted([]) == set()


def test_find_hidden_returns_suspended_users_and_users_without_an_account(
    alice: UserRow, bob: UserRow
) -> None:
    services.suspend(user_id=bob.id)
    assert accounts.find_hidden([alice.id, bob.id, 7]).user_ids == {bob.id, 7}
    assert accounts.find_hidden([]).user_ids == set()


def test_find_hidden_takes_its_time_before_it_reads_the_users(alice: UserRow) -> None:
    read_at = []

    def note_time(execute: Callable[..., Any], sql: str, *rest: Any) -> Any:
        if "accounts_user" in sql:
            read_at.append(now_us("accounts"))
        return execute(sql, *rest)

    before = now_us("accounts")
    with connections[alias("accounts")].execute_wrapper(note_time):
        hidden = find_hidden([alice.id])
    assert len(read_at) == 1
    assert before <= hidden.as_of_us <= read_at[0]


def test_a_later_answer_of_find_hidden_has_a_higher_time(alice: UserRow) -> None:
    times = [accounts.find_hidden([alice.id]).as_of_us for _ in range(3)]
    assert times == sorted(set(times))


# Follows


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
    assert not accounts.stub().RemoveFollows(pb.RemoveFollowsReq(user_id="x")).found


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
    first = accounts.get_tag_follower_ids(["a", "b"], limit=1)
    assert list(first.items) == [alice.id]
    last = accounts.get_tag_follower_ids(["a", "b"], after_id=alice.id)
    assert (list(last.items), last.next) == ([bob.id, carol.id], None)
    among = [bob.id, carol.id, 7]
    assert accounts.find_tag_followers(["a", "b"], among=among) == {bob.id, carol.id}
    assert accounts.find_tag_followers([], among=among) == set()
    assert accounts.find_tag_followers(["a"], among=[]) == set()
    assert accounts.find_followed_tags(["a", "c", "b", "\0"]) == {"a", "b"}
    assert accounts.find_followed_tags([]) == set()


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


# Limits


def test_requests_at_the_limit_are_answered() -> None:
    assert accounts.get_followers(user_id=1, limit=5000).items == []
    assert list(accounts.get_follower_ids(user_id=1, limit=10_000).items) == []


def test_the_client_takes_lists_of_any_length(alice: UserRow, bob: UserRow) -> None:
    FollowFactory.create(follower=alice, following=bob)
    others = range(1, 1002)
    ids = [*others, bob.id]
    assert accounts.get_users(ids).keys() == {bob.id}
    assert accounts.get_users_named([*map(str, others), "bob"]).keys() == {"bob"}
    assert accounts.find_deleted(ids) == set(others)
    assert accounts.find_hidden(ids).user_ids == set(others)
    assert accounts.get_relations(viewer_id=alice.id, user_ids=ids)[bob.id].following
    assert accounts.find_followers(bob.id, among=[*others, alice.id]) == {alice.id}


def test_the_default_page_has_100_follows(alice: UserRow) -> None:
    users = [UserFactory.build() for _ in range(101)]
    UserRow.objects.bulk_create(users)
    FollowRow.objects.bulk_create(
        [FollowFactory.build(follower=user, following=alice) for user in users]
    )
    answer = accounts.stub().GetFollowers(pb.GetFollowersReq(user_id=str(alice.id)))
    assert len(answer.follows) == 100
    assert answer.next_cursor == answer.follows[-1].id


def test_a_number_above_all_ids_follows_no_hashtag(alice: UserRow) -> None:
    TagFollow.objects.create(id=5, user=alice, tag="a")

    assert accounts.find_tag_followers(["a"], among=[2**63, alice.id]) == {alice.id}
    assert accounts.find_tag_followers(["a"], among=[2**64 - 1]) == set()

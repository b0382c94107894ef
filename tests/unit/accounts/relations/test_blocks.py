"""Blocks: neither sees the other, and nobody learns who blocks them."""

from typing import Any

import pytest

from accounts import services
from accounts.models import Block, Follow, FollowRequest, Note, User
from tests.support.factories import FollowFactory, UserFactory
from tests.support.features.follows import assert_counters_equal_rows
from tests.support.fixture_types import SignIn
from tests.support.responses import assert_refused, published


def block(user: User, target: User) -> None:
    services.block(user_id=user.id, target_id=target.id)


@pytest.mark.parametrize("name", ["{id}", "bob", "BOB"])
def test_blocking_answers_with_the_user(sign_in: SignIn, alice: User, bob: User, name: str) -> None:
    address = f"/users/{name.format(id=bob.id)}/block"
    client = sign_in(alice)
    for method, blocking in ((client.post, True), (client.delete, False)):
        answer = method(address)
        assert answer.status_code == 200
        user = answer.json()["user"]
        assert (user["username"], user["relation"]["blocking"]) == ("bob", blocking)


@pytest.mark.core
def test_a_block_ends_both_follows(sign_in: SignIn, alice: User, bob: User) -> None:
    FollowFactory.create(follower=alice, following=bob)
    FollowFactory.create(follower=bob, following=alice)
    user = sign_in(alice).post("/users/bob/block").json()["user"]
    assert (user["following"], user["followed_by"], user["num_followers"]) == (False, False, 0)
    assert not Follow.objects.exists()
    assert_counters_equal_rows()
    assert published() == ["user.unfollowed", "user.unfollowed", "user.blocked"]


def test_a_block_ends_both_requests(alice: User, bob: User) -> None:
    User.objects.update(locked=True)
    services.follow(follower_id=alice.id, following_id=bob.id)
    services.follow(follower_id=bob.id, following_id=alice.id)
    block(alice, bob)
    assert not FollowRequest.objects.exists()
    assert published()[2:] == ["follow.refused", "follow.refused", "user.blocked"]


@pytest.mark.core
def test_blocking_and_unblocking_are_idempotent(alice: User, bob: User) -> None:
    for do in (services.block, services.block, services.unblock, services.unblock):
        do(user_id=alice.id, target_id=bob.id)
    assert not Block.objects.exists()
    assert published() == ["user.blocked", "user.unblocked"]


def test_unblocking_does_not_follow_again(sign_in: SignIn, alice: User, bob: User) -> None:
    FollowFactory.create(follower=alice, following=bob)
    client = sign_in(alice)
    client.post("/users/bob/block")
    user = client.delete("/users/bob/block").json()["user"]
    assert (user["following"], user["followed_by"]) == (False, False)


@pytest.mark.core
@pytest.mark.parametrize(
    ("method", "address", "body"),
    [
        ("get", "/users/{0}", None),
        ("get", "/users/{0}/followers", None),
        ("get", "/users/{0}/following", None),
        ("delete", "/users/me/followers/{0}", None),
        ("post", "/users/me/follow-requests/{0}", None),
        ("delete", "/users/me/follow-requests/{0}", None),
        ("post", "/follow", {"following_id": "{0}"}),
    ],
)
def test_a_user_who_blocks_me_looks_like_one_who_does_not_exist(
    sign_in: SignIn, alice: User, bob: User, method: str, address: str, body: Any
) -> None:
    block(alice, bob)
    client = sign_in(bob)

    def ask(id: int) -> Any:
        sent = body and {name: value.format(id) for name, value in body.items()}
        return getattr(client, method)(address.format(id), sent)

    unknown, blocking = ask(UserFactory.build().id), ask(alice.id)
    assert_refused(blocking, 404)
    assert blocking.content == unknown.content


def test_the_blocked_keep_their_notes_and_remove_them(
    sign_in: SignIn, alice: User, bob: User
) -> None:
    client = sign_in(bob)
    client.post("/users/alice/note", {"note": "met in Oslo"})
    block(alice, bob)
    user = client.post("/users/alice/note", {"note": ""}).json()["user"]
    assert (user["bio"], user["relation"]["note"]) == ("", "")
    assert not Note.objects.exists()


@pytest.mark.parametrize("act", ["block", "mute"])
def test_the_blocked_defend_themselves(
    sign_in: SignIn, alice: User, bob: User, carol: User, act: str
) -> None:
    """Otherwise somebody could unblock, reply and block again, and bob could do nothing."""
    block(alice, bob)
    client = sign_in(bob)

    for method in (client.post, client.delete):
        by_blocker, by_other = (
            method(f"/users/{user.username}/{act}").json()["user"]["relation"]
            for user in (alice, carol)
        )
        assert by_blocker == by_other  # which does not tell who blocks bob


@pytest.mark.core
def test_the_blocked_never_read_the_blockers_profile(
    sign_in: SignIn, alice: User, bob: User, carol: User
) -> None:
    FollowFactory.create(follower=carol, following=alice)
    services.update_profile(
        user_id=alice.id, display_name="Alice", bio="bakes", location="Oslo", locked=True
    )
    block(alice, bob)
    client = sign_in(bob)
    answers = [
        method(f"/users/alice/{act}").json()["user"]
        for act in ("mute", "block")
        for method in (client.delete, client.post)
    ]
    for user in (*answers, *client.get("/users/me/blocks").json()["users"]):
        assert (user["id"], user["username"]) == (str(alice.id), "alice")
        assert (user["display_name"], user["num_followers"]) == ("alice", 0)
        assert (user["bio"], user["location"], user["locked"]) == ("", "", False)


def test_one_sees_whom_one_blocks_but_cannot_follow(
    sign_in: SignIn, alice: User, bob: User
) -> None:
    block(alice, bob)
    client = sign_in(alice)
    assert client.get("/users/bob").json()["user"]["relation"]["blocking"] is True
    assert_refused(client.post("/follow", {"following_id": str(bob.id)}), 403)


@pytest.mark.parametrize("viewer", ["alice", "bob"])
def test_lists_leave_out_both_sides_of_a_block_and_stay_full(
    sign_in: SignIn, alice: User, bob: User, carol: User, viewer: str
) -> None:
    fans = UserFactory.create_batch(2)
    for user in (fans[0], alice, bob, fans[1]):
        FollowFactory.create(follower=user, following=carol)
        FollowFactory.create(follower=carol, following=user)
    block(alice, bob)
    client = sign_in({"alice": alice, "bob": bob}[viewer])
    for list in ("followers", "following"):
        body = client.get(f"/users/carol/{list}", {"limit": 3}).json()
        names = [user["username"] for user in body["users"]]
        assert names == [fans[1].username, viewer, fans[0].username]
        assert body["next"] is None


def test_only_the_blocking_user_lists_the_block(
    sign_in: SignIn, alice: User, bob: User, carol: User
) -> None:
    block(alice, bob)
    block(alice, carol)
    body = sign_in(alice).get("/users/me/blocks", {"limit": 1}).json()
    assert [user["username"] for user in body["users"]] == ["carol"]
    body = sign_in(alice).get("/users/me/blocks", {"cursor": body["next"]}).json()
    assert [user["username"] for user in body["users"]] == ["bob"]
    assert body["next"] is None
    assert sign_in(bob).get("/users/me/blocks").json()["users"] == []


def test_the_list_leaves_out_suspended_users(sign_in: SignIn, alice: User, bob: User) -> None:
    block(alice, bob)
    services.suspend(user_id=bob.id)
    assert sign_in(alice).get("/users/me/blocks").json()["users"] == []

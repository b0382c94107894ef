"""The accounts client's functions for users, over both transports."""

from collections.abc import Callable
from dataclasses import fields, replace
from datetime import UTC, date, datetime
from typing import Any

import pytest
from django.db import connections

from accounts import services
from accounts.models import User as UserRow
from accounts.selectors import find_hidden_users
from common.database.transactions import alias, now_us
from grpc_services.clients import accounts
from grpc_services.clients.accounts import ProfileField, User
from grpc_services.clients.media import Attachment, dump_one
from tests.support.factories import FollowFactory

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
        "hides_from_search": True,
        "hides_follows": True, "last_tweeted_on": date(2026, 11, 23), "url": "https://a.example/",
        "reply_policy": "following", "quote_policy": "nobody",
        "renamed_at": datetime.now(UTC).replace(microsecond=0),
        "left_at": datetime(2026, 12, 1, tzinfo=UTC), "moved_to_id": 9, "emojis": "cat:1",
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
        hidden = find_hidden_users([alice.id])
    assert len(read_at) == 1
    assert before <= hidden.as_of_us <= read_at[0]


def test_a_later_answer_of_find_hidden_has_a_higher_time(alice: UserRow) -> None:
    times = [accounts.find_hidden([alice.id]).as_of_us for _ in range(3)]
    assert times == sorted(set(times))


# Batches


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

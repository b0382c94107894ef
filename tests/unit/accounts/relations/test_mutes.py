"""Mutes and notes, which only their owner sees."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.db import connections
from django.utils import timezone
from rest_framework.test import APIClient

from accounts import services
from accounts.models import Mute, Note, User
from common.database.transactions import alias
from common.times import parse_time
from tests.support.factories import FollowFactory, UserFactory
from tests.support.fixture_types import SignIn
from tests.support.responses import assert_refused, published


def names(client: APIClient) -> list[str]:
    return [user["username"] for user in client.get("/users/me/mutes").json()["users"]]


@pytest.mark.core
def test_a_mute_lasts_for_ever_and_hides_notifications(
    sign_in: SignIn, alice: User, bob: User
) -> None:
    client = sign_in(alice)
    relation = client.post("/users/bob/mute").json()["user"]["relation"]
    assert (relation["muting"], relation["muted_until"]) == (True, None)
    assert Mute.objects.get().hides_notifications
    assert names(client) == ["bob"]


def test_a_mute_may_end_by_itself(sign_in: SignIn, alice: User, bob: User) -> None:
    client, before = sign_in(alice), timezone.now()
    body = {"duration": 3600, "notifications": False}
    relation = client.post("/users/bob/mute", body).json()["user"]["relation"]
    until = parse_time(relation["muted_until"]) - timedelta(hours=1)
    assert before - timedelta(seconds=1) < until <= timezone.now()
    assert not Mute.objects.get().hides_notifications

    Mute.objects.update(until=timezone.now())
    relation = client.get("/users/bob").json()["user"]["relation"]
    assert (relation["muting"], relation["muted_until"]) == (False, None)
    assert names(client) == []


def test_muting_again_replaces_the_earlier_mute(sign_in: SignIn, alice: User, bob: User) -> None:
    client = sign_in(alice)
    client.post("/users/bob/mute", {"duration": 60, "notifications": False})
    client.post("/users/bob/mute")
    mute = Mute.objects.get()
    assert (mute.until, mute.hides_notifications) == (None, True)


def test_mutes_that_have_ended_are_deleted_in_batches(
    alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("accounts.services.relations.blocks._BATCH_SIZE", 2)
    now = timezone.now()
    for until in (None, now, now + timedelta(hours=1), now, now):
        services.mute(user_id=alice.id, target_id=UserFactory.create().id)
        Mute.objects.filter(id=Mute.objects.latest("id").id).update(until=until)
    assert [services.end_mutes() for _ in range(3)] == [2, 1, 0]
    assert Mute.objects.count() == 2
    assert published()[5:] == ["user.unmuted"] * 3


def test_a_mute_that_is_renewed_while_ended_ones_are_deleted_remains(
    alice: User, bob: User
) -> None:
    services.mute(user_id=alice.id, target_id=bob.id)
    Mute.objects.update(until=timezone.now())

    def renew_first(execute: Callable[..., Any], sql: str, *arguments: Any) -> Any:
        if sql.startswith("DELETE"):
            services.mute(user_id=alice.id, target_id=bob.id)
        return execute(sql, *arguments)

    with connections[alias("accounts")].execute_wrapper(renew_first):
        services.end_mutes()
    assert Mute.objects.get().until is None


def test_unmuting_is_idempotent(sign_in: SignIn, alice: User, bob: User) -> None:
    client = sign_in(alice)
    client.post("/users/bob/mute")
    for _ in range(2):
        answer = client.delete("/users/bob/mute")
        assert answer.json()["user"]["relation"]["muting"] is False
    assert published() == ["user.muted", "user.unmuted"]


def test_a_mute_is_invisible_to_the_muted(sign_in: SignIn, alice: User, bob: User) -> None:
    FollowFactory.create(follower=bob, following=alice)
    before = sign_in(bob).get("/users/alice").json()
    services.mute(user_id=alice.id, target_id=bob.id)
    assert sign_in(bob).get("/users/alice").json() == before


@pytest.mark.parametrize("duration", [0, -1, 10**9, 10**18, 1e300])
def test_a_duration_out_of_range_is_refused(
    sign_in: SignIn, alice: User, bob: User, duration: float
) -> None:
    response = sign_in(alice).post("/users/bob/mute", {"duration": duration})
    assert_refused(response, 422, "duration")
    assert "leave it out to mute for ever" in response.json()["error"]["message"]


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"duration": "60"}, "duration"),
        ({"duration": 1.5}, "duration"),
        ({"duration": True}, "duration"),
        ({"duration": None}, "duration"),
        ({"notifications": 1}, "notifications"),
        ({"until": 60}, "until"),
    ],
)
def test_a_malformed_mute_is_refused(
    sign_in: SignIn, alice: User, bob: User, body: Any, field: str
) -> None:
    assert_refused(sign_in(alice).post("/users/bob/mute", body), 400, field)
    assert not Mute.objects.exists()


# Notes


@pytest.mark.core
def test_a_note_is_shown_in_the_profile_to_its_writer_only(
    api: APIClient, sign_in: SignIn, alice: User, bob: User, carol: User
) -> None:
    client = sign_in(alice)
    assert client.get("/users/bob").json()["user"]["relation"]["note"] == ""
    for text in ("met in Oslo", "met in Bergen"):
        answer = client.post("/users/bob/note", {"note": text})
        assert answer.json()["user"]["relation"]["note"] == text
    assert client.get("/users/bob").json()["user"]["relation"]["note"] == "met in Bergen"
    for viewer in (bob, carol):
        assert sign_in(viewer).get("/users/bob").json()["user"]["relation"]["note"] == ""
    assert "relation" not in api.get("/users/bob").json()["user"]
    assert published() == []


def test_an_empty_note_removes_it(sign_in: SignIn, alice: User, bob: User) -> None:
    client = sign_in(alice)
    client.post("/users/bob/note", {"note": "met in Oslo"})
    for _ in range(2):
        answer = client.post("/users/bob/note", {"note": " "})
        assert answer.json()["user"]["relation"]["note"] == ""
    assert not Note.objects.exists()


@pytest.mark.parametrize(
    ("body", "status"), [({}, 400), ({"note": None}, 400), ({"note": "x" * 2001}, 422)]
)
def test_a_bad_note_is_refused(
    sign_in: SignIn, alice: User, bob: User, body: Any, status: int
) -> None:
    assert_refused(sign_in(alice).post("/users/bob/note", body), status, "note")

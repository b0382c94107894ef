"""People defend themselves against a suspended account, because it may return."""

import pytest
from django.test import Client

from accounts import services
from accounts.models import Follow, ListMember
from tests.support.factories import PASSWORD
from tests.support.features.timelines import Person


@pytest.fixture
def owner(alice, bob):
    """Alice, whom bob follows. Bob is on her list, and is suspended."""
    person = Person(alice)
    Person(bob).follow(person)
    person.list_id = person.make_list(bob)
    services.update_profile(user_id=bob.id, bio="cheap pills")
    services.suspend(user_id=bob.id)
    return person


@pytest.mark.parametrize(
    ("method", "path"), [("post", "/users/bob/block"), ("delete", "/users/me/followers/bob")]
)
def test_a_suspended_follower_does_not_return(owner, bob, method, path):
    response = getattr(owner.client, method)(path)
    secret = owner.post("secret", visibility="followers")
    services.restore(user_id=bob.id)
    bob.refresh_from_db()

    assert response.json()["user"]["suspended"]
    assert not Follow.objects.exists()
    assert Person(bob).client.get(f"/tweet/{secret}").status_code == 404


@pytest.mark.parametrize(("action", "listed"), [("block", "blocks"), ("mute", "mutes")])
def test_a_block_or_mute_can_be_listed_and_undone(owner, action, listed):
    def names(**query):
        users = owner.client.get(f"/users/me/{listed}", query).json()["users"]
        return [user["username"] for user in users]

    owner.client.post(f"/users/bob/{action}")
    assert (names(), names(with_suspended="true")) == ([], ["bob"])

    owner.client.delete(f"/users/bob/{action}")
    assert names(with_suspended="true") == []


def test_the_profile_is_empty_and_needs_a_token(owner, api):
    owner.client.post("/users/bob/note", {"note": "a spammer"})

    user = owner.client.get("/users/bob?with_suspended=true").json()["user"]

    assert (user["bio"], user["relation"]["note"]) == ("", "a spammer")
    assert owner.client.get("/users/bob").status_code == 404
    assert api.get("/users/bob?with_suspended=true").status_code == 404
    assert owner.client.post("/users/bob/follow").status_code == 404


def test_a_suspended_member_can_be_taken_off_a_list(owner):
    members = f"/lists/{owner.list_id}/members"
    [member] = owner.client.get(members, {"with_suspended": "true"}).json()["users"]

    owner.client.delete(f"{members}/{member['id']}")

    assert not ListMember.objects.exists()


def test_the_pages_list_the_follower_and_offer_the_defences(owner, alice):
    browser = Client()
    browser.post("/login", {"email": "alice", "password": PASSWORD})

    assert "/@bob/remove_follower" in browser.get("/@alice/followers").text
    assert "@bob" not in Client().get("/@alice/followers").text
    profile = browser.get("/@bob")
    assert (profile.status_code, "cheap pills" in profile.text) == (404, False)
    assert "/@bob/block" in profile.text
    assert "is suspended" not in Client().get("/@bob").text

    browser.post("/@bob/block")
    assert "/@bob/unblock" in browser.get("/blocks").text

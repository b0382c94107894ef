"""Remote people in the search for people, in suggestions, and on their profiles."""

import pytest

from accounts import services as accounts
from grpc_services.clients import remote_people
from tests.support.factories import PASSWORD
from tests.support.features.remote import make_remote_user


def follow(user, person):
    accounts.follow(follower_id=user.id, following_id=person.id)
    remote_people.set_relation("follower", user_id=person.id, target_id=user.id, is_undone=False)


@pytest.mark.parametrize(
    ("query", "names"),
    [
        ({"q": "bo"}, ["Bob@ext.example", "bob", "bob@ex.example"]),
        ({"q": "@BOB@ex"}, ["Bob@ext.example", "bob@ex.example"]),
        ({"q": "bob@ex.example"}, ["bob@ex.example"]),
        ({"q": "bob@", "following": "true"}, ["Bob@ext.example"]),
        ({"q": "~"}, []),
    ],
)
def test_the_search_completes_handles(alice, as_alice, bob, query, names):
    make_remote_user("bob@ex.example")
    follow(alice, make_remote_user("Bob@ext.example"))
    make_remote_user("bob@exiled.example")
    accounts.block_domain(user_id=alice.id, domain="exiled.example")

    users = as_alice.get("/search/users", query).json()["users"]

    assert [user["username"] for user in users] == names


def test_suggestions_leave_out_remote_people(alice, bob, carol, sign_in):
    follow(alice, make_remote_user())
    accounts.follow(follower_id=alice.id, following_id=carol.id)
    accounts.follow(follower_id=bob.id, following_id=alice.id)

    suggestions = sign_in(bob).get("/users/me/suggestions").json()["suggestions"]

    assert [suggestion["user"]["username"] for suggestion in suggestions] == ["carol"]


def test_a_profile_offers_to_follow_and_to_write(alice, visit):
    path, browser = f"/@{make_remote_user().handle}", visit(alice)

    page = browser.get(path).text

    assert f'formaction="{path}/follow"' in page
    assert f'href="/messages{path}"' in page
    assert "#sharing" not in page
    assert ">Requested<" in browser.post(f"{path}/follow", follow=True).text


def test_a_visitor_logs_in_to_follow(alice, client):
    handle = make_remote_user().handle

    client.post("/login", {"email": alice.email, "password": PASSWORD, "follow": handle})

    assert ">Requested<" in client.get(f"/@{handle}").text


def test_a_user_who_does_not_share_learns_where_the_switch_is(fediverse, bob, visit):
    path, browser = f"/@{make_remote_user().handle}", visit(bob)

    assert 'href="/settings/privacy#sharing"' in browser.get(path).text
    assert "Share with other servers" in browser.post(f"{path}/follow").text

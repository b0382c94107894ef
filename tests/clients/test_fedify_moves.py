"""Accounts move between Fedify and a real server, in both directions."""

import pytest

from deploy.local.conditions import wait_until
from tests.clients.fedify import TIMEOUT_SECONDS, Account
from tests.clients.test_fedify import (  # noqa: F401 fixtures
    _check_traffic,
    alice,
    authority,
    count_followers,
    fedify,
    folder,
    site,
)
from tests.support.factories import PASSWORD

# ruff: noqa: F811 the tests use the imported fixtures

pytestmark = [pytest.mark.long, pytest.mark.demo]


def look_up(account, query):
    path = f"/lookups/{account.call('POST', '/lookups', query=query)['lookup_id']}"
    wait_until(lambda: account.call("GET", path)["user_id"], TIMEOUT_SECONDS)
    return account.call("GET", path)["user_id"]


def test_its_person_moves_here_with_a_follower(fedify, site, alice):
    bob, old_uri = Account(site), f"{fedify.url}/users/olga"
    old_id = look_up(bob, old_uri)
    bob.call("POST", "/follow", following_id=old_id)
    fedify.send("Accept", fedify.receive("Follow", bob)["id"], to=bob, sender="olga")
    alice.call("POST", "/users/me/aliases", user_id=old_id)
    assert fedify.look_up(alice.uri)["alsoKnownAs"] == old_uri

    fedify.call("set_moving", name="olga", successor=alice.uri)
    fedify.send("Move", old_uri, to=bob, sender="olga", target=alice.uri)

    assert fedify.receive("Undo", bob)["object"]["object"] == old_uri
    assert count_followers(alice) == 1


def test_a_member_moves_to_it_with_both_kinds_of_followers(fedify, site, alice):
    bob, new_uri = Account(site), f"{fedify.url}/users/nina"
    fedify.follow(alice)
    bob.call("POST", f"/users/{alice.username}/follow")
    fedify.call("set_moving", name="nina", alias=alice.uri)

    alice.call("POST", "/users/me/move", user_id=look_up(alice, new_uri), password=PASSWORD)

    assert fedify.receive("Update", alice)["object"]["movedTo"] == new_uri
    move = fedify.receive("Move", alice)
    assert (move["object"], move["target"]) == (alice.uri, new_uri)
    assert fedify.receive("Follow", bob)["object"] == new_uri

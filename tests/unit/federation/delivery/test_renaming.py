"""A shared account keeps its actor and its followers under a new name."""

import pytest

from accounts.services import renaming
from common.fediverse.ids import user_uri
from federation.protocol.uris import own_host
from tests.support.factories import PASSWORD


@pytest.fixture(autouse=True)
def _followed(fediverse, dora, alice):
    fediverse.follow(dora, alice)


def look_up(client, name):
    return client.get("/.well-known/webfinger", {"resource": f"acct:{name}@{own_host()}"})


def test_followers_get_the_new_name_and_later_tweets(fediverse, peer, alice, as_alice, post):
    as_alice.post("/users/me/username", {"username": "alicia", "password": PASSWORD})
    fediverse.run()
    post("Still me")
    fediverse.run()

    update, create = peer.take()
    assert (update["type"], update["object"]["preferredUsername"]) == ("Update", "alicia")
    assert update["object"]["id"] == create["actor"] == user_uri(alice.id)


@pytest.mark.parametrize("name", ["alice", "alicia"])
def test_both_names_lead_to_the_new_handle(as_alice, client, name):
    as_alice.post("/users/me/username", {"username": "alicia", "password": PASSWORD})

    assert look_up(client, name).json()["subject"] == f"acct:alicia@{own_host()}"


def test_a_name_that_moderators_took_away_is_unknown_but_not_gone(fediverse, peer, alice, client):
    renaming.rename_by_staff(user_id=alice.id, username="alicia", moderator="mona")
    fediverse.run()

    [update] = peer.take()
    assert update["object"]["preferredUsername"] == "alicia"
    assert look_up(client, "alice").status_code == 404  # Mastodon takes a 410 for a deletion

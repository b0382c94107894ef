"""A locked person reposts for followers only. alice follows dora, and carol does not."""

import pytest
from django.db import OperationalError

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from common.ids import STATUS_ID_OFFSET
from federation.models import Actor
from federation.services import refresh_queue
from federation.services.inbox import undoable
from tests.support.features.federating import account_of, share, tweet_of
from tests.support.servers.loopback_sites import respond
from tests.support.visitors.third_party import app_of
from tweets.models import Tweet


@pytest.fixture
def dora(dora):
    dora.document["manuallyApprovesFollowers"] = True
    return dora


@pytest.fixture
def repost(fediverse, dora):
    return lambda uri: fediverse.send(dora, "Announce", uri, to=dora.followers)


def set_locked(fediverse, person, is_locked):
    person.document["manuallyApprovesFollowers"] = is_locked
    fediverse.send(person, "Update", person.uri)


def test_a_repost_reaches_a_follower_and_is_undone(fediverse, dora, emil, follow, repost, feed):
    announce = repost(emil.note("reposted")["id"])
    assert feed() == ["reposted"]

    fediverse.send(dora, "Undo", announce)

    assert feed() == []


def test_a_repost_counts_on_a_members_tweet(dora, post, repost, as_alice):
    repost(tweet_uri(id := post()))

    assert Tweet.objects.get(id=id).num_reposts == 1
    assert dora.handle in as_alice.get("/users/me/notifications").text


def test_only_followers_see_the_repost(
    fediverse, dora, emil, alice, carol, follow, repost, sign_in, visit, api, client
):
    repost((note := emil.note("a secret taste"))["id"])
    id, dora_id = tweet_of(note).id, account_of(dora).id
    entry_id = Tweet.objects.get(repost_of=id).id
    accounts.follow(follower_id=share(carol).id, following_id=dora_id)  # it stays a request
    fediverse.run()

    def list_sightings(api, browser, app):
        return [
            "a secret taste" in api.get("/feed").text,
            "a secret taste" in api.get(f"/users/{dora.handle}/tweets").text,
            dora.handle in api.get(f"/tweet/{id}/reposts").text,
            dora.handle in api.get("/tweets", {"ids": entry_id}).text,
            "a secret taste" in browser.get(f"/@{dora.handle}").text,
            dora.handle in browser.get(f"/@{emil.handle}/{id}/reposts").text,
            "a secret taste" in app.get(f"/api/v1/accounts/{dora_id}/statuses").text,
            dora.handle in app.get(f"/api/v1/statuses/{status_id_of(id)}/reblogged_by").text,
            dora.handle in app.get(f"/api/v1/statuses/{status_id_of(entry_id)}").text,
        ]

    assert list_sightings(sign_in(alice), visit(alice), app_of(alice).client) == [True] * 9
    assert list_sightings(sign_in(carol), visit(carol), app_of(carol).client) == [False] * 9
    assert list_sightings(api, client, client) == [False] * 9


def status_id_of(tweet_id):
    return tweet_id + STATUS_ID_OFFSET


@pytest.mark.parametrize("obstacle", ["not locked", "another collection", "a member"])
def test_other_restricted_reposts_are_dropped(fediverse, dora, alice, post, results, obstacle):
    dora.document["manuallyApprovesFollowers"] = obstacle != "not locked"
    to = {"another collection": f"{dora.uri}/friends", "a member": user_uri(alice.id)}

    fediverse.send(dora, "Announce", tweet_uri(post()), to=to.get(obstacle, dora.followers))

    assert (Tweet.objects.get().num_reposts, results()) == (0, {"not_public": 1})


def test_a_repost_is_dropped_until_the_account_here_is_locked(fediverse, dora, post, repost):
    dora.document["manuallyApprovesFollowers"] = False
    fediverse.look_up(dora.uri)
    dora.peer.routes[f"/.well-known/webfinger?resource=acct:{dora.handle}"] = respond(503)
    set_locked(fediverse, dora, True)

    repost(tweet_uri(post()))

    assert Tweet.objects.get().num_reposts == 0


def test_unlocking_ends_the_reposts_for_followers(fediverse, dora, emil, follow, repost, feed):
    secret_uri, public_uri = emil.note("secret")["id"], emil.note("also public")["id"]
    announce = repost(secret_uri)
    repost(public_uri)
    fediverse.send(dora, "Announce", public_uri)
    set_locked(fediverse, dora, True)
    assert feed() == ["also public", "secret"]

    set_locked(fediverse, dora, False)
    fediverse.post(dora, announce | {"again": True})
    fediverse.run()

    assert feed() == ["also public"]


def test_a_repost_that_a_crash_has_left_ends_if_the_account_is_unlocked(
    fediverse, dora, post, monkeypatch
):
    def lose_connection(row):
        raise OperationalError

    fediverse.look_up(dora.uri)
    id = post()
    fediverse.post(dora, dora.activity("Announce", tweet_uri(id), to=dora.followers))
    with monkeypatch.context() as patch:
        patch.setattr(undoable, "_store", lose_connection)
        with pytest.raises(OperationalError):
            fediverse.run()
    fediverse.restart()  # the dead worker still holds the lease
    dora.document["manuallyApprovesFollowers"] = False
    refresh_queue.queue_profile(Actor.objects.get(uri=dora.uri))
    fediverse.run()
    assert Tweet.objects.get(id=id).num_reposts == 1

    fediverse.end_pauses()
    fediverse.run()

    assert Tweet.objects.get(id=id).num_reposts == 0

"""Which keys verify a request, and when a key that could not be fetched is tried again."""

from datetime import timedelta

import pytest
from django.db.models import F

from accounts.models import Follow
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import KeyFetch, Lane, Unverified
from federation.services.pruning import prune_federation
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import pem_of, rsa_key, serve_json

MINUTE, HOUR = timedelta(minutes=1), timedelta(hours=1)
# A test takes some time itself.
MARGIN = timedelta(seconds=20)


@pytest.fixture
def ask_to_follow(fediverse, alice, dora):
    return lambda: fediverse.post(dora, dora.activity("Follow", user_uri(alice.id)))


@pytest.fixture
def let_pass(fediverse):
    """Moves the pool's times back, and runs the pruning and the workers."""

    def let_pass(duration):
        for model in (Lane, Unverified):
            model.objects.update(due_at=F("due_at") - duration)
        KeyFetch.objects.update(expires_at=F("expires_at") - duration)
        prune_federation()
        fediverse.run()

    return let_pass


def count_fetches(person):
    return sum(request.path == person.path for request in person.peer.received)


def test_a_failed_fetch_is_repeated_after_a_minute_ten_minutes_and_each_hour(
    fediverse, peer, dora, ask_to_follow, let_pass, results
):
    peer.routes[dora.path] = respond(502)
    assert [ask_to_follow().status_code for _ in range(2)] == [202, 202]
    fediverse.run()

    counts = []
    for pause in (MINUTE, 10 * MINUTE, HOUR, HOUR, HOUR):
        for duration in (pause - MARGIN, MARGIN):
            let_pass(duration)
            counts.append(count_fetches(dora))

    assert counts == [1, 2, 2, 3, 3, 4, 4, 5, 5, 6]
    assert (Unverified.objects.count(), results()["failed"]) == (0, 2)


def test_a_follow_counts_a_minute_after_one_failed_fetch(
    fediverse, peer, dora, ask_to_follow, let_pass
):
    peer.routes[dora.path] = respond(502)
    ask_to_follow()
    fediverse.run()
    peer.routes[dora.path] = serve_json(dora.document)

    let_pass(MINUTE)

    assert peer.take_types() == ["Accept"]


def test_the_503_says_when_the_key_is_fetched_again(fediverse, peer, dora, ask_to_follow, let_pass):
    peer.routes[dora.path] = respond(502)
    ask_to_follow()
    fediverse.run()
    let_pass(MINUTE)
    let_pass(3 * MINUTE)

    response = ask_to_follow()

    wait = timedelta(seconds=int(response["Retry-After"]))
    assert response.status_code == 503
    assert 7 * MINUTE - MARGIN < wait <= 7 * MINUTE
    assert response.json()["error"]["message"].endswith(f"try again in {wait.seconds} seconds")
    KeyFetch.objects.update(expires_at=F("expires_at") - wait)
    assert ask_to_follow().status_code == 202


def test_the_pauses_begin_anew_after_a_fetch_has_succeeded(
    fediverse, peer, dora, ask_to_follow, let_pass
):
    peer.routes[dora.path] = respond(502)
    ask_to_follow()
    fediverse.run()
    peer.routes[dora.path] = serve_json(dora.document)
    let_pass(MINUTE)
    let_pass(HOUR)

    dora.key, peer.routes[dora.path] = rsa_key("new"), respond(502)
    ask_to_follow()
    fediverse.run()

    assert int(ask_to_follow()["Retry-After"]) <= MINUTE.seconds


def test_a_failed_fetch_is_forgotten_in_the_end(fediverse, peer, dora, ask_to_follow, let_pass):
    peer.routes[dora.path] = respond(502)
    ask_to_follow()
    fediverse.run()
    Unverified.objects.all().delete()

    let_pass(2 * HOUR)

    assert not KeyFetch.objects.exists()


@pytest.mark.parametrize("is_key_known", [False, True])
def test_the_actors_id_names_its_only_key(fediverse, dora, alice, post, results, is_key_known):
    if is_key_known:
        fediverse.send(dora, "Like", tweet_uri(post()))
    dora.key_uri = dora.uri

    fediverse.follow_remote(alice, dora)

    assert (Follow.objects.get().follower, results().keys()) == (alice, {"applied"})


def test_the_actors_id_names_a_key_that_has_its_own_document(fediverse, peer, dora, alice):
    key = dora.document["publicKey"] | {"id": f"{peer.url}/key"}
    peer.routes["/key"], dora.document["publicKey"] = serve_json(key), key["id"]
    dora.key_uri = dora.uri

    fediverse.follow(dora, alice)


def test_the_actors_id_follows_a_change_of_its_key(fediverse, dora, alice, ask_to_follow):
    dora.key_uri = dora.uri
    fediverse.follow(dora, alice)
    dora.key = rsa_key("new")
    assert ask_to_follow().status_code == 401

    dora.document["publicKey"]["publicKeyPem"] = pem_of(dora.key)
    fediverse.end_pauses()
    fediverse.follow(dora, alice)

    dora.key = rsa_key()
    assert ask_to_follow().status_code == 401


@pytest.mark.parametrize("name", ["usual", "new"])
def test_the_actors_id_names_none_of_several_keys(fediverse, dora, ask_to_follow, results, name):
    second_key = {"id": f"{dora.uri}#second", "publicKeyPem": pem_of(rsa_key("new"))}
    dora.document["publicKey"] = [dora.document["publicKey"], second_key]
    dora.key, dora.key_uri = rsa_key(name), dora.uri

    ask_to_follow()
    fediverse.run()

    assert results() == {"bad_signature": 1}


def test_a_key_of_1024_bits_is_accepted(fediverse, dora, alice):
    dora.key = rsa_key("short", 1024)
    dora.document["publicKey"]["publicKeyPem"] = pem_of(dora.key)

    fediverse.follow(dora, alice)

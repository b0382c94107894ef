"""A server that has fetched something learns of the changes before it became a holder."""

from contextlib import contextmanager
from email.utils import formatdate

import pytest
from django.db import connection
from django.test import Client

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from common.ids import new_id
from federation.models import Holder, Key, SharedTweet, Unverified
from federation.services.inbox import pool
from federation.services.pruning import prune_federation
from grpc_services.clients import enforcement
from tests.support.draining import drain
from tests.support.features.federating import SITE_URL, account_of, share
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person, rsa_key, serve_json, verify
from tweets.models import Tweet


@pytest.fixture
def fetch(fediverse, dora):
    """Makes a signed GET. The workers do not run, so an unknown key stays unknown."""

    def fetch(uri, person=dora):
        response = fediverse.get(uri, person)
        assert response.status_code == 200
        return response.json()

    return fetch


@pytest.fixture
def received(fediverse, peer):
    """Lets the worker handle the local changes first, and then fetch the keys."""

    def received():
        fediverse.run()
        return [(activity["type"], id_of(activity["object"])) for activity in peer.take()]

    return received


def id_of(object):
    return object if isinstance(object, str) else object["id"]


def prune():
    while prune_federation():
        pass


def count_rows_of(user):
    return sum(
        model.objects.filter(user_id=user.id).count() for model in (Key, Holder, SharedTweet)
    )


@contextmanager
def just_before(sql_part, change):
    """Makes a change and lets the worker handle it, in the middle of a request."""
    changes = [change]

    def interrupt(execute, sql, *arguments):
        if changes and sql_part in sql:
            changes.pop()()
            drain()
        return execute(sql, *arguments)

    with connection.execute_wrapper(interrupt):
        yield
    assert not changes


@pytest.mark.parametrize("visibility", ["public", "unlisted"])
@pytest.mark.parametrize("suffix", ["", "/activity"])
def test_a_deletion_reaches_a_reader_whose_key_was_unknown(
    as_alice, post, fetch, received, visibility, suffix
):
    id = post(visibility=visibility)
    fetch(tweet_uri(id) + suffix)

    as_alice.delete(f"/tweet/{id}")

    assert received() == [("Delete", tweet_uri(id))]
    assert not Unverified.objects.exists()


def test_an_edit_reaches_that_reader_and_so_do_later_changes(
    fediverse, peer, as_alice, post, fetch, received
):
    id = post("Snow")
    fetch(tweet_uri(id))

    as_alice.patch(f"/tweet/{id}", {"content": "Rain"})
    fediverse.run()

    [update] = peer.take()
    assert (update["type"], update["object"]["content"]) == ("Update", "<p>Rain</p>")
    as_alice.delete(f"/tweet/{id}")
    assert received() == [("Delete", tweet_uri(id))]


def test_a_moderators_change_reaches_that_reader(post, fetch, received):
    id = int(post())
    fetch(tweet_uri(id))

    enforcement.mark_sensitive([id], action_id=new_id(), is_lifted=False)

    assert received() == [("Update", tweet_uri(id))]


def test_nothing_is_sent_for_what_the_reader_has_in_its_latest_version(
    alice, as_alice, post, fetch, received
):
    id = post()
    as_alice.patch(f"/tweet/{id}", {"content": "edited"})
    drain()
    fetch(tweet_uri(id))
    fetch(user_uri(alice.id))

    post("another")

    assert (received(), Holder.objects.count()) == ([], 1)


@pytest.mark.parametrize("collection", ["outbox?page=first", "featured"])
def test_each_tweet_of_a_collection_is_checked(alice, as_alice, post, fetch, received, collection):
    deleted_id, edited_id, _ = ids = [post() for _ in range(3)]
    for id in ids:
        as_alice.post(f"/tweet/{id}/pin")
    assert len(fetch(f"{user_uri(alice.id)}/{collection}")["orderedItems"]) == 3

    as_alice.delete(f"/tweet/{deleted_id}")
    as_alice.patch(f"/tweet/{edited_id}", {"content": "edited"})

    assert sorted(received()) == [
        ("Delete", tweet_uri(deleted_id)),
        ("Update", tweet_uri(edited_id)),
    ]


def test_a_repeated_request_may_have_got_other_tweets(dora, alice, as_alice, post, received):
    uri = f"{user_uri(alice.id)}/outbox?page=first"
    headers = dora.sign(uri, changes={"date": formatdate(usegmt=True)})
    for _ in range(2):
        id = post()
        for _ in range(2):
            Client().get(uri.removeprefix(SITE_URL), headers=headers)
    assert Unverified.objects.count() == 2

    as_alice.delete(f"/tweet/{id}")

    assert received() == [("Delete", tweet_uri(id))]


def test_an_undone_repost_is_undone_there(fediverse, peer, bob, sign_in, as_alice, post, fetch):
    id = post(client=sign_in(share(bob)))
    as_alice.post(f"/tweet/{id}/repost")
    announce = fetch(f"{tweet_uri(Tweet.objects.exclude(id=id).get().id)}/activity")

    as_alice.delete(f"/tweet/{id}/repost")
    fediverse.run()

    [undo] = peer.take()
    assert undo["type"] == "Undo"
    assert (undo["object"]["id"], undo["object"]["object"]) == (announce["id"], tweet_uri(id))


def test_a_changed_profile_is_sent(fediverse, peer, alice, as_alice, fetch):
    fetch(user_uri(alice.id))

    as_alice.patch("/users/me", {"bio": "moved"})
    fediverse.run()

    [update] = peer.take()
    assert (update["type"], update["object"]["summary"]) == ("Update", "<p>moved</p>")


@pytest.mark.parametrize("change", ["suspension", "switching off"])
def test_a_hidden_user_gets_an_empty_profile_there_and_keeps_their_tweets(
    fediverse, peer, alice, as_alice, post, fetch, change
):
    id = post()
    fetch(tweet_uri(id))

    as_alice.patch(f"/tweet/{id}", {"content": "secret"})
    as_alice.patch("/users/me", {"bio": "secret"})
    if change == "suspension":
        accounts.suspend(user_id=alice.id)
    else:
        accounts.update_profile(user_id=alice.id, federates=False)
    fediverse.run()

    [update] = peer.take()
    assert (update["object"]["id"], "secret" in str(update)) == (user_uri(alice.id), False)


@pytest.mark.parametrize("is_failure_known", [False, True])
def test_a_deletion_waits_for_a_key_that_cannot_be_fetched(
    fediverse, peer, dora, bob, as_alice, post, fetch, received, is_failure_known
):
    peer.routes[dora.path] = respond(502)
    if is_failure_known:
        fetch(user_uri(share(bob).id))
        fediverse.run()
    id = post()
    fetch(tweet_uri(id))
    as_alice.delete(f"/tweet/{id}")
    assert received() == []

    peer.routes[dora.path] = serve_json(dora.document)
    fediverse.end_pauses()

    assert received() == [("Delete", tweet_uri(id))]


def test_readers_with_a_failing_key_leave_half_of_their_hosts_places(
    fediverse, peer, dora, post, fetch, monkeypatch
):
    monkeypatch.setattr(pool, "MAX_POOLED_PER_HOST", 4)
    peer.routes[dora.path] = respond(500)
    fetch(tweet_uri(post()))
    fediverse.run()

    for _ in range(4):
        fetch(tweet_uri(post()))

    assert Unverified.objects.count() == 3


def test_a_forged_request_causes_no_delivery(dora, as_alice, post, fetch, received):
    dora.key, id = rsa_key("new"), post()
    fetch(tweet_uri(id))

    as_alice.delete(f"/tweet/{id}")

    assert (received(), Holder.objects.count()) == ([], 0)


def test_a_deleted_account_keeps_its_key_for_that_reader(peer, alice, post, fetch, received):
    pem = fetch(user_uri(alice.id))["publicKey"]["publicKeyPem"]
    fetch(tweet_uri(post()))

    accounts.delete_user(user_id=alice.id)
    drain()
    prune()

    assert set(received()) == {("Delete", user_uri(alice.id))}
    verify(peer.received[-1], pem)
    prune()
    assert count_rows_of(alice) == 0


def test_a_deleted_account_is_erased_when_the_readers_key_never_comes(
    peer, dora, alice, fetch, received
):
    peer.routes[dora.path] = respond(404)
    fetch(user_uri(alice.id))
    accounts.delete_user(user_id=alice.id)

    assert received() == []
    prune()

    assert count_rows_of(alice) == 0


def test_other_holders_learn_of_a_deletion_that_a_reader_noticed_first(
    fediverse, alice, emil, fetch
):
    fediverse.follow(emil, alice)
    fetch(user_uri(alice.id))
    accounts.delete_user(user_id=alice.id)

    while fediverse.step():  # before the worker has seen the event
        pass
    prune()
    fediverse.run()

    assert set(emil.peer.take_types()) == {"Delete"}


def test_a_request_that_an_earlier_version_pooled_is_handled(alice, post, fetch, received):
    fetch(tweet_uri(post()))
    Unverified.objects.update(fetched=None, signed_at=None)

    accounts.delete_user(user_id=alice.id)

    assert received() == [("Delete", user_uri(alice.id))]


# Parts of the view's queries after it has read the tweet. The first precedes the tweet's record,
# and the second the holder's.
EARLY, LATE = 'AS "id" FROM "federation_sharedtweet"', 'FROM "federation_holder"'
at_both_moments = pytest.mark.parametrize("moment", [EARLY, LATE], ids=["early", "late"])


@pytest.fixture
def _known_key(fediverse, bob, fetch):
    fetch(user_uri(share(bob).id))
    fediverse.run()


@at_both_moments
@pytest.mark.usefixtures("_known_key")
@pytest.mark.parametrize(("method", "type"), [("delete", "Delete"), ("patch", "Update")])
def test_a_change_during_the_request_reaches_a_known_reader(
    as_alice, post, fetch, received, moment, method, type
):
    id = post("Snow")

    with just_before(moment, lambda: getattr(as_alice, method)(f"/tweet/{id}", {"content": "x"})):
        assert fetch(tweet_uri(id))["content"] == "<p>Snow</p>"

    assert received() == [(type, tweet_uri(id))]


@at_both_moments
@pytest.mark.usefixtures("_known_key")
def test_an_account_without_a_key_is_deleted_during_the_request(
    alice, post, fetch, received, moment
):
    id = post()

    with just_before(moment, lambda: accounts.delete_user(user_id=alice.id)):
        fetch(tweet_uri(id))

    assert received() == [("Delete", user_uri(alice.id))]
    prune()
    assert count_rows_of(alice) == 0


def test_a_change_during_the_request_reaches_a_holder_with_another_key(
    fediverse, peer, alice, as_alice, post, fetch, received
):
    fetch(user_uri(alice.id))
    fediverse.run()
    emil, id = Person(peer, "emil"), post()
    fetch(tweet_uri(post()), emil)
    assert not Unverified.objects.exists()

    with just_before(EARLY, lambda: as_alice.delete(f"/tweet/{id}")):
        fetch(tweet_uri(id), emil)

    assert received() == [("Delete", tweet_uri(id))]


@pytest.mark.parametrize("is_removed", [False, True])
def test_the_edit_of_a_restricted_tweet_goes_only_to_somebody_who_may_still_read_it(
    fediverse, peer, dora, alice, as_alice, post, fetch, is_removed
):
    id = post(visibility="followers")
    fediverse.follow(dora, alice)

    with just_before(
        EARLY,
        lambda: as_alice.patch(f"/tweet/{id}", {"content": "secret"}),
    ):
        fetch(tweet_uri(id))
    if is_removed:
        accounts.remove_follower(user_id=alice.id, target_id=account_of(dora).id)
    fediverse.run()

    assert ("secret" in str(peer.take())) is not is_removed

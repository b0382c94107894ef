"""A server may respond from its cache, so the site fetches a changed document a second time."""

from urllib.parse import urlsplit

import pytest

from accounts import services as accounts
from federation.models import Incoming, Refresh
from tests.support.features.federating import account_of, tweet_of
from tests.support.servers.peers import edit_of
from tests.support.servers.profiles import MASTODON


@pytest.fixture
def server(serve):
    return serve(MASTODON)


@pytest.fixture
def xia(fediverse, server, alice):
    """alice follows her. Her server has just cached her actor."""
    xia = server.add_person("xia")
    accounts.follow(follower_id=alice.id, following_id=fediverse.look_up(xia.uri).result_id)
    server.settle()
    return xia


@pytest.fixture
def wait(fediverse):
    def wait(minutes):
        for _ in range(minutes):
            fediverse.pass_time(minutes=1)
            fediverse.run()

    return wait


@pytest.fixture
def update(fediverse, xia):
    def update(**changes):
        xia.document |= changes
        fediverse.send(xia, "Update", xia.document)

    return update


@pytest.fixture
def reply(fediverse, server, xia, dora, follow):
    """xia's reply to dora, whose server has forwarded it."""
    reply = server.post(xia, "first", inReplyTo=fediverse.publish(dora)["id"])
    fediverse.post(dora, server.outbox.pop()[1])
    fediverse.run()
    return reply


def count_fetches(person, uri):
    return sum(request.path == urlsplit(uri).path for request in person.peer.received)


def test_a_changed_profile_shows_within_five_minutes(xia, update, wait):
    update(summary="Gardener")

    wait(5)

    assert (account_of(xia).bio, Refresh.objects.count()) == ("Gardener", 0)


def test_a_second_change_gets_its_own_second_fetch(server, xia, update, wait):
    update(summary="Gardener")
    wait(3)
    server.cache.read(xia.document)
    update(summary="Cook")

    wait(5)

    assert account_of(xia).bio == "Cook"


def test_a_forwarded_change_of_a_profile_shows_too(fediverse, xia, dora, wait):
    xia.document["summary"] = "Gardener"
    fediverse.post(dora, xia.activity("Update", xia.document))
    fediverse.run()

    wait(5)

    assert account_of(xia).bio == "Gardener"


def test_a_suspension_shows_within_five_minutes(xia, update, wait):
    update(suspended=True)

    wait(5)

    assert account_of(xia).suspended_at


def test_a_restored_person_loses_no_post(server, xia, update, wait, feed):
    wait(3)
    update(suspended=True)
    update(suspended=False)
    server.post(xia, "I am back")
    server.settle()

    wait(5)

    assert (account_of(xia).suspended_at, feed()) == (None, ["I am back"])


def test_the_post_of_a_person_who_stays_suspended_is_dropped(server, xia, update, wait, results):
    wait(3)
    update(suspended=True)
    server.post(xia, "Let me in")
    server.settle()

    wait(5)

    assert (results()["not_permitted"], Incoming.objects.count()) == (1, 0)


def test_a_cached_actor_does_not_take_away_the_notice_of_a_move(server, xia, wait):
    successor = server.add_person("xia2")
    server.move(xia, successor)
    server.outbox.reverse()  # the fetch for the `Update` ends after the `Move`
    for _ in range(2):
        server.deliver(1)
        server.network.run()
    assert account_of(xia).moved_to_id == account_of(successor).id

    wait(5)

    assert account_of(xia).moved_to_id == account_of(successor).id


def test_a_forwarded_edit_shows_within_five_minutes(fediverse, server, dora, reply, wait):
    server.edit(reply, "second")
    fediverse.post(dora, server.outbox.pop()[1])
    fediverse.run()

    wait(5)

    assert tweet_of(reply).content == "second"


def test_forged_edits_cause_one_second_fetch_in_all(fediverse, xia, emil, reply, wait):
    for _ in range(3):
        fediverse.post(emil, xia.activity("Update", edit_of(reply, content="forged")))
        fediverse.run()
    xia.peer.received.clear()

    wait(10)

    assert (count_fetches(xia, reply["id"]), tweet_of(reply).content) == (1, "first")
    assert not Refresh.objects.exists()


def test_forged_changes_of_a_profile_cause_few_fetches(fediverse, xia, emil, wait):
    xia.peer.received.clear()

    for _ in range(6):
        fediverse.post(emil, xia.activity("Update", xia.uri))
        fediverse.run()
        wait(5)

    assert count_fetches(xia, xia.uri) == 3

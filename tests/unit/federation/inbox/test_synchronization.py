"""A post for followers says whom its author counts as followers here (FEP-8fcf)."""

import pytest

from accounts import services as accounts
from accounts.models import Follow
from common.fediverse.ids import user_uri
from federation.models import ActorKey, KeyFetch, SentFollow
from federation.services.delivery import following
from tests.support.features.federating import share, tweet_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import serve_json
from tests.support.servers.profiles import MASTODON
from tests.support.servers.synchronizing_peers import header_of, list_path_of


@pytest.fixture
def server(serve):
    return serve(MASTODON)


@pytest.fixture
def xia(fediverse, server, alice, bob):
    """alice and bob follow her."""
    xia = server.add_person("xia")
    id = fediverse.look_up(xia.uri).result_id
    for member in (alice, share(bob)):
        accounts.follow(follower_id=member.id, following_id=id)
    server.settle()
    return xia


@pytest.fixture
def send(fediverse):
    def send(person, header):
        note = person.note("secret", to=person.followers)
        assert fediverse.post(person, person.activity("Create", note), header).status_code == 202
        fediverse.run()
        return note

    return send


def list_followers():
    return sorted(Follow.objects.values_list("follower__username", flat=True))


def count_fetches(person):
    return sum(request.path == list_path_of(person) for request in person.peer.received)


def serve_list(person, follower_uris, **properties):
    document = {"orderedItems": follower_uris, **properties}
    person.peer.routes[list_path_of(person)] = serve_json(document)


@pytest.mark.parametrize("is_key_known", [True, False])
def test_a_follower_whose_removal_was_missed_does_not_read_the_post(
    server, xia, alice, bob, as_alice, sign_in, is_key_known
):
    server.remove_follower(xia, user_uri(alice.id))
    server.outbox.clear()
    if not is_key_known:
        ActorKey.objects.all().delete()
        KeyFetch.objects.all().delete()

    post = server.post(xia, "secret", to=xia.followers)
    server.settle()

    path = f"/tweet/{tweet_of(post).id}"
    assert (as_alice.get(path).status_code, sign_in(bob).get(path).status_code) == (404, 200)
    assert list_followers() == ["bob"]


def test_an_equal_digest_causes_no_request(server, xia, feed):
    server.post(xia, "secret", to=xia.followers)
    server.settle()

    assert (count_fetches(xia), feed()) == (0, ["secret"])


def test_a_long_list_on_two_pages_is_read_whole(xia, alice, send):
    uris = [*(user_uri(number) for number in range(1, 150)), user_uri(alice.id)]
    xia.peer.routes["/more"] = serve_json({"orderedItems": uris[20:]})
    serve_list(xia, uris[:20], next=f"{xia.peer.url}/more")

    send(xia, header_of(xia, uris))

    assert list_followers() == ["alice"]


@pytest.mark.parametrize(
    "route",
    [
        respond(404),
        respond(503),
        serve_json({"orderedItems": []}),
        serve_json({"orderedItems": [None, 7, {}]}),
    ],
    ids=["missing", "failing", "another digest", "malformed"],
)
def test_a_useless_list_ends_no_follow_and_holds_up_no_post(xia, bob, send, feed, route):
    xia.peer.routes[list_path_of(xia)] = route

    send(xia, header_of(xia, [user_uri(bob.id)]))

    assert (list_followers(), feed(), count_fetches(xia)) == (["alice", "bob"], ["secret"], 1)


def test_a_list_without_an_end_is_left(fediverse, xia, send):
    serve_list(xia, [], next=xia.peer.url + list_path_of(xia))

    send(xia, header_of(xia, ["somebody"]))
    fediverse.end_pauses()
    fediverse.run()

    assert count_fetches(xia) == 5


def test_a_header_about_another_collection_or_host_causes_no_request(xia, emil, send):
    send(xia, header_of(xia, [], collectionId=emil.followers))
    send(xia, header_of(xia, [], url=emil.peer.url + list_path_of(emil)))
    send(xia, {"collection-synchronization": "nonsense"})

    assert (count_fetches(xia), emil.peer.received, len(list_followers())) == (0, [], 2)


def test_a_strangers_header_causes_no_request(emil, alice, send):
    send(emil, header_of(emil, [user_uri(alice.id)]))

    assert count_fetches(emil) == 0


def test_an_unsigned_header_is_ignored(fediverse, xia, send):
    serve_list(xia, [])
    sign = xia.sign
    xia.sign = lambda *arguments: sign(*arguments) | header_of(xia, [])

    send(xia, None)

    assert list_followers() == ["alice", "bob"]


def test_a_follow_that_is_being_repeated_stays(server, xia, alice, bob, send):
    row = SentFollow.objects.get(user_id=alice.id)
    server.failures = dict.fromkeys(server.list_inboxes(), 503)
    following.renew(row.actor, row)
    serve_list(xia, [user_uri(bob.id)])

    send(xia, header_of(xia, [user_uri(bob.id)]))

    assert list_followers() == ["alice", "bob"]

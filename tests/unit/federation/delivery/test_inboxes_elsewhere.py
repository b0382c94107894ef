"""An actor's inbox may be on another host, which gains the actor nothing against that host."""

import pytest

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Actor, Delivery, Holder, Host
from federation.services.delivery.waiting import LANES_PER_HOST
from tests.support.draining import drain
from tests.support.features.federating import account_of, share
from tests.support.servers.loopback_sites import hang, respond
from tests.support.servers.peers import Peer, Person
from tests.support.servers.profiles import WORDPRESS


@pytest.fixture
def server(serve):
    return serve(WORDPRESS)


@pytest.fixture
def blog(server, alice):
    blog = server.add_person("blog")
    server.follow(blog, user_uri(alice.id))
    server.settle()
    assert server.take_types() == ["Accept"]
    return blog


def follow_with_inbox(fediverse, peer, user, inbox):
    person = Person(peer, f"mallory{len(peer.routes)}", inbox=inbox, endpoints={})
    fediverse.send(person, "Follow", user_uri(user.id))
    return person


@pytest.mark.parametrize("host", ["peer", "inbox_peer"])
def test_the_rules_for_both_hosts_apply(fediverse, server, blog, as_alice, post, host):
    id = post()
    server.settle()
    server.take_types()
    fediverse.set_rule(getattr(server, host))

    post("not for them")
    as_alice.delete(f"/tweet/{id}")
    fediverse.end_pauses()
    server.settle()
    assert server.take_types() == []
    assert fediverse.post(blog, blog.activity("Like", tweet_uri(id))).status_code == 403

    fediverse.lift_rules()
    assert server.take_types() == ["Delete"]


def test_an_inbox_passes_the_guard_for_outgoing_requests(fediverse, peer, peer_authority, alice):
    with Peer(peer_authority, "127.0.0.30") as forbidden_site:
        follow_with_inbox(fediverse, peer, alice, f"{forbidden_site.url}/inbox")

    assert forbidden_site.num_connections == 0


def test_many_inboxes_on_a_third_host_share_its_lanes(fediverse, peer, emil, alice, post):
    for number in range(LANES_PER_HOST + 2):
        follow_with_inbox(fediverse, peer, alice, f"{emil.peer.url}/{number}")
    emil.peer.otherwise = hang
    emil.peer.received.clear()

    post()
    drain()
    while not emil.peer.received:
        fediverse.step()

    assert len({row.lane_id for row in Delivery.objects.all()}) == 1
    assert len(emil.peer.received) == 1


def test_an_actor_cannot_end_the_pause_of_a_third_host(fediverse, peer, emil, alice):
    emil.peer.routes["/busy"] = respond(429)
    mallory = follow_with_inbox(fediverse, peer, alice, f"{emil.peer.url}/busy")

    fediverse.send(mallory, "Follow", user_uri(alice.id))

    assert len(emil.peer.received) == 1


def test_made_up_inboxes_do_not_pause_a_third_host(fediverse, peer, emil, alice, post):
    fediverse.follow(emil, alice)
    emil.peer.otherwise = respond(500)
    for number in range(4):
        follow_with_inbox(fediverse, peer, alice, f"{emil.peer.url}/{number}")

    post()
    fediverse.run()

    assert emil.peer.take_types() == ["Create"]
    assert Host.objects.get(name=emil.peer.host).paused_until is None


@pytest.mark.parametrize("path", ["/made-up", "/inbox"])
def test_an_actor_cannot_keep_a_deletion_from_a_third_host(
    fediverse, peer, emil, alice, bob, as_alice, post, path
):
    id = post()
    emil.peer.routes["/made-up"] = respond(202)
    fediverse.follow(emil, share(bob))
    mallory = follow_with_inbox(fediverse, peer, alice, emil.peer.url + path)
    assert fediverse.get(tweet_uri(id), emil).status_code == 200
    mallory.document["inbox"] = f"{mallory.uri}/inbox"
    fediverse.send(mallory, "Update", mallory.uri)
    emil.peer.take()

    as_alice.delete(f"/tweet/{id}")
    fediverse.run()

    assert emil.peer.take_types() == ["Delete"]


def test_two_sites_with_inboxes_on_one_host_are_both_holders(fediverse, emil, alice, post):
    uri = tweet_uri(post())
    for name in ("one", "two"):
        inbox = f"{emil.peer.url}/{name}"
        fediverse.send(Person(fediverse.add_peer(), name, inbox=inbox, endpoints={}), "Like", uri)

    assert Holder.objects.filter(user_id=alice.id).count() == 2


def test_a_follow_and_its_undo_go_to_the_persons_own_inbox(fediverse, peer, dora, alice):
    peer.routes["/inbox"] = respond(400)

    fediverse.follow_remote(alice, dora)
    accounts.unfollow(follower_id=alice.id, following_id=account_of(dora).id)
    fediverse.run()

    assert peer.take_types() == ["Undo"]


def test_an_edit_does_not_go_to_a_suspended_reader_who_is_pruned(fediverse, server, as_alice, post):
    id = post()
    assert fediverse.get(tweet_uri(id), server.add_person("blog")).status_code == 200
    fediverse.run()
    Actor.objects.all().delete()
    fediverse.set_rule(server.peer)

    as_alice.patch(f"/tweet/{id}", {"content": "better"})
    fediverse.run()
    assert server.take_types() == []

    fediverse.lift_rules()
    assert server.take_types() == ["Update"]


def test_the_page_of_a_host_leads_to_that_of_its_inboxes(server, blog, moderator):
    page = moderator.get(f"/admin/federation/host/named/{server.peer.host}/").text

    assert f"/admin/federation/host/named/{server.inbox_peer.host}/" in page

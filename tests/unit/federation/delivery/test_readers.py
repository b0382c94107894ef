"""A restricted post goes to its readers' own inboxes, because some servers ignore a removal."""

import pytest

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Actor, Delivery
from federation.services.delivery import readers
from tests.support.features.federating import account_of, share
from tests.support.servers.profiles import SNAC


@pytest.fixture
def server(serve):
    return serve(SNAC)


@pytest.fixture
def people(server, alice):
    """Four people who have asked to follow alice. Only `true` and `loyal` still follow her."""
    accounts.update_profile(user_id=alice.id, locked=True)
    names = ("true", "loyal", "blocked", "removed", "asking")
    people = {name: server.add_person(name) for name in names}
    for name, person in people.items():
        server.follow(person, user_uri(alice.id))
        server.settle()
        if name != "asking":
            accounts.accept_request(user_id=alice.id, target_id=account_of(person).id)
    accounts.block(user_id=alice.id, target_id=account_of(people["blocked"]).id)
    accounts.remove_follower(user_id=alice.id, target_id=account_of(people["removed"]).id)
    server.settle()
    server.peer.received.clear()
    return people


def list_paths(server):
    return sorted(request.path for request in server.peer.received if request.body)


def inboxes_of(*people):
    return sorted(f"{person.path}/inbox" for person in people)


def test_only_todays_followers_read_a_post_for_followers(server, people, post):
    uri = tweet_uri(post(visibility="followers"))
    server.settle()

    assert server.receiving.readers[uri] == {people["true"].uri, people["loyal"].uri}
    assert not Delivery.objects.exists()


def test_an_edit_and_a_locked_repost_go_to_the_same_inboxes(
    server, people, as_alice, post, bob, sign_in
):
    bobs_id = post(client=sign_in(share(bob)))
    id = post(visibility="followers")
    server.settle()
    as_alice.patch(f"/tweet/{id}", {"content": "hullo"})
    as_alice.post(f"/tweet/{bobs_id}/repost")
    server.settle()

    assert list_paths(server) == inboxes_of(*[people["true"], people["loyal"]] * 3)


def test_a_direct_message_goes_only_to_its_recipient(server, people, post):
    post(f"@{people['asking'].handle} hello", visibility="mentioned")
    server.settle()

    assert list_paths(server) == inboxes_of(people["asking"])


def test_a_follower_who_is_removed_while_their_copy_waits_gets_nothing(server, alice, people, post):
    server.failures[people["loyal"].document["inbox"]] = 503
    uri = tweet_uri(post(visibility="followers"))
    server.settle()
    assert server.receiving.readers[uri] == {people["true"].uri}

    accounts.remove_follower(user_id=alice.id, target_id=account_of(people["loyal"]).id)
    server.failures.clear()
    server.network.end_pauses()
    server.settle()

    assert server.receiving.readers[uri] == {people["true"].uri}


class TestAHostWithManyReaders:
    @pytest.fixture
    def followers(self, server, alice, monkeypatch):
        monkeypatch.setattr(readers, "MAX_PERSONAL_COPIES", 1)
        followers = [server.add_person(name) for name in ("xia", "yuki", "zoe")]
        for person in followers:
            server.follow(person, user_uri(alice.id))
        server.settle()
        return followers

    def test_it_keeps_its_shared_inbox_if_nobody_there_was_turned_away(
        self, server, followers, alice, bob, post
    ):
        accounts.block(user_id=share(bob).id, target_id=account_of(followers[0]).id)
        server.settle()
        server.peer.received.clear()

        post(visibility="followers")
        server.settle()

        assert list_paths(server) == ["/inbox"]

    def test_an_unknown_inbox_is_no_obstacle_if_nobody_there_was_turned_away(
        self, server, followers, post, monkeypatch
    ):
        monkeypatch.setattr(readers, "MAX_PERSONAL_COPIES", 100)
        Actor.objects.filter(uri=followers[0].uri).update(own_inbox="")
        server.peer.received.clear()

        post(visibility="followers")
        server.settle()

        assert list_paths(server) == ["/inbox"]

    @pytest.mark.parametrize("fate", ["unanswered", "refused", "removed", "blocked"])
    def test_only_todays_followers_read(self, server, followers, alice, post, fate):
        accounts.update_profile(user_id=alice.id, locked=True)
        emil = server.add_person("emil")
        server.follow(emil, user_uri(alice.id))
        server.settle()
        for act in {
            "unanswered": [],
            "refused": [accounts.refuse_request],
            "removed": [accounts.accept_request, accounts.remove_follower],
            "blocked": [accounts.accept_request, accounts.block, accounts.unblock],
        }[fate]:
            act(user_id=alice.id, target_id=account_of(emil).id)
            server.settle()

        uri = tweet_uri(post(visibility="followers"))
        server.settle()

        assert server.receiving.readers[uri] == {person.uri for person in followers}


class TestAReaderWhoseOwnInboxIsUnknown:
    """An earlier version has read their document, and stored only the shared inbox."""

    @pytest.fixture(autouse=True)
    def _forget_inbox(self, people):
        Actor.objects.filter(uri=people["true"].uri).update(own_inbox="")

    def deliver(self, server):
        server.settle()
        server.network.pass_time(minutes=1)
        server.settle()

    def test_the_post_waits_until_the_inbox_is_known(self, server, people, post):
        post(visibility="followers")
        self.deliver(server)

        assert list_paths(server) == inboxes_of(people["true"], people["loyal"])
        assert not Delivery.objects.exists()

    def test_the_others_get_the_post_if_the_document_is_lost(self, server, people, post):
        Actor.objects.filter(uri=people["true"].uri).update(uri=f"{server.peer.url}/lost")

        post(visibility="followers")
        self.deliver(server)

        assert list_paths(server) == inboxes_of(people["loyal"])
        assert not Delivery.objects.exists()

    def test_a_direct_message_takes_the_shared_inbox(self, server, people, post):
        post(f"@{people['true'].handle} hello", visibility="mentioned")
        server.settle()

        assert list_paths(server) == ["/inbox"]

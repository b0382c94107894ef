"""A user's own blocks of domains."""

import pytest

from accounts import services as accounts
from accounts.models import (
    DomainBlock,
    DomainChange,
    Follow,
    FollowRequest,
    ListMember,
    PersonDomain,
)
from accounts.services.relations import domain_blocks
from common.errors import NotFound
from common.fediverse.ids import tweet_uri, user_uri
from common.ids import new_id
from grpc_services.clients import remote_people
from grpc_services.clients.contacts import has_block
from grpc_services.clients.remote_people import RemoteProfile
from hydration.audiences import load_for_viewers
from notifications.services import slicing
from tests.support.draining import drain
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tweets.models import Like, Tweet

PATH = "/users/me/domain-blocks"


@pytest.fixture
def erik(fediverse):
    return make_remote_user("erik@social.far.example")


def block(client, domain="far.example"):
    response = client.post(PATH, {"domain": domain})
    assert response.status_code == 200, response.content
    return response.json()["domain"]


def finish():
    while DomainChange.objects.exists():
        accounts.apply_domain_changes()
    drain()


def follow_each_other(user, person):
    accounts.follow(follower_id=person.id, following_id=user.id)
    accounts.follow(follower_id=user.id, following_id=person.id)
    remote_people.set_relation("follower", user_id=person.id, target_id=user.id, is_undone=False)


def rename(person, handle, url):
    profile = RemoteProfile(url, "", "", (), locked=False, bot=False)
    remote_people.save_user(profile, user_id=person.id, handle=handle)


def sees(client, tweet):
    return client.get(f"/tweet/{tweet.id}").status_code == 200


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        (" Far.Example. ", "far.example"),
        ("*.far.example", "far.example"),
        ("@erik@far.example", "far.example"),
        ("https://far.example:8443/@erik@near.example", "far.example"),
        ("Bücher.example", "xn--bcher-kva.example"),
    ],
)
def test_a_domain_is_normalized(as_alice, typed, stored):
    assert block(as_alice, typed) == stored


@pytest.mark.parametrize(
    "typed", ["OUR.example", "com", "f*r.example", "a b.example", "a." * 10 + "org"]
)
def test_our_own_and_malformed_domains_are_refused(as_alice, typed):
    assert as_alice.post(PATH, {"domain": typed}).status_code == 422


def test_the_list_is_private_paged_and_limited(as_alice, bob, sign_in, client, monkeypatch):
    monkeypatch.setattr(domain_blocks, "MAX_DOMAIN_BLOCKS", 2)
    for domain in ("a.example", "b.example", "a.example"):
        block(as_alice, domain)

    first = as_alice.get(PATH, {"limit": 1}).json()

    assert first["domains"] == ["b.example"]
    assert as_alice.get(PATH, {"cursor": first["next"]}).json() == {
        "domains": ["a.example"],
        "next": None,
    }
    assert as_alice.post(PATH, {"domain": "c.example"}).status_code == 422
    assert sign_in(bob).get(PATH).json()["domains"] == []
    responses = [client.get(PATH), client.post(PATH), client.delete(f"{PATH}/a.example")]
    assert {response.status_code for response in responses} == {401}


@pytest.mark.django_db(transaction=True)
def test_cached_posts_are_hidden_and_shown_at_once(alice, as_alice, erik, bob, sign_in):
    tweet = make_remote_tweet(erik)
    assert sees(as_alice, tweet)

    accounts.block_domain(user_id=alice.id, domain="far.example")

    assert not sees(as_alice, tweet)
    assert not load_for_viewers({tweet.id: [alice.id]})[tweet.id, alice.id].is_visible
    assert sees(sign_in(bob), tweet)
    accounts.unblock_domain(user_id=alice.id, domain="far.example")
    assert sees(as_alice, tweet)


@pytest.mark.parametrize(
    ("host", "is_seen"),
    [
        ("far.example", False),
        ("a.b.FAR.example:8443", False),
        ("afar.example", True),
        ("far.example.org", True),
    ],
)
def test_a_block_covers_later_people_at_the_domain(as_alice, host, is_seen):
    block(as_alice)

    assert sees(as_alice, make_remote_tweet(make_remote_user(f"finn@{host}"))) == is_seen


def test_the_relation_tells_it_and_no_person_is_blocked(as_alice, erik):
    make_remote_tweet(erik)
    block(as_alice)

    relation = as_alice.get(f"/users/{erik.id}").json()["user"]["relation"]

    assert (relation["domain_blocking"], relation["blocking"]) == (True, False)
    assert as_alice.get("/users/me/blocks").json()["users"] == []
    assert as_alice.get(f"/users/{erik.id}/tweets").json()["tweets"] == []


@pytest.mark.core
def test_neither_side_can_follow_or_write(alice, as_alice, erik):
    block(as_alice)

    assert as_alice.post(f"/users/{erik.id}/follow").status_code == 403
    assert has_block(erik.id, [alice.id])
    with pytest.raises(NotFound):
        accounts.follow(follower_id=erik.id, following_id=alice.id)


@pytest.mark.django_db(transaction=True)
def test_reposts_and_others_lists_leave_the_people_out(alice, bob, as_alice, sign_in, erik):
    accounts.update_profile(user_id=bob.id, federates=True)
    follow_each_other(bob, erik)
    as_alice.post("/users/bob/follow")
    sign_in(bob).post(f"/tweet/{make_remote_tweet(erik, 'snow').id}/repost")
    drain()
    assert "snow" in as_alice.get("/feed").text

    block(as_alice)

    assert "snow" not in as_alice.get("/feed").text
    followers = as_alice.get("/users/bob/followers").json()["users"]
    assert [user["username"] for user in followers] == ["alice"]


@pytest.mark.parametrize(
    ("handle", "url"),
    [("erik@bad.example", "https://far.example/e"), ("erik@far.example", "https://bad.example/e")],
)
@pytest.mark.django_db(transaction=True)
def test_a_block_follows_a_changed_handle_or_url(alice, as_alice, erik, handle, url):
    block(as_alice, "bad.example")
    follow_each_other(alice, erik)
    tweet = make_remote_tweet(erik)
    assert sees(as_alice, tweet)

    rename(erik, handle, url)

    assert not sees(as_alice, tweet)
    finish()
    assert not Follow.objects.exists()
    rename(erik, erik.handle, erik.url)
    assert sees(as_alice, tweet)


@pytest.mark.parametrize("bound", ["SLICE_SIZE", "MAX_ENDED_PAIRS"])
def test_follows_requests_and_memberships_end_in_slices(alice, as_alice, monkeypatch, bound):
    monkeypatch.setattr(domain_blocks, bound, 2)
    *friends, asked, asking, member = (make_remote_user(f"p{n}@far.example") for n in range(6))
    for person in (*friends, make_remote_user("finn@near.example")):
        follow_each_other(alice, person)
    accounts.update_profile(user_id=alice.id, locked=True)
    accounts.follow(follower_id=alice.id, following_id=asked.id)
    accounts.follow(follower_id=asking.id, following_id=alice.id)
    list_id = accounts.create_list(user_id=alice.id, name="Far").id
    accounts.add_member(user_id=alice.id, list_id=list_id, target_id=member.id)

    block(as_alice)
    assert Follow.objects.filter(follower=alice).count() == 2
    finish()

    alice.refresh_from_db()
    assert (alice.num_followers, alice.num_following) == (1, 1)
    assert not FollowRequest.objects.exists()
    assert not ListMember.objects.exists()


def test_the_job_finishes_for_a_writer_that_died_after_its_commit(alice, as_alice, erik):
    tweet = make_remote_tweet(erik)
    assert sees(as_alice, tweet)
    DomainBlock.objects.create(id=new_id(), user=alice, domain="far.example")
    DomainChange.objects.create(user=alice, domain="far.example", is_remote=False)

    finish()

    assert not sees(as_alice, tweet)


def test_a_late_slice_keeps_a_follow_from_after_the_block(alice, erik):
    accounts.block_domain(user_id=alice.id, domain="far.example")
    accounts.unblock_domain(user_id=alice.id, domain="far.example")
    follow_each_other(alice, erik)

    finish()

    assert Follow.objects.count() == 2


@pytest.mark.parametrize("slice_size", [1, 1000])
def test_notifications_are_hidden_and_come_back(alice, as_alice, erik, monkeypatch, slice_size):
    def count_unread():
        drain()
        return as_alice.get("/users/me/notifications/unread").json()["unread"]

    monkeypatch.setattr(slicing, "SLICE_SIZE", slice_size)
    for _ in range(2):
        make_remote_tweet(erik, to=[alice])
    assert count_unread() == 2

    block(as_alice)
    assert count_unread() == 0
    as_alice.delete(f"{PATH}/far.example")
    assert count_unread() == 2


def test_the_server_gets_rejections_and_no_block(fediverse, peer, dora, alice, as_alice):
    fediverse.follow(dora, alice)

    block(as_alice, peer.domain)
    fediverse.run()
    assert peer.take_types() == ["Reject"]

    fediverse.send(dora, "Follow", user_uri(alice.id))
    assert peer.take_types() == ["Reject"]


def test_before_the_first_slice_nothing_crosses(fediverse, peer, dora, alice, post):
    first_id, second_id = post(), post()
    fediverse.run()
    fediverse.follow(dora, alice)
    fediverse.send(dora, "Like", tweet_uri(first_id))

    accounts.block_domain(user_id=alice.id, domain=peer.domain)
    post(visibility="followers")
    fediverse.send(dora, "Like", tweet_uri(second_id))

    assert Like.objects.count() == 1
    assert peer.take_types() == []


def test_the_rows_are_deleted_with_the_accounts(alice, erik):
    accounts.block_domain(user_id=alice.id, domain="far.example")

    accounts.delete_user(user_id=alice.id)
    accounts.delete_user(user_id=erik.id)
    drain()

    assert not any(model.objects.exists() for model in (DomainBlock, DomainChange, PersonDomain))


@pytest.mark.parametrize("kind", ["reply", "mention"])
def test_replies_and_mentions_do_not_arrive(fediverse, peer, dora, alice, as_alice, post, kind):
    tweet_id = post()
    block(as_alice, peer.domain)
    parent = tweet_uri(tweet_id) if kind == "reply" else None

    tags = [{"type": "Mention", "href": user_uri(alice.id)}]
    fediverse.publish(dora, "snow", tag=tags, inReplyTo=parent)

    assert as_alice.get("/users/me/notifications/unread").json()["unread"] == 0
    assert as_alice.get(f"/tweet/{tweet_id}").json()["tweet"]["num_replies"] == 0


def test_only_earlier_messages_can_be_read(fediverse, peer, dora, alice, as_alice):
    def write(text):
        uri = user_uri(alice.id)
        fediverse.publish(dora, text, tag=[{"type": "Mention", "href": uri}], to=[uri], cc=[])

    write("before")
    block(as_alice, peer.domain)
    write("after")

    assert [
        "before" in tweet.content for tweet in Tweet.objects.all() if sees(as_alice, tweet)
    ] == [True]

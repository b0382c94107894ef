"""Which tweets and changes leave the site, and for which servers."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart
from django.test.utils import CaptureQueriesContext

from accounts import services as accounts
from accounts.models import User
from common.fediverse.ids import tweet_uri, user_uri
from common.ids import new_id
from federation import handlers
from federation.models import (
    SITE_ID,
    Delivery,
    Follower,
    Holder,
    Key,
    ReceivedActivity,
    SentBlock,
    SharedTweet,
)
from federation.services.delivery import queueing
from federation.services.pruning import prune_federation
from grpc_services.clients import enforcement
from messaging.codec import decode
from messaging.models import OutboxEvent
from tests.support.draining import drain
from tests.support.features.federating import SITE_URL, account_of, share
from tests.support.features.uploads import make_image
from tests.support.samples.media import photo
from tests.support.servers.peers import EVERYONE, Person, verify


@pytest.fixture(autouse=True)
def _followed(fediverse, dora, alice):
    fediverse.follow(dora, alice)


@pytest.mark.core
def test_a_tweet_its_edit_and_its_deletion_arrive(fediverse, peer, as_alice, post):
    upload = {"file": SimpleUploadedFile("a.jpg", photo()), "alt": "A card"}
    body = encode_multipart(BOUNDARY, upload)
    media = as_alice.generic("POST", "/media", body, MULTIPART_CONTENT).json()["media"]
    id = post("<b>Snow</b> #winter", media_ids=[media["id"]], content_warning="Cold & wet")
    fediverse.run()
    [create] = peer.take()
    note, [attachment] = create["object"], create["object"]["attachment"]
    assert note["content"].startswith("<p>&lt;b&gt;Snow&lt;/b&gt; <a ")
    assert (note["summary"], note["sensitive"], note["tag"][0]["name"]) == (
        "Cold & wet",
        True,
        "#winter",
    )
    [public_media] = as_alice.get(f"/tweet/{id}").json()["tweet"]["media"]
    assert (attachment["name"], attachment["url"]) == ("A card", SITE_URL + public_media["url"])

    as_alice.patch(f"/tweet/{id}", {"content": "Rain"})
    fediverse.run()
    as_alice.delete(f"/tweet/{id}")
    fediverse.run()

    update, delete = peer.take()
    assert (update["type"], update["object"]["content"]) == ("Update", "<p>Rain</p>")
    assert update["object"]["updated"] > note["published"]
    assert (delete["type"], delete["object"]["id"]) == ("Delete", note["id"])


def test_a_note_with_more_than_four_photos_links_to_them_all(fediverse, alice, peer, post):
    ids = [
        post("Outing", media_ids=[str(make_image(alice.id).id) for _ in range(n)]) for n in (4, 10)
    ]
    fediverse.run()

    four, ten = (activity["object"] for activity in peer.take())

    url = f"{SITE_URL}/t/{ids[1]}"
    assert (len(four["attachment"]), four["content"]) == (4, "<p>Outing</p>")
    assert len(ten["attachment"]) == 10
    assert ten["content"] == f'<p>Outing</p><p>All 10 pictures: <a href="{url}">{url}</a></p>'


@pytest.mark.core
def test_each_visibility_has_its_audience(fediverse, peer, alice, bob, post):
    for visibility in ("public", "unlisted", "followers", "mentioned"):
        post("hello @bob", visibility=visibility)
    fediverse.run()

    followers = f"{user_uri(alice.id)}/followers"
    audiences = [(create["to"], create["cc"]) for create in peer.take()]
    assert audiences == [([EVERYONE], [followers]), ([followers], [EVERYONE]), ([followers], [])]


def test_only_users_who_share_are_linked(fediverse, peer, bob, carol, post):
    share(carol)
    post("@bob and @carol")
    fediverse.run()

    note = peer.take()[0]["object"]
    assert note["content"].startswith("<p>@bob and <span")
    assert [tag["href"] for tag in note["tag"]] == [user_uri(carol.id)]


def test_a_poll_with_names_and_a_quote_become_text_and_links(fediverse, peer, bob, sign_in, post):
    quoted_id = post("not shared", sign_in(bob))
    post("Look", quote_of=quoted_id)
    poll_id = post("Which?", poll={"options": ["<tea>", "coffee"], "shows_voters": True})
    fediverse.run()

    quote, poll = (create["object"]["content"] for create in peer.take())
    assert f"{SITE_URL}/t/{quoted_id}" in quote
    assert "not shared" not in quote
    assert f"{SITE_URL}/t/{poll_id}</a><br />- &lt;tea&gt;<br />- coffee" in poll


def test_a_poll_with_names_leaves_as_text_without_its_voters(fediverse, peer, bob, sign_in, post):
    poll_id = post("When?", poll={"options": ["May", "June"], "shows_voters": True})
    assert sign_in(bob).post(f"/tweet/{poll_id}/vote", {"choices": [1]}).status_code == 200
    fediverse.run()

    [note] = (create["object"] for create in peer.take())
    assert note["type"] == "Note"
    assert note["content"].endswith(f"/t/{poll_id}</a><br />- May<br />- June</p>")


def test_a_repost_leaves_only_with_the_consent_of_the_author(
    fediverse, peer, bob, sign_in, as_alice, post
):
    old_id = post("before", sign_in(bob))
    new_id = post("after", sign_in(share(bob)))

    for method in (as_alice.post, as_alice.delete):
        method(f"/tweet/{old_id}/repost")
        method(f"/tweet/{new_id}/repost")
        fediverse.run()

    announce, undo = peer.take()
    assert (announce["object"], undo["object"]["id"]) == (tweet_uri(new_id), announce["id"])


def test_a_locked_account_reposts_to_its_followers_only(
    fediverse, peer, alice, bob, sign_in, as_alice, post
):
    accounts.update_profile(user_id=alice.id, locked=True)
    as_alice.post(f"/tweet/{post(client=sign_in(share(bob)))}/repost")
    fediverse.run()

    announce = peer.take()[-1]
    assert EVERYONE not in announce["to"] + announce["cc"]
    assert fediverse.get(announce["id"]).status_code == 404


@pytest.mark.core
def test_a_tweet_that_is_deleted_before_it_was_sent_is_never_sent(fediverse, peer, as_alice, post):
    id = post()
    drain()
    as_alice.delete(f"/tweet/{id}")
    fediverse.run()

    assert peer.take_types() == ["Delete"]


@pytest.mark.parametrize("change", ["removal", "suspension", "switching off"])
def test_a_waiting_restricted_tweet_stays_here_without_a_reader(
    fediverse, peer, dora, alice, post, change
):
    post(visibility="followers")
    drain()
    assert Delivery.objects.count() == 1

    if change == "removal":
        accounts.remove_follower(user_id=alice.id, target_id=account_of(dora).id)
    elif change == "suspension":
        accounts.suspend(user_id=account_of(dora).id)
    else:
        accounts.update_profile(user_id=alice.id, federates=False)
    while fediverse.sender.step():  # before the worker has seen the event
        pass

    assert (peer.take(), Delivery.objects.count()) == ([], 0)


def test_a_host_that_only_fetched_gets_deletions_and_public_edits(fediverse, as_alice, post):
    visitor = Person(fediverse.add_peer(), "server", type="Application")
    public_id, restricted_id = post(), post(visibility="followers")
    fediverse.get(tweet_uri(public_id), visitor)
    fediverse.run()

    for id in (public_id, restricted_id):
        as_alice.patch(f"/tweet/{id}", {"content": "edited"})
    fediverse.run()
    as_alice.delete(f"/tweet/{public_id}")
    fediverse.run()

    received = [(activity["type"], activity["object"]["id"]) for activity in visitor.peer.take()]
    assert received == [("Update", tweet_uri(public_id)), ("Delete", tweet_uri(public_id))]
    assert not User.objects.filter(handle=visitor.handle).exists()


def test_after_switching_off_only_the_deletions_of_shared_tweets_go_out(
    fediverse, peer, as_alice, post
):
    shared_id = post()
    fediverse.run()
    as_alice.patch("/users/me", {"federates": False, "bio": "secret"})
    local_id = post("secret")
    as_alice.patch(f"/tweet/{shared_id}", {"content": "secret"})
    fediverse.run()
    assert "secret" not in str(peer.take())

    as_alice.delete(f"/tweet/{shared_id}")
    as_alice.delete(f"/tweet/{local_id}")
    fediverse.run()

    assert [delete["object"]["id"] for delete in peer.take()] == [tweet_uri(shared_id)]


def test_the_actions_of_moderators_reach_other_servers(fediverse, peer, alice, post):
    id = int(post())
    fediverse.run()
    enforcement.mark_sensitive([id], action_id=new_id(), is_lifted=False)
    fediverse.run()
    enforcement.remove_tweets([id])
    fediverse.run()
    accounts.suspend(user_id=alice.id)
    fediverse.run()
    accounts.restore(user_id=alice.id)
    fediverse.run()

    _, marked, removed, suspended, restored = (activity["object"] for activity in peer.take())
    assert (marked["sensitive"], "updated" in marked, removed["type"]) == (True, True, "Tombstone")
    assert (suspended["suspended"], bool(restored.get("suspended"))) == (True, False)


@pytest.mark.core
def test_a_deleted_account_sends_one_delete_and_is_then_erased(fediverse, peer, alice, post):
    pem = fediverse.get(user_uri(alice.id)).json()["publicKey"]["publicKeyPem"]
    post()
    fediverse.run()
    peer.take()

    accounts.delete_user(user_id=alice.id)
    drain()
    assert prune_federation() == 0
    fediverse.run()

    assert [(delete["type"], delete["object"]) for delete in peer.take()] == [
        ("Delete", user_uri(alice.id))
    ]
    verify(peer.received[-1], pem)
    while prune_federation():
        pass
    assert [key.user_id for key in Key.objects.all()] == [SITE_ID]
    assert [
        model.objects.count() for model in (Holder, Follower, SharedTweet, ReceivedActivity)
    ] == [0] * 4


@pytest.mark.parametrize("is_sharing", [True, False])
def test_the_blocks_of_a_deleted_account_are_erased_and_not_undone(
    fediverse, peer, dora, bob, is_sharing
):
    accounts.update_profile(user_id=bob.id, federates=is_sharing)
    accounts.block(user_id=bob.id, target_id=account_of(dora).id)
    fediverse.run()
    assert SentBlock.objects.count() == 1

    accounts.delete_user(user_id=bob.id)
    fediverse.run()
    while prune_federation():
        pass

    assert peer.take_types() == (["Block", "Delete"] if is_sharing else [])
    assert SentBlock.objects.count() == 0


def test_each_inbox_gets_a_tweet_once_also_in_slices(fediverse, peer, alice, post, monkeypatch):
    monkeypatch.setattr(queueing, "SLICE_SIZE", 2)
    people = [Person(peer, name, endpoints=None) for name in ("emil", "fay")]
    for person in (*people, Person(peer, "gus")):
        fediverse.follow(person, alice)
    peer.received.clear()

    post()
    event = OutboxEvent.objects.get(routing_key="tweet.created")
    handlers.publish_tweets([decode(event.routing_key, event.body)])  # the worker gets it again
    fediverse.run()

    paths = ["/inbox", *(f"{person.path}/inbox" for person in people)]
    assert sorted(request.path for request in peer.received) == sorted(paths)


def test_a_second_repost_arrives_after_the_undo_of_the_first(fediverse, peer, as_alice, post):
    path = f"/tweet/{post()}/repost"
    as_alice.post(path)
    fediverse.run()

    as_alice.delete(path)
    as_alice.post(path)
    fediverse.run()

    assert peer.take_types() == ["Create", "Announce", "Undo", "Announce"]


def test_a_backlog_of_mixed_events_is_queued_in_one_statement(fediverse, peer, as_alice, post):
    ids = []
    for number in range(5):
        ids.append(post(f"Tweet {number}"))
        as_alice.post(f"/tweet/{ids[-1]}/like")

    with CaptureQueriesContext(connection) as queries:
        drain()

    assert sum('INTO "federation_delivery"' in query["sql"] for query in queries) == 1
    fediverse.run()
    assert [create["object"]["id"] for create in peer.take()] == [tweet_uri(id) for id in ids]

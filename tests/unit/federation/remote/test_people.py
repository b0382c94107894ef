"""Remote people as accounts: their handles, profiles and avatars, and where they are left out."""

from datetime import timedelta

import pytest
from django.db.models import F

from accounts import services as accounts
from accounts.models import Block, Follow, User
from accounts.selectors.totals import count_totals
from common.fediverse.ids import tweet_uri, user_uri
from common.ids import new_id
from federation.models import Actor, Lane
from grpc_services.clients import remote_people
from moderation.models import Case
from notifications.models import Notification
from tests.support.features import jobs
from tests.support.features.federating import HOST, account_of
from tests.support.samples.media import photo
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person
from tweets.models import Tweet


@pytest.mark.core
def test_a_profile_is_plain_text_with_our_copy_of_the_avatar(fediverse, peer, alice, api):
    peer.routes["/a.jpg"] = respond(200, photo())
    dora = Person(
        peer,
        "Dora",
        name="Do\u202era",
        summary="<p>Hi<script>x</script></p>",
        icon={"url": f"{peer.url}/a.jpg"},
    )
    fediverse.follow(dora, alice)

    user = api.get(f"/users/{dora.handle.lower()}").json()["user"]
    assert (user["username"], user["display_name"], user["bio"]) == (dora.handle, "Dora", "Hi")
    assert user["url"] == f"{peer.url}/@Dora"
    assert user["avatar_url"].startswith("/media/files/")

    fediverse.set_rule(peer, "noop", reject_media=True)
    assert not account_of(dora).avatar
    fediverse.lift_rules()
    assert account_of(dora).avatar


@pytest.mark.parametrize(
    "route", [respond(404), respond(200, b"<svg/>")], ids=["missing", "no image"]
)
def test_a_bad_avatar_is_left_out(fediverse, peer, dora, alice, route):
    peer.routes["/a.jpg"], dora.document["icon"] = route, f"{peer.url}/a.jpg"

    fediverse.follow(dora, alice)

    assert (account_of(dora).avatar, Lane.objects.count()) == ("", 0)


def test_a_profile_is_read_again_on_update_and_after_a_day(fediverse, dora, alice):
    fediverse.follow(dora, alice)
    dora.document["name"] = "Second"
    fediverse.send(dora, "Update", dora.document | {"name": "Only in the activity"})
    dora.document["name"] = "Third"
    fediverse.follow(dora, alice)
    assert account_of(dora).display_name == "Second"

    Actor.objects.update(fetched_at=F("fetched_at") - timedelta(1))
    fediverse.follow(dora, alice)

    assert account_of(dora).display_name == "Third"


def test_a_person_whom_their_server_suspends_is_hidden_meanwhile(fediverse, dora, alice):
    fediverse.follow(dora, alice)
    for is_suspended in (True, False):
        dora.document["suspended"] = is_suspended
        fediverse.send(dora, "Update", dora.uri)
        assert account_of(dora).is_active is not is_suspended


@pytest.mark.core
def test_a_deleted_person_takes_their_follows_and_likes_along(fediverse, dora, alice, post):
    fediverse.follow(dora, alice)
    fediverse.send(dora, "Like", tweet_uri(post()))

    fediverse.send(dora, "Delete", dora.uri)

    assert (
        User.objects.get().num_followers,
        Tweet.objects.get().num_likes,
        Actor.objects.count(),
    ) == (0, 0, 0)


@pytest.mark.parametrize("is_confirmed", [True, False])
def test_a_handle_on_another_host_needs_both_hosts(fediverse, peer, dora, alice, is_confirmed):
    other = fediverse.add_peer()
    peer.add_webfinger("dora", dora.uri, subject=f"dora@{other.host}")
    other.add_webfinger("dora", dora.uri if is_confirmed else f"{other.url}/somebody")

    fediverse.send(dora, "Follow", user_uri(alice.id))

    assert [follow.follower.handle for follow in Follow.objects.all()] == [
        f"dora@{other.host}"
    ] * is_confirmed
    fediverse.set_rule(other)
    assert list(User.objects.active()) == [alice]


def test_nobody_gets_a_handle_on_our_host(fediverse, peer, dora, alice, results):
    peer.add_webfinger("dora", dora.uri, subject=f"alice@{HOST}")

    fediverse.send(dora, "Follow", user_uri(alice.id))

    assert results() == {"bad_url": 1}


def test_the_new_owner_of_a_handle_inherits_nothing(fediverse, peer, dora, alice, post):
    fediverse.follow(dora, alice)
    old_id = account_of(dora).id
    successor = Person(peer, "dora")

    fediverse.send(successor, "Like", tweet_uri(post()))
    fediverse.send(dora, "Update", dora.uri)

    assert account_of(successor).num_following == 0
    assert Follow.objects.get().follower.handle == f"lost-handle.{old_id}@{peer.host}"
    assert fediverse.get(tweet_uri(post(visibility="followers")), successor).status_code == 404


def test_a_remote_person_is_no_member(fediverse, dora, alice, as_alice, api):
    fediverse.follow(dora, alice)
    account = account_of(dora)
    account.set_password("pass123")
    account.save()
    message = {"content": "hi", "visibility": "mentioned", "recipient_ids": [str(account.id)]}

    assert (
        api.post("/users/login", {"email": account.email, "password": "pass123"}).status_code == 401
    )
    assert count_totals()["num_users"] == 1
    assert as_alice.get("/search/users", {"q": account.username}).json()["users"] == []
    assert as_alice.post("/follow", {"following_id": str(account.id)}).json()["follow"] is None
    assert as_alice.post("/tweet", message).status_code == 200


def test_a_remote_person_gets_no_notifications(fediverse, dora, alice, as_alice, post):
    id = post()
    accounts.update_profile(user_id=alice.id, locked=True)
    fediverse.send(dora, "Follow", user_uri(alice.id))
    fediverse.send(dora, "Announce", tweet_uri(id))
    person_id = account_of(dora).id

    accounts.accept_request(user_id=alice.id, target_id=person_id)
    as_alice.patch(f"/tweet/{id}", {"content": "edited"})
    accounts.suspend(user_id=person_id, moderator="mona")
    fediverse.run()

    assert set(Notification.objects.values_list("user_id", flat=True)) == {alice.id}


def test_a_long_handle_can_be_muted_reported_and_exported(fediverse, peer, alice, as_alice, post):
    person = Person(peer, "x" * 64)
    fediverse.follow(person, alice)

    as_alice.post(f"/users/{person.handle}/mute")
    fediverse.send(person, "Like", tweet_uri(post()))
    as_alice.post("/reports", {"username": person.handle, "reason": "spam"})

    assert as_alice.get("/users/me/notifications").json()["notifications"] == []
    assert Case.objects.get().username == person.handle
    assert f"\n{person.handle}," in jobs.export(as_alice).read("muted_accounts.csv").decode()


def test_an_import_blocks_the_remote_people_whom_the_site_knows(fediverse, as_alice):
    profile = remote_people.RemoteProfile("https://a.example/", "", "", (), False, False)
    remote_people.save_user(profile, user_id=new_id(), handle="Emil@a.example")

    jobs.start_import(as_alice, b"emil@a.example\nfay@a..example\n", name="blocked_accounts.csv")
    jobs.run_jobs()

    assert Block.objects.get().target.handle == "Emil@a.example"

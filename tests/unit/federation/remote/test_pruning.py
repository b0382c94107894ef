"""Remote posts and people that nobody here has touched are deleted."""

from datetime import timedelta

import pytest
from django.db.models import F

from accounts import services as accounts
from accounts.models import User
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Actor, ReceivedActivity
from federation.services.remote.unused_people import prune_people
from tests.support.features.federating import account_of, tweet_of
from tweets.models import Gap, RemoteTweet, Tweet
from tweets.services import remove_tweets
from tweets.services.remote_pruning import prune_remote_posts


@pytest.fixture
def wait(fediverse):
    """Lets some days pass for pruning."""

    def wait(days):
        fediverse.run()
        RemoteTweet.objects.update(check_at=F("check_at") - timedelta(days))
        Actor.objects.update(
            **{name: F(name) - timedelta(days) for name in ("kept_at", "fetched_at")}
        )
        for _ in range(3):
            prune_remote_posts()
        prune_people()
        fediverse.run()

    return wait


def test_an_untouched_thread_goes_with_its_strangers_and_can_return(
    fediverse, dora, emil, follow, wait
):
    root = emil.note("#snow")
    deleted = fediverse.publish(dora, inReplyTo=root["id"])
    fediverse.publish(dora, inReplyTo=deleted["id"])
    fediverse.send(dora, "Delete", deleted["id"])
    wait(29)
    assert Tweet.objects.count() == 2

    wait(2)

    assert (Tweet.objects.count(), Gap.objects.count(), account_of(dora).num_tweets) == (0, 0, 0)
    assert User.objects.exclude(handle=None).get().id == Actor.objects.get(uri=dora.uri).id
    assert fediverse.look_up(root["id"]).tweet_id == tweet_of(root).id


def test_a_deleted_post_leaves_no_record_of_its_reposts(fediverse, dora, emil, follow):
    note = emil.note()
    fediverse.send(dora, "Announce", note["id"])
    assert ReceivedActivity.objects.count() == 1

    remove_tweets([tweet_of(note).id])
    fediverse.run()

    assert not ReceivedActivity.objects.exists()


@pytest.mark.parametrize(
    "action", ["like", "bookmark", "repost", "reply", "quote", "report", "draft"]
)
def test_a_touched_post_stays_with_its_ancestors(
    fediverse, dora, emil, follow, as_alice, wait, action
):
    id = str(tweet_of(fediverse.publish(dora, inReplyTo=emil.note()["id"])).id)
    requests = {
        "reply": (f"/tweet/{id}/reply", {"content": "yes"}),
        "quote": ("/tweet", {"quote_of": id, "content": "look"}),
        "report": (
            "/reports",
            {"user_id": str(account_of(dora).id), "tweet_ids": [id], "reason": "spam"},
        ),
        "draft": ("/users/me/drafts", {"reply_to": id, "parts": [{"content": "later"}]}),
    }
    assert as_alice.post(*requests.get(action, [f"/tweet/{id}/{action}"])).status_code == 200
    Tweet.objects.reposts().update(id=1)  # an old repost

    wait(31)

    assert Tweet.objects.exclude(url="").count() == 2


@pytest.mark.core
def test_received_posts_and_the_threads_of_members_stay(
    fediverse, dora, alice, follow, post, as_alice, wait
):
    fediverse.publish(dora, mentions=[user_uri(alice.id)])
    fediverse.publish(dora, to=user_uri(alice.id))
    fediverse.publish(dora, inReplyTo=dora.note(inReplyTo=tweet_uri(post()))["id"])
    fediverse.publish(dora, inReplyTo=(root := dora.note())["id"])
    as_alice.post(f"/tweet/{tweet_of(root).id}/reply", {"content": "beside it"})

    wait(31)

    assert Tweet.objects.exclude(url="").count() == 6


def test_a_remote_repost_keeps_a_post_only_while_it_is_new(fediverse, dora, emil, follow, wait):
    fediverse.send(dora, "Announce", emil.note()["id"])
    wait(31)
    assert Tweet.objects.reposts().update(id=1) == 1

    wait(31)

    assert not Tweet.objects.exists()


def test_a_deletion_is_remembered_for_90_days_and_a_removal_for_good(fediverse, dora, follow, wait):
    deleted, removed = fediverse.publish(dora), fediverse.publish(dora)
    fediverse.send(dora, "Delete", deleted["id"])
    remove_tweets([tweet_of(removed).id], by_moderator=True)
    wait(89)
    assert RemoteTweet.objects.count() == 2

    wait(2)

    assert RemoteTweet.objects.get().uri == removed["id"]


@pytest.mark.parametrize("tie", ["block", "mute", "mention", "like", "follow", "their block"])
def test_a_person_with_a_tie_stays(fediverse, dora, alice, post, wait, tie):
    id = fediverse.look_up(dora.uri).result_id
    ties = {
        "block": lambda: accounts.block(user_id=alice.id, target_id=id),
        "mute": lambda: accounts.mute(user_id=alice.id, target_id=id),
        "mention": lambda: post(f"@{dora.handle}"),
        "like": lambda: fediverse.send(dora, "Like", tweet_uri(post())),
        "follow": lambda: fediverse.follow(dora, alice),
        "their block": lambda: fediverse.send(dora, "Block", user_uri(alice.id)),
    }
    ties[tie]()

    wait(31)

    assert account_of(dora).id == Actor.objects.get().id


@pytest.mark.parametrize("kind", ["quote", "message", "mention"])
def test_a_draft_keeps_what_it_needs_until_it_is_deleted(fediverse, dora, as_alice, wait, kind):
    lookup = fediverse.look_up(dora.note()["id"])
    bodies = {
        "quote": {"parts": [{"content": "look", "quote_of": str(lookup.tweet_id)}]},
        "message": {"parts": [{"content": "hi"}], "recipient_ids": [str(lookup.result_id)]},
        "mention": {"parts": [{"content": f"@{dora.handle} hi"}]},
    }
    id = as_alice.post("/users/me/drafts", bodies[kind]).json()["draft"]["id"]
    wait(31)
    assert (Actor.objects.exists(), Tweet.objects.exists()) == (True, kind == "quote")

    as_alice.delete(f"/users/me/drafts/{id}")
    wait(31)

    assert (Actor.objects.exists(), Tweet.objects.exists()) == (False, False)

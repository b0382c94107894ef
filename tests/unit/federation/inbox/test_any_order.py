"""Any order and repetition of one actor's signed requests ends in the same state."""

import random
import time
from email.utils import formatdate

import pytest

from accounts import services as accounts
from accounts.models import Follow
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Incoming
from tests.support.features.federating import account_of
from tests.support.servers.peers import edit_of
from tweets.models import Tweet


def list_activities(dora, emil, alice, follow, tweet_id):
    """Returns a day of dora's, in its true order."""
    edited, deleted = dora.note("draft"), dora.note("deleted")
    thread = [dora.note("one", to=dora.followers)]
    for text in ("two", "three"):
        thread.append(dora.note(text, to=dora.followers, inReplyTo=thread[-1]["id"]))
    message, misdirected = (dora.note(text, to=user_uri(alice.id)) for text in ("message", "oops"))
    reposted_uri = emil.note("reposted")["id"]
    undone = [
        dora.activity("Like", tweet_uri(tweet_id)),
        dora.activity("Announce", reposted_uri),
        dora.activity("Announce", tweet_uri(tweet_id)),
        dora.activity("Follow", user_uri(alice.id)),
    ]
    reused = dora.activity("Announce", emil.note("reposted again")["id"])
    return [
        dora.activity("Accept", follow),
        *(
            dora.activity("Create", note)
            for note in (edited, deleted, *thread, message, misdirected)
        ),
        dora.activity("Create", dora.note("reply", inReplyTo=tweet_uri(tweet_id))),
        dora.activity("Update", edit_of(edited, content="better")),
        dora.activity("Update", edit_of(edit_of(edited), content="final")),
        dora.activity("Update", edit_of(deleted)),
        dora.activity("Delete", deleted["id"]),
        dora.activity("Update", edit_of(misdirected, to=emil.uri)),
        *undone,
        *(dora.activity("Undo", activity) for activity in undone),
        dora.activity("Like", tweet_uri(tweet_id)),
        dora.activity("Announce", reposted_uri),
        reused,
        dora.activity("Undo", reused),
        reused,
    ]


@pytest.mark.parametrize("seed", range(6))
def test_shuffled_and_repeated_activities_end_in_the_same_state(
    fediverse, peer, dora, emil, alice, as_alice, post, seed
):
    accounts.follow(follower_id=alice.id, following_id=fediverse.look_up(dora.uri).result_id)
    fediverse.run()
    activities = list_activities(dora, emil, alice, peer.take()[0], post("ours"))
    requests = [*enumerate(activities, start=int(time.time()) - 100)]  # one in each second
    generator = random.Random(seed)
    if seed:
        requests += generator.choices(requests, k=10)
        generator.shuffle(requests)

    # The number keeps the inbox from merging a repetition with a request that still waits.
    for number, (signed_at, activity) in enumerate(requests):
        date = {"date": formatdate(signed_at, usegmt=True)}
        assert fediverse.post(dora, activity | {"number": number}, date).status_code == 202
        if generator.random() < 0.2:
            fediverse.run()
    fediverse.run()

    tweets = {
        tweet.id: tweet
        for tweet in Tweet.objects.tweets()
        if as_alice.get(f"/tweet/{tweet.id}").status_code == 200
    }
    state = [
        (
            tweet.content,
            tweet.parent_id and tweets[tweet.parent_id].content,
            tweet.num_likes,
            tweet.num_reposts,
        )
        for tweet in tweets.values()
    ]
    assert sorted(state) == [
        ("final", None, 0, 0),
        ("message", None, 0, 0),
        ("one", None, 0, 0),
        ("ours", None, 1, 0),
        ("reply", "ours", 0, 0),
        ("reposted", None, 0, 1),
        ("reposted again", None, 0, 1),
        ("three", "two", 0, 0),
        ("two", "one", 0, 0),
    ]
    assert (Follow.objects.get().follower_id, account_of(dora).num_tweets) == (alice.id, 5)
    assert not Incoming.objects.exists()

"""Pixelfed repeats the id of an activity that it has undone. The signed times tell them apart."""

import time
from datetime import timedelta
from email.utils import formatdate
from itertools import permutations

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import Block, Follow
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Incoming, ReceivedActivity
from tests.support.features.federating import account_of
from tweets.models import Tweet

DO, UNDO = "do", "undo"


class Story:
    """One activity of dora and its `Undo`, which she sends again and again."""

    def __init__(self, fediverse, dora, type, object_uri):
        self._fediverse, self._dora, self._start = fediverse, dora, time.time() - 600
        self.activity = dora.activity(type, object_uri)
        self.undo = dora.activity("Undo", self.activity)

    def post(self, step, second):
        date = formatdate(self._start + second, usegmt=True)
        activity = self.activity if step == DO else self.undo
        assert self._fediverse.post(self._dora, activity, {"date": date}).status_code == 202

    def play(self, *steps):
        """Delivers each step as signed in its second. Returns whether the activity is in force."""
        for step in steps:
            self.post(*step)
            self._fediverse.run()
        count = {
            "Follow": Follow.objects.filter(follower__handle=self._dora.handle).count(),
            "Block": Block.objects.count(),
            "Like": sum(tweet.num_likes for tweet in Tweet.objects.tweets()),
            "Announce": sum(tweet.num_reposts for tweet in Tweet.objects.tweets()),
        }[self.activity["type"]]
        assert ReceivedActivity.objects.filter(undone_at=None).count() == count
        return count == 1


@pytest.fixture
def following(fediverse, dora, alice):
    return Story(fediverse, dora, "Follow", user_uri(alice.id))


@pytest.fixture
def liking(fediverse, dora, post):
    return Story(fediverse, dora, "Like", tweet_uri(post()))


@pytest.fixture(params=["Follow", "Block", "Like", "Announce", "remote Announce"])
def story(request, fediverse, dora, alice, post):
    type = request.param.split()[-1]
    uri = user_uri(alice.id) if type in ("Follow", "Block") else tweet_uri(post())
    if request.param != type:
        fediverse.follow_remote(alice, dora)
        uri = dora.note()["id"]
    return Story(fediverse, dora, type, uri)


def test_an_undone_id_counts_again_and_is_undone_again(story):
    assert story.play((DO, 1), (UNDO, 2), (DO, 3))
    assert story.play((UNDO, 2), (DO, 1))
    assert not story.play((UNDO, 4), (DO, 3), (DO, 1))
    assert story.play((DO, 5))


@pytest.mark.parametrize("is_embedded", [True, False])
def test_an_undo_that_came_first_cancels_one_request(story, is_embedded):
    if not is_embedded:
        story.undo["object"] = story.activity["id"]

    assert not story.play((UNDO, 1), (DO, 2), (DO, 2))  # a retry is signed after its `Undo`
    assert story.play((DO, 3))


def test_the_second_follow_is_accepted(following, peer):
    following.play((DO, 1), (UNDO, 2), (DO, 3))

    assert peer.take_types() == ["Accept", "Accept"]


@pytest.mark.parametrize("steps", [*permutations([(DO, 1), (UNDO, 2), (DO, 3)])], ids=str)
def test_the_order_of_arrival_does_not_matter(liking, steps):
    assert liking.play(*steps)


@pytest.mark.parametrize(
    "steps",
    [
        [(DO, 1), (UNDO, 2), (DO, 2)],
        [(DO, 1), (UNDO, 2), (DO, 3), (UNDO, 3)],
        [(DO, 1), (UNDO, 2), (UNDO, 4), (DO, 3)],
        [(DO, 3), (UNDO, 2), (DO, 3)],
    ],
    ids=["same second", "undo in the same second", "late second activity", "late retry"],
)
def test_an_undo_wins_unless_a_second_request_is_later(liking, steps):
    assert not liking.play(*steps)


def test_an_undo_with_a_made_up_id_may_be_repeated_too(following):
    following.undo["object"] = following.activity | {"id": following.activity["id"] + "/made-up"}

    assert following.play((DO, 1), (UNDO, 2), (UNDO, 2), (DO, 3), (UNDO, 2))
    assert not following.play((UNDO, 4), (UNDO, 6), (DO, 5))


def test_a_repeated_undo_without_an_id_spares_a_later_activity(liking):
    liking.undo["object"] = liking.activity | {"id": None}
    liking.play((DO, 1), (UNDO, 2))
    liking.activity["id"] += "/second"

    assert liking.play((DO, 3), (UNDO, 2))


@pytest.mark.parametrize("is_undone", [False, True], ids=["replaced", "undone"])
def test_the_retry_of_an_old_follow_does_not_displace_a_new_one(
    fediverse, dora, alice, following, is_undone
):
    following.play((DO, 1), *[(UNDO, 2)] * is_undone)
    new_follow = fediverse.send(dora, "Follow", user_uri(alice.id))
    following.play((DO, 700))

    fediverse.send(dora, "Undo", new_follow)

    assert not following.play()


def test_a_rejected_follow_counts_again(fediverse, peer, dora, alice, following):
    fediverse.look_up(dora.uri)
    accounts.block(user_id=alice.id, target_id=account_of(dora).id)
    assert not following.play((DO, 1))
    accounts.unblock(user_id=alice.id, target_id=account_of(dora).id)

    assert not following.play((DO, 1))
    assert following.play((DO, 2))
    assert peer.take_types()[-1] == "Accept"


def test_a_row_of_release_0_5_counts_again_after_its_undo(liking):
    liking.play((DO, 1), (UNDO, 2))
    undone_at = timezone.now() - timedelta(seconds=300)
    ReceivedActivity.objects.update(signed_at=None, undo_signed_at=None, undone_at=undone_at)

    assert not liking.play((DO, 1))
    assert liking.play((DO, 500))


@pytest.mark.parametrize("step", [DO, UNDO])
def test_a_request_without_a_signed_time_can_only_undo(fediverse, liking, step):
    liking.play((DO, 1), (UNDO, 2), *[(DO, 3)] * (step == UNDO))
    liking.post(step, 4)
    Incoming.objects.update(signed_at=None)  # as release 0.5.0 stored it

    fediverse.run()

    assert not liking.play()

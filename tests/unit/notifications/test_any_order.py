"""The notifications equal the facts, in whatever order events are handled, and how often."""

import random
from contextlib import suppress
from typing import Any

import pytest
from django.db.models import Count, Max, Q, QuerySet
from django.test import TestCase
from hypothesis import Phase, given
from hypothesis import strategies as st

from accounts import services as accounts
from accounts.models import Block, Follow, FollowRequest, Mute, User
from common.errors import NotFound, ServiceError
from common.http.revocation import revocations
from common.redis.client import redis_client
from deploy.local import claims
from messaging.models import OutboxEvent
from notifications import services
from notifications.handlers import WORKER as NOTIFICATIONS
from notifications.models import Group, Inbox, Notification, State
from tests.support.deliveries import Backlog, shufflers
from tests.support.examples import scaled_examples
from tests.support.factories import UserFactory
from tests.unit.notifications.facts import implied, stored
from tweets import services as tweets
from tweets.handlers import WORKER as TWEETS
from tweets.models import Like, Tweet
from upkeep.auditing.notifications import CHECK as AUDIT

WORKERS = (TWEETS, NOTIFICATIONS)
NAMES = ("alice", "bob", "carol", "dora")  # dora's account is locked
person = st.integers(0, len(NAMES) - 1)
which = st.integers(0, 9)

# Those that end something are rarer, so that something is left.
ACTIONS = (
    *("post", "reply", "quote", "like", "repost", "edit") * 4,
    *("follow", "accept") * 3,
    *(
        "unlike",
        "undo_repost",
        "delete",
        "unfollow",
        "refuse",
        "unblock",
        "unmute",
        "restore",
        "read",
    )
    * 2,
    *("block", "mute", "suspend", "leave"),
)
action = st.tuples(st.sampled_from(ACTIONS), person, which)
handling = st.tuples(st.just("handle_some"), shufflers)
actions = st.lists(st.one_of(action, action, action, handling), min_size=10, max_size=40)


class Scenario:
    """Four people and what they do."""

    def __init__(self) -> None:
        claims.empty_redis(redis_client())
        revocations.reset()
        for model in (
            *(Notification, Group, Inbox, OutboxEvent, Like, Tweet),
            *(Follow, FollowRequest, Block, Mute, User),
        ):
            model.objects.all().delete()
        self.ids = [UserFactory.create(username=n, locked=n == "dora").id for n in NAMES]
        self.backlog = Backlog(*WORKERS)
        for who in range(len(NAMES)):
            self.post(who, who + 1)

    def do(self, action: tuple[Any, ...]) -> None:
        name, *arguments = action
        with suppress(ServiceError):  # of the suspended, the blocked, or about what is gone
            getattr(self, name)(*arguments)

    def post(self, who: int, number: int) -> None:
        tweets.post_tweet(user_id=self.ids[who], content=f"hello @{NAMES[number % len(NAMES)]}")

    def reply(self, who: int, number: int) -> None:
        tweet = pick(Tweet.objects.tweets(), number)
        tweets.reply(user_id=self.ids[who], parent_id=tweet.id, content="@alice hi")

    def quote(self, who: int, number: int) -> None:
        tweet = pick(Tweet.objects.tweets(), number)
        tweets.post_tweet(user_id=self.ids[who], quote_of=tweet.id, content="@alice look")

    def edit(self, who: int, number: int) -> None:
        """Mentions one person in place of another."""
        tweet = pick(Tweet.objects.tweets(), number)
        tweets.edit_tweet(tweet_id=tweet.id, user_id=tweet.user_id, content=f"hi @{NAMES[who]}")

    def delete(self, _: int, number: int) -> None:
        tweets.remove_tweets([pick(Tweet.objects.tweets(), number).id])

    def like(self, who: int, number: int) -> None:
        tweets.like(user_id=self.ids[who], tweet_id=pick(Tweet.objects.tweets(), number).id)

    def unlike(self, _: int, number: int) -> None:
        like = pick(Like.objects.all(), number)
        tweets.unlike(user_id=like.user_id, tweet_id=like.tweet_id)

    def repost(self, who: int, number: int) -> None:
        tweets.repost(user_id=self.ids[who], tweet_id=pick(Tweet.objects.tweets(), number).id)

    def undo_repost(self, _: int, number: int) -> None:
        entry = pick(Tweet.objects.reposts(), number)
        tweets.undo_repost(user_id=entry.user_id, tweet_id=entry.repost_of_id)

    def follow(self, who: int, number: int) -> None:
        accounts.follow(follower_id=self.ids[who], following_id=self._other(number))

    def unfollow(self, _: int, number: int) -> None:
        follow = pick(Follow.objects.all(), number)
        accounts.unfollow(follower_id=follow.follower_id, following_id=follow.following_id)

    def accept(self, _: int, number: int) -> None:
        request = pick(FollowRequest.objects.all(), number)
        accounts.accept_request(user_id=request.target_id, target_id=request.user_id)

    def refuse(self, _: int, number: int) -> None:
        request = pick(FollowRequest.objects.all(), number)
        accounts.refuse_request(user_id=request.target_id, target_id=request.user_id)

    def block(self, who: int, number: int) -> None:
        accounts.block(user_id=self.ids[who], target_id=self._other(number))

    def unblock(self, _: int, number: int) -> None:
        block = pick(Block.objects.all(), number)
        accounts.unblock(user_id=block.user_id, target_id=block.target_id)

    def mute(self, who: int, number: int) -> None:
        accounts.mute(user_id=self.ids[who], target_id=self._other(number))

    def unmute(self, _: int, number: int) -> None:
        mute = pick(Mute.objects.all(), number)
        accounts.unmute(user_id=mute.user_id, target_id=mute.target_id)

    def suspend(self, who: int, _: int) -> None:
        accounts.suspend(user_id=self.ids[who])

    def restore(self, _: int, number: int) -> None:
        accounts.restore(user_id=pick(User.objects.exclude(suspended_at=None), number).id)

    def leave(self, who: int, _: int) -> None:
        accounts.delete_user(user_id=self.ids[who])

    def read(self, who: int, _: int) -> None:
        newest = pick(Notification.objects.filter(user_id=self.ids[who]).order_by("-id"), 0)
        services.mark_read(user_id=self.ids[who], up_to=newest.id)

    def handle_some(self, chance: random.Random) -> None:
        self.backlog.handle_some(chance)

    def _other(self, number: int) -> int:
        return self.ids[number % len(NAMES)]


def pick(rows: QuerySet[Any], number: int) -> Any:
    """One of the rows. Raises `NotFound` if there is none."""
    found = list(rows if rows.ordered else rows.order_by("id"))
    if not found:
        raise NotFound("there is none")
    return found[number % len(found)]


def expect_facts() -> None:
    assert stored() == implied()
    expect_counters()
    assert [found for page in AUDIT.find() for found in page.findings] == []


def expect_counters() -> None:
    """Groups and inboxes count the shown notifications."""
    shown = Q(state=State.SHOWN)
    rows = Notification.objects.values("group")
    counted = rows.annotate(shown=Count("id", filter=shown), newest=Max("id", filter=shown))
    groups = Group.objects.values_list("id", "num_shown", "newest_id")
    assert {*groups} == {*counted.values_list("group", "shown", "newest")}
    for inbox in Inbox.objects.all():
        unread = Notification.objects.filter(shown, user_id=inbox.user_id, id__gt=inbox.read_up_to)
        assert inbox.num_unread == unread.count()


@pytest.mark.core
@given(actions=actions, chance=shufflers)
@scaled_examples(0.3)
def test_handling_in_any_order_ends_with_the_facts(
    db: None, actions: list[tuple[Any, ...]], chance: random.Random
) -> None:
    with TestCase.captureOnCommitCallbacks(execute=True):
        scenario = Scenario()
    for action in actions:
        with TestCase.captureOnCommitCallbacks(execute=True):  # they invalidate the cache
            scenario.do(action)
    scenario.backlog.handle_all(chance)
    expect_facts()


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@given(actions=actions, chances=st.tuples(shufflers, shufflers))
# no shrinking: a race may not happen again
@scaled_examples(0.2, phases=[Phase.reuse, Phase.generate])
def test_two_workers_at_once_end_with_the_facts(
    actions: list[tuple[Any, ...]], chances: tuple[random.Random, random.Random]
) -> None:
    """Both handle all messages, each in an order of its own, and start at the same moment."""
    scenario = Scenario()
    for action in actions:
        scenario.do(action)
    scenario.backlog.handle_all_at_once(chances)
    expect_facts()

"""Random actions of three users whose events arrive late, twice and out of order."""

import random
from typing import Any

from django.test import TestCase
from hypothesis import strategies as st

from accounts.models import Follow, TagFollow, User
from accounts.services import accept_open_requests
from common.http.revocation import revocations
from common.redis.client import redis_client
from deploy.local import claims
from messaging.models import OutboxEvent
from messaging.worker import Delivery
from tests.support.deliveries import shufflers
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person, deliver, pending
from tweets.models import Tweet, TweetTag

NAMES = ["alice", "bob", "carol"]
TAGS = ["cats", "dogs"]

person = st.integers(0, len(NAMES) - 1)
tweet_index = st.integers(0, 50)
tag = st.sampled_from(TAGS)
content = st.sampled_from(["hello", "hello @alice @bob", "hello @carol", "#cats", "#cats #dogs"])
visibility = st.sampled_from(["public", "public", "unlisted", "followers", "mentioned"])


def _requests(
    target: str, number: st.SearchStrategy[int], *calls: str
) -> st.SearchStrategy[tuple[Any, ...]]:
    """Returns a strategy in which a user sends one of `calls` about a tweet or another user."""
    return st.tuples(st.just(f"act_on_{target}"), person, st.sampled_from(calls), number)


KINDS = [
    st.tuples(st.just("post"), person, content, visibility),
    st.tuples(st.just("reply"), person, tweet_index, visibility),
    st.tuples(st.just("quote"), person, tweet_index),
    st.tuples(st.just("edit"), tweet_index, content),
    st.tuples(st.just("delete"), tweet_index),
    _requests("tweet", tweet_index, "POST /tweet/{}/repost", "DELETE /tweet/{}/repost"),
    st.tuples(st.just("follow"), person, person),
    st.tuples(st.just("unfollow"), person, person),
    st.tuples(st.just("follow_tag"), person, tag),
    st.tuples(st.just("unfollow_tag"), person, tag),
    _requests("person", person, "POST /users/{}/block", "DELETE /users/{}/block"),
    _requests("person", person, "POST /users/{}/mute", "DELETE /users/{}/mute"),
    _requests("person", person, "DELETE /users/me/followers/{}"),
    st.one_of(
        st.tuples(st.just("lock"), person, st.booleans()),
        _requests(
            "person",
            person,
            "POST /users/me/follow-requests/{}",
            "DELETE /users/me/follow-requests/{}",
        ),
    ),
]


@st.composite
def some_actions(draw: st.DrawFn, *others: st.SearchStrategy[Any]) -> list[tuple[Any, ...]]:
    """Draws actions of only a few kinds, since bugs need several of a kind in a row."""
    kinds = draw(st.randoms(use_true_random=True)).sample(KINDS, 4)
    common_actions = [
        KINDS[0],
        st.tuples(st.just("read"), person),
        st.tuples(st.just("catch_up")),
        st.tuples(st.just("deliver_some"), shufflers),
    ]
    return draw(st.lists(st.one_of(*kinds, *common_actions, *others), min_size=15, max_size=40))


class Scenario:
    """Three users who follow each other and a hashtag."""

    def __init__(self) -> None:
        claims.empty_redis(redis_client())
        revocations.reset()
        for model in (OutboxEvent, Tweet, TweetTag, Follow, TagFollow, User):
            model.objects.all().delete()
        self.people = [Person(UserFactory.create(username=name)) for name in NAMES]
        self.waiting: list[Delivery] = []
        with TestCase.captureOnCommitCallbacks(execute=True):  # callbacks invalidate the cache
            for someone in self.people:
                someone.follow_tag(TAGS[0])
                for other in self.people:
                    if other is not someone:
                        someone.follow(other)
            self.deliver_the_rest()

    def do(self, action: tuple[Any, ...]) -> None:
        name, *arguments = action
        with TestCase.captureOnCommitCallbacks(execute=True):
            getattr(self, name)(*arguments)

    def post(self, actor: int, content: str = "hello", visibility: str = "public") -> None:
        self.people[actor].post(content, visibility=visibility)

    def reply(self, actor: int, number: int, visibility: str) -> None:
        if tweet := self._tweet(number):
            body = {"content": "so it is", "visibility": visibility}
            _check(self.people[actor].client.post(f"/tweet/{tweet.id}/reply", body))

    def quote(self, actor: int, number: int) -> None:
        if tweet := self._tweet(number):
            body = {"content": "look", "quote_of": str(tweet.id)}
            _check(self.people[actor].client.post("/tweet", body))

    def edit(self, number: int, content: str) -> None:
        if tweet := self._tweet(number):
            response = self._author(tweet).client.patch(f"/tweet/{tweet.id}", {"content": content})
            # a block forbids editing a direct message
            may_be_blocked = tweet.visibility == "mentioned"
            assert response.status_code in ((200, 403) if may_be_blocked else (200,)), response.text

    def delete(self, number: int) -> None:
        if tweet := self._tweet(number):
            self._author(tweet).delete(tweet.id)

    def act_on_tweet(self, actor: int, call: str, number: int) -> None:
        if tweet := self._tweet(number):
            self._send(actor, call, tweet.id)

    def act_on_person(self, actor: int, call: str, target: int) -> None:
        if actor != target:
            self._send(actor, call, self.people[target].id)

    def follow(self, actor: int, target: int) -> None:
        if actor != target:
            body = {"following_id": str(self.people[target].id)}
            _check(self.people[actor].client.post("/follow", body))

    def unfollow(self, actor: int, target: int) -> None:
        self._send(actor, "DELETE /follow/{}", self.people[target].id)

    def lock(self, actor: int, locked: bool) -> None:
        _check(self.people[actor].client.patch("/users/me", {"locked": locked}))

    def follow_tag(self, actor: int, tag: str) -> None:
        self.people[actor].follow_tag(tag)

    def unfollow_tag(self, actor: int, tag: str) -> None:
        self.people[actor].unfollow_tag(tag)

    def read(self, actor: int) -> None:
        self.people[actor].feed(limit=2)

    def deliver_some(self, rng: random.Random) -> None:
        """Delivers some events in any order, some of them twice. The others come later."""
        self.waiting += pending()
        rng.shuffle(self.waiting)
        delivered = self.waiting[: rng.randint(0, len(self.waiting))]
        self.deliver(delivered + delivered[::2])
        redelivered = delivered[::3]
        self.waiting = self.waiting[len(delivered) :] + redelivered

    def catch_up(self) -> None:
        """Delivers all events, and lets every user read their feed."""
        self.deliver_the_rest()
        for actor in range(len(self.people)):
            self.read(actor)

    def deliver_the_rest(self) -> None:
        accept_open_requests()  # accounts that were unlocked accept their follow requests
        delivered, self.waiting = self.waiting + pending(), []
        while delivered:
            self.deliver(delivered)
            delivered = pending()  # published by the handlers

    def deliver(self, deliveries: list[Delivery]) -> None:
        deliver(deliveries)

    def _send(self, actor: int, call: str, id: int) -> None:
        method, path = call.split()
        _check(self.people[actor].client.generic(method, path.format(id)))

    def _tweet(self, number: int) -> Tweet | None:
        tweets = list(Tweet.objects.tweets().order_by("id"))
        return tweets[number % len(tweets)] if tweets else None

    def _author(self, tweet: Tweet) -> Person:
        return next(person for person in self.people if person.id == tweet.user_id)


def _check(response: Any) -> None:
    """Asserts a success or a refusal. A random action may be forbidden, or its tweet hidden."""
    assert response.status_code in (200, 204, 403, 404), response.content

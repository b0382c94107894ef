"""Users who act over HTTP, and delivery of events to the feed workers."""

import json
from collections.abc import Collection, Sequence
from dataclasses import replace
from itertools import groupby
from typing import Any

from django.utils import timezone
from rest_framework.test import APIClient

from accounts.auth import tokens
from accounts.models import Block, Follow, Mute, TagFollow, User
from common.database.transactions import aliases
from common.ids import MAX_ID
from feed.handlers import BULK, SLICES, WORKER
from grpc_services.clients.tweets import FOLLOWERS, PUBLIC, UNLISTED
from messaging.models import OutboxEvent
from messaging.worker import Delivery
from tweets.models import Tweet

WORKER_OF = {key: worker for worker in (WORKER, SLICES, BULK) for key in worker.handlers}


class Person:
    """A signed-in user."""

    def __init__(self, user: User) -> None:
        self.id = user.id
        self.username = user.username
        self.client = APIClient()
        self.client.credentials(HTTP_AUTHORIZATION=f"Bearer {tokens.issue(user).token}")

    def post(self, content: str = "hello", **options: Any) -> int:
        response = self.client.post("/tweet", {"content": content, **options})
        return int(self._ok(response)["tweet"]["id"])

    def reply(self, tweet_id: int, content: str = "so it is", **options: Any) -> int:
        response = self.client.post(f"/tweet/{tweet_id}/reply", {"content": content, **options})
        return int(self._ok(response)["tweet"]["id"])

    def edit(self, tweet_id: int, content: str, **options: Any) -> None:
        self._ok(self.client.patch(f"/tweet/{tweet_id}", {"content": content, **options}))

    def delete(self, tweet_id: int) -> None:
        self._ok(self.client.delete(f"/tweet/{tweet_id}"))

    def repost(self, tweet_id: int) -> None:
        self._ok(self.client.post(f"/tweet/{tweet_id}/repost"))

    def undo_repost(self, tweet_id: int) -> None:
        self._ok(self.client.delete(f"/tweet/{tweet_id}/repost"))

    def like(self, tweet_id: int) -> None:
        self._ok(self.client.post(f"/tweet/{tweet_id}/like"))

    def follow(self, other: Person) -> None:
        self._ok(self.client.post("/follow", {"following_id": str(other.id)}))

    def unfollow(self, other: Person) -> None:
        self._ok(self.client.delete(f"/follow/{other.id}"))

    def mute(self, other: Person) -> None:
        self._ok(self.client.post(f"/users/{other.id}/mute"))

    def mute_word(self, phrase: str, **fields: Any) -> str:
        """Mutes the phrase, and returns the API path of the new filter."""
        response = self.client.post("/users/me/filters", {"phrase": phrase, **fields})
        return f"/users/me/filters/{self._ok(response)['filter']['id']}"

    def make_list(self, *members: User, name: str = "Friends") -> int:
        list_id = self._ok(self.client.post("/users/me/lists", {"name": name}))["list"]["id"]
        for member in members:
            self._ok(self.client.post(f"/lists/{list_id}/members/{member.id}"))
        return int(list_id)

    def block(self, other: Person) -> None:
        self._ok(self.client.post(f"/users/{other.id}/block"))

    def follow_tag(self, tag: str) -> None:
        self._ok(self.client.post(f"/tags/{tag}/follow"))

    def unfollow_tag(self, tag: str) -> None:
        self._ok(self.client.delete(f"/tags/{tag}/follow"))

    def feed(self, **query: Any) -> dict[str, Any]:
        page: dict[str, Any] = self._ok(self.client.get("/feed", query))
        return page

    def feed_ids(self, **query: Any) -> list[int]:
        """Returns the tweet ids on one page of the feed."""
        return [int(tweet["id"]) for tweet in self.feed(**query)["tweets"]]

    def feed_entries(self, limit: int = 3) -> list[int]:
        """Returns the entries of the whole feed."""
        return [int(tweet.get("entry_id", tweet["id"])) for tweet in self.feed_tweets(limit)]

    def feed_tweets(self, limit: int) -> list[dict[str, Any]]:
        """Returns the tweets of the whole feed, following the cursors to its end."""
        tweets: list[dict[str, Any]] = []
        page = self.feed(limit=limit, cursor=str(MAX_ID))
        while True:
            tweets += page["tweets"]
            if page["next"] is None:
                return tweets
            page = self.feed(limit=limit, cursor=page["next"])

    def _ok(self, response: Any) -> Any:
        assert response.status_code in (200, 204), response.content
        return response.json() if response.content else None


def pending() -> list[Delivery]:
    """Returns the unpublished events, oldest first. Marks them as published."""
    rows: list[OutboxEvent] = []
    for using in aliases():
        waiting = OutboxEvent.objects.using(using).pending()
        rows += waiting
        waiting.order_by().update(published_at=timezone.now())
    rows.sort(key=lambda row: row.id)
    return [
        Delivery(
            tag=row.id,
            message_id=str(row.id),
            routing_key=row.routing_key,
            body=row.body.encode(),
        )
        for row in rows
        if row.routing_key in WORKER_OF
    ]


def deliver(deliveries: Sequence[Delivery]) -> None:
    """Delivers events to the handlers of the feed workers."""
    for worker, batch in groupby(deliveries, key=lambda delivery: WORKER_OF[delivery.routing_key]):
        assert worker.process(list(batch)) == set()


def deliver_again(deliveries: Sequence[Delivery]) -> None:
    """Delivers events with the redelivery flag set."""
    deliver([replace(delivery, is_repeated=True) for delivery in deliveries])


def deliver_all() -> None:
    while deliveries := pending():
        deliver(deliveries)


def expected_entries(user_id: int) -> list[int]:
    """Returns the entries that a user's feed shows according to the tables, newest first."""
    active = set(User.objects.filter(suspended_at=None).values_list("id", flat=True))
    follows = Follow.objects.filter(follower_id=user_id).values_list("following_id", flat=True)
    followed = {user_id, *active.intersection(follows)}
    tags = list(TagFollow.objects.filter(user_id=user_id).values_list("tag", flat=True))
    hidden = _blocked_or_muted(user_id)
    rows = Tweet.objects.in_bulk()

    def is_followed(entry: Tweet) -> bool:
        """Returns whether the user follows the author, the reposter or a hashtag of the entry."""
        words = entry.content.split() if entry.visibility == PUBLIC else []
        return entry.user_id in followed or any(f"#{tag}" in words for tag in tags)

    def is_shown(entry: Tweet) -> bool:
        tweet = rows.get(entry.repost_of_id or entry.id)
        if tweet is None:
            return False
        quoted = rows.get(tweet.quote_of or 0)
        authors = {entry.user_id, tweet.user_id}
        if not authors <= active or hidden & {*authors, quoted.user_id if quoted else 0}:
            return False
        return (
            tweet.visibility in (PUBLIC, UNLISTED)
            or (tweet.visibility == FOLLOWERS and tweet.user_id in followed)
            or user_id in {tweet.user_id, tweet.parent_user_id, *_mentioned(tweet)}
        )

    return sorted(
        (id for id, row in rows.items() if is_followed(row) and is_shown(row)), reverse=True
    )


def _blocked_or_muted(user_id: int) -> set[int]:
    """Returns the users whom the user blocks or mutes, and those who block the user."""
    return {
        *Block.objects.filter(user_id=user_id).values_list("target_id", flat=True),
        *Block.objects.filter(target_id=user_id).values_list("user_id", flat=True),
        *Mute.objects.filter(user_id=user_id).values_list("target_id", flat=True),
    }


def _mentioned(tweet: Tweet) -> Collection[int]:
    return {int(mention["user_id"]) for mention in json.loads(tweet.mentions or "[]")}

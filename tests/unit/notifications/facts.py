"""The notifications that the tables of tweets and accounts imply, computed without our own code."""

from collections.abc import Iterator
from typing import NamedTuple

from accounts.models import Block, Follow, FollowRequest, Mute, User
from common.ids import first_id_at
from messaging.codec import decode
from messaging.events import TweetEdited
from messaging.models import OutboxEvent
from notifications.models import Notification, State
from tweets.models import Like, Tweet
from tweets.text.entities import load_mentions


class NotificationKey(NamedTuple):
    recipient: int
    kind: str
    subject: int
    actor: int


def stored() -> set[NotificationKey]:
    rows = Notification.objects.filter(state=State.SHOWN)
    return {
        NotificationKey(*row)
        for row in rows.values_list("user_id", "kind", "group__subject_id", "actor_id")
    }


def implied() -> set[NotificationKey]:
    """Returns the expected notifications, except those that are hidden or muted."""
    active = set(User.objects.filter(suspended_at=None).values_list("id", flat=True))
    user_ids = set(User.objects.values_list("id", flat=True))
    blocks = set(Block.objects.values_list("user_id", "target_id"))
    mutes = set(Mute.objects.filter(hides_notifications=True).values_list("user_id", "target_id"))
    hidden = blocks | {(other, blocker) for blocker, other in blocks} | mutes
    return {
        key
        for key in (*_posts(), *_reactions(), *_edits(), *_follows())
        if key.recipient != key.actor
        and key.recipient in user_ids
        and key.actor in active
        and (key.recipient, key.actor) not in hidden
    }


def _posts() -> Iterator[NotificationKey]:
    for tweet in Tweet.objects.tweets():
        people = {mention.user_id: "mention" for mention in load_mentions(tweet.mentions)}
        if tweet.quote_user_id and _may_see(tweet.quote_user_id, tweet):
            people[tweet.quote_user_id] = "quote"
        if tweet.parent_user_id:
            people[tweet.parent_user_id] = "reply"
        for user_id, kind in people.items():
            yield NotificationKey(user_id, kind, tweet.id, tweet.user_id)


def _may_see(user_id: int, tweet: Tweet) -> bool:
    mentioned = {mention.user_id for mention in load_mentions(tweet.mentions)}
    return (
        tweet.visibility == "public"
        or user_id in (*mentioned, tweet.parent_user_id)
        or Follow.objects.filter(follower_id=user_id, following_id=tweet.user_id).exists()
    )


def _reactions() -> Iterator[NotificationKey]:
    authors = dict(Tweet.objects.tweets().values_list("id", "user_id"))
    for like in Like.objects.filter(tweet__in=authors):
        yield NotificationKey(authors[like.tweet_id], "like", like.tweet_id, like.user_id)
    for repost in Tweet.objects.filter(repost_of__in=authors):
        original = repost.repost_of_id or 0
        yield NotificationKey(authors[original], "repost", original, repost.user_id)


def _edits() -> Iterator[NotificationKey]:
    """Yields a notification for each user who reposted, quoted or replied before an edit.

    Users whom the edit newly mentions are left out.
    """
    for row in OutboxEvent.objects.filter(routing_key="tweet.edited"):
        edit = decode(row.routing_key, row.body.encode())
        assert isinstance(edit, TweetEdited)
        tweet = Tweet.objects.filter(id=edit.id).first()
        if tweet is None:
            continue
        for entry in Tweet.objects.filter(id__lt=first_id_at(edit.edited_at)):
            reacted_to = (entry.repost_of_id, entry.quote_of, entry.parent_id)
            is_notified = entry.user_id not in edit.mentioned_ids and _may_see(entry.user_id, tweet)
            if edit.id in reacted_to and is_notified:
                yield NotificationKey(entry.user_id, "edited", edit.id, edit.user_id)


def _follows() -> Iterator[NotificationKey]:
    """Yields follow notifications. If the account is locked, the accepted follower gets it."""
    locked = set(User.objects.filter(locked=True).values_list("id", flat=True))
    for follower, followed in Follow.objects.values_list("follower_id", "following_id"):
        if followed in locked:
            yield NotificationKey(follower, "follow_accepted", followed, followed)
        else:
            yield NotificationKey(followed, "follow", 0, follower)
    for requester_id, target_id in FollowRequest.objects.values_list("user_id", "target_id"):
        yield NotificationKey(target_id, "follow_request", requester_id, requester_id)

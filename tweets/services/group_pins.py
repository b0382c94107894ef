"""Lets the leaders of a group pin its posts."""

from dataclasses import replace
from datetime import datetime

from django.utils import timezone

from common.database.transactions import atomic, lock
from common.errors import no_such
from common.limits.counts import MAX_PINNED
from grpc_services.clients import groups
from grpc_services.clients.tweets import Tweet as TweetRecord
from hydration.invalidate import Change, drop_after_commit
from messaging.events import GroupPinChanged
from messaging.outbox import publish
from tweets import permissions, selectors
from tweets.models import Tweet
from tweets.selectors.groups import list_pinned_ids


def pin_in_group(*, group_id: int, tweet_id: int, user_id: int) -> TweetRecord:
    """Pins the post. Idempotent. A group has at most `MAX_PINNED` pins."""
    tweet = _get_post(group_id, tweet_id, user_id)
    if tweet.pinned_in_group_at:
        return tweet
    # Leaders cannot unpin a post of a suspended or blocking author, so it makes room by itself.
    pinned_ids = list_pinned_ids(group_id)
    visible_ids = {post.id for post in selectors.get_readable(pinned_ids, viewer_id=user_id)}
    hidden_ids = [id for id in pinned_ids if id not in visible_ids]
    now = timezone.now()
    with atomic("tweets"):
        lock("tweets", f"pins of group {group_id}")
        other_ids = set(list_pinned_ids(group_id)) - {tweet.id}
        if len(other_ids) >= MAX_PINNED and hidden_ids:
            other_ids.discard(hidden_ids[-1])
            _store(hidden_ids[-1], None)
        permissions.pin_one_more.check(num_pinned=len(other_ids), limit=MAX_PINNED)
        if not _store(tweet.id, now):
            raise no_such("tweet")
    return replace(tweet, pinned_in_group_at=now)


def unpin_in_group(*, group_id: int, tweet_id: int, user_id: int) -> TweetRecord:
    tweet = _get_post(group_id, tweet_id, user_id)
    if tweet.pinned_in_group_at:
        with atomic("tweets"):
            _store(tweet.id, None)
    return replace(tweet, pinned_in_group_at=None)


def _get_post(group_id: int, tweet_id: int, user_id: int) -> TweetRecord:
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.group_id != group_id:
        raise no_such("tweet")
    group = groups.find_readable(group_id, user_id=user_id)
    permissions.pin_in_group.check(is_leader=bool(group and group.role == "leader"))
    return tweet


def _store(tweet_id: int, pinned_at: datetime | None) -> bool:
    """Returns whether the tweet still exists."""
    drop_after_commit("tweets", Change(entries=[tweet_id]))
    publish(GroupPinChanged(tweet_id=tweet_id, at=timezone.now()), service="tweets")
    return bool(Tweet.objects.filter(id=tweet_id).update(pinned_in_group_at=pinned_at))

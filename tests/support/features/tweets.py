"""Tweets whose ids ascend in the order in which a test writes them."""

import time
from typing import Any

from django.utils import timezone

from accounts.models import User
from deploy.local.conditions import wait_until
from tests.support.factories import TweetFactory
from tweets.models import Tweet, TweetVersion


def tick() -> None:
    """Waits for the next millisecond, because ids within one millisecond are unordered."""
    now = _millisecond()
    wait_until(lambda: _millisecond() > now)


def write(author: User, content: str = "hello", **fields: Any) -> Tweet:
    """Creates a tweet newer than all written before, and older than all written after."""
    tick()
    tweet: Tweet = TweetFactory.create(user_id=author.id, content=content, **fields)
    tick()
    return tweet


def edit_under_block(tweet_id: int, content: str) -> None:
    """Edits a direct message despite a block, as earlier releases allowed."""
    row = Tweet.objects.get(id=tweet_id)
    TweetVersion.objects.create(
        tweet_id=row.id,
        content=row.content,
        mentions=row.mentions,
        recipients=row.recipients,
        written_at=row.edited_at or row.created_at,
    )
    tick()
    Tweet.objects.filter(id=row.id).update(content=content, edited_at=timezone.now())


def _millisecond() -> int:
    return time.time_ns() // 1_000_000

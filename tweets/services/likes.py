"""Likes. Liking and unliking are idempotent."""

from collections.abc import Mapping
from dataclasses import replace

from django.db import IntegrityError
from django.utils import timezone

from common.database.transactions import atomic, violates_constraint
from common.postgresql.statements import Row
from grpc_services.clients.tweets import Tweet as TweetRecord
from messaging.events import TweetLiked, TweetUnliked
from messaging.outbox import publish
from tweets import selectors
from tweets.models import Like, Tweet
from tweets.rules import consent
from tweets.services.counters import decrement_counter, write_and_count


def like(*, tweet_id: int, user_id: int) -> TweetRecord:
    """Likes the tweet and returns its new state, without another query.

    Given a repost's id, it likes the original tweet.
    """
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.liked:
        return tweet
    consent.check_reaction(user_id, tweet)
    now = timezone.now()
    try:
        num_likes = write_and_count(
            Row(Like, {"tweet_id": tweet.id, "user_id": user_id, "created_at": now}),
            event=TweetLiked(tweet_id=tweet.id, user_id=user_id, author_id=tweet.user_id, at=now),
            tweet_id=tweet.id,
            counter="num_likes",
            viewer=user_id,
        )
    except IntegrityError as error:  # a concurrent request has liked the tweet
        if not violates_constraint(error, "tweets_like_once", "tweets_like.tweet_id"):
            raise
        return selectors.get_tweet(tweet.id, viewer_id=user_id)
    return replace(tweet, liked=True, num_likes=num_likes)


def unlike(*, tweet_id: int, user_id: int) -> TweetRecord | None:
    """Removes the like. Returns the tweet's new state, or None if the user may not see it."""
    target = selectors.find_marked(tweet_id, viewer_id=user_id)
    with atomic("tweets"):
        unlike_locked(Tweet.objects.lock([target.id]), user_id)
    return target.record and selectors.find_tweet(target.id, viewer_id=user_id)


def unlike_locked(tweets: Mapping[int, Tweet], user_id: int) -> None:
    """Deletes the user's likes of the tweets, which the caller has locked."""
    likes = Like.objects.filter(user_id=user_id, tweet_id__in=list(tweets))
    liked_ids = list(likes.values_list("tweet_id", flat=True))
    if not liked_ids:
        return
    likes.delete()
    decrement_counter(liked_ids, "num_likes", viewer=user_id)
    now = timezone.now()
    publish(
        *(
            TweetUnliked(tweet_id=id, user_id=user_id, author_id=tweets[id].user_id, at=now)
            for id in liked_ids
        ),
        service="tweets",
    )

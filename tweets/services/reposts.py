"""Reposts, which are entries of their own. Reposting and undoing it are idempotent."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from django.db import IntegrityError
from django.utils import timezone

from common.database.transactions import atomic, violates_constraint, with_new_id
from common.ids import created_at
from common.postgresql.statements import Row
from grpc_services.clients.tweets import Tweet as TweetRecord
from grpc_services.domain.constants import FOLLOWERS, PUBLIC
from hydration.invalidate import Change, drop_after_commit
from messaging.events import TweetUnreposted
from messaging.outbox import publish
from tweets import permissions, selectors
from tweets.events import tweet_reposted
from tweets.models import Tweet
from tweets.rules import consent
from tweets.services.counters import decrement_counter, write_and_count


def repost(*, tweet_id: int, user_id: int, is_private: bool = False) -> TweetRecord:
    """Reposts the tweet and returns its new state, as `like` does.

    A private repost stays for the user's followers, whether or not the account is locked. It
    replaces an earlier public repost. The result's `is_private_repost` is as it is stored.
    """
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.reposted:
        stored = Tweet.objects.filter(repost_of_id=tweet.id, user_id=user_id)
        was_private = stored.filter(visibility=FOLLOWERS).exists()
        if was_private or not is_private:
            return replace(tweet, is_private_repost=was_private)
        undo_repost(tweet_id=tweet.id, user_id=user_id)
    permissions.share_tweet.check(
        user_id=user_id, author_id=tweet.user_id, visibility=tweet.visibility
    )
    consent.check_reaction(user_id, tweet)

    def write(id: int) -> int:
        values: dict[str, Any] = {
            "id": id, "user_id": user_id, "repost_of_id": tweet.id, "created_at": created_at(id),
            "visibility": FOLLOWERS if is_private else PUBLIC,
        }  # fmt: skip
        return write_and_count(
            Row(Tweet, values),
            event=tweet_reposted(
                id=id, user_id=user_id, tweet_id=tweet.id, author_id=tweet.user_id
            ),
            tweet_id=tweet.id,
            counter="num_reposts",
            viewer=user_id,
        )

    try:
        num_reposts = with_new_id(write, model=Tweet)
    except IntegrityError as error:  # a concurrent request has reposted it
        if not violates_constraint(error, "tweets_tweet_one_repost", "tweets_tweet.repost_of_id"):
            raise
        return selectors.get_tweet(tweet.id, viewer_id=user_id)
    return replace(tweet, reposted=True, num_reposts=num_reposts, is_private_repost=is_private)


def undo_repost(*, tweet_id: int, user_id: int) -> TweetRecord | None:
    """Removes the repost. Returns the tweet's new state, or None if the user may not see it."""
    target = selectors.find_marked(tweet_id, viewer_id=user_id)
    with atomic("tweets"):
        undo_reposts_locked(Tweet.objects.lock([target.id]), user_id)
    return target.record and selectors.find_tweet(target.id, viewer_id=user_id)


def undo_reposts_locked(tweets: Mapping[int, Tweet], user_id: int) -> None:
    """Deletes the user's reposts of the tweets, which the caller has locked."""
    entries = list(Tweet.objects.filter(user_id=user_id, repost_of__in=list(tweets)))
    delete_entries(entries, {id: tweet.user_id for id, tweet in tweets.items()})
    tweet_ids = [entry.repost_of_id for entry in entries if entry.repost_of_id]
    decrement_counter(tweet_ids, "num_reposts", viewer=user_id)


def delete_entries(entries: Collection[Tweet], authors: Mapping[int, int]) -> None:
    """Deletes reposts, without updating counters. `authors` maps their originals to authors."""
    if not entries:
        return
    entry_ids = [entry.id for entry in entries]
    Tweet.objects.filter(id__in=entry_ids).delete()
    drop_after_commit("tweets", Change(entries=entry_ids))
    now = timezone.now()
    publish(
        *(
            TweetUnreposted(
                id=entry.id,
                tweet_id=entry.repost_of_id,
                user_id=entry.user_id,
                author_id=authors[entry.repost_of_id],
                at=now,
            )
            for entry in entries
            if entry.repost_of_id is not None
        ),
        service="tweets",
    )

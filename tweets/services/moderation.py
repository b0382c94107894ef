"""Moderators' actions on tweets."""

from collections.abc import Collection
from itertools import batched

from django.utils import timezone

from common.database.transactions import atomic
from grpc_services.domain import link_previews
from hydration.invalidate import Change, drop
from messaging.events import TweetsAmended
from messaging.outbox import publish
from messaging.staff import RemovedItem, publish_removals
from tweets.models import SensitiveMark, Tweet
from tweets.selectors.versions import list_media_ids
from tweets.services.deletion import BATCH_SIZE, prevent_import, remove_tweets
from tweets.services.link_previews import decline_previews


def mark_sensitive(tweet_ids: Collection[int], *, action_id: int, is_lifted: bool) -> None:
    """Sets or lifts a moderator's `sensitive` mark on the tweets, without creating a version.

    See `grpc_services.clients.enforcement`.
    """
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids)
        active_marks = SensitiveMark.objects.filter(tweet_id__in=tweets, is_lifted=False)
        author_choices = {id: tweet.sensitive for id, tweet in tweets.items()}
        author_choices.update(active_marks.values_list("tweet_id", "was_sensitive"))
        marks = [
            SensitiveMark(tweet_id=id, action_id=action_id, was_sensitive=author_choices[id])
            for id in tweets
        ]
        SensitiveMark.objects.bulk_create(marks, ignore_conflicts=True)
        if is_lifted:
            active_marks.filter(action_id=action_id).update(is_lifted=True)
        marked_ids = set(active_marks.values_list("tweet_id", flat=True))
        for id, tweet in tweets.items():
            tweet.sensitive = id in marked_ids or author_choices[id]
        Tweet.objects.bulk_update(tweets.values(), ["sensitive"])
        if tweets:
            publish(TweetsAmended(ids=tuple(tweets), at=timezone.now()), service="tweets")
    # If this invalidation fails, the moderation service retries the whole call. So the worker does
    # not have to repeat it.
    drop(Change(entries=tweet_ids))


def remove_for_moderator(tweet_ids: Collection[int], *, user_id: int | None) -> None:
    """Deletes the tweets, and keeps their author from importing them, even if already deleted."""
    remove_tweets(tweet_ids, by_moderator=True)
    if user_id:
        prevent_import(dict.fromkeys(tweet_ids, user_id))


def remove_as_staff(tweet_ids: Collection[int], *, moderator: str) -> None:
    """Deletes tweets from the admin. The moderation service logs it and notifies the authors."""
    for ids in batched(tweet_ids, BATCH_SIZE):
        with atomic("tweets"):
            tweets = Tweet.objects.tweets().filter(id__in=ids).order_by("-id")
            media_ids = list_media_ids(tweets)
            removals = [
                RemovedItem(
                    id=tweet.id,
                    user_id=tweet.user_id,
                    text=_describe(tweet),
                    media_ids=media_ids[tweet.id],
                )
                for tweet in tweets
            ]
            publish_removals("remove", removals, moderator=moderator, service="tweets")
            remove_tweets(ids, by_moderator=True)


def remove_previews_as_staff(tweet_ids: Collection[int], *, moderator: str) -> None:
    """Removes link previews at the request of a staff member in the admin.

    The moderation service logs the action, notifies the authors and bans the links.
    """
    for ids in batched(tweet_ids, BATCH_SIZE):
        with atomic("tweets"):
            tweets = [tweet for tweet in Tweet.objects.lock(ids).values() if tweet.link_preview]
            removals = [
                RemovedItem(
                    id=tweet.id,
                    user_id=tweet.user_id,
                    text=preview.describe(),
                    link_keys=sorted(preview.link_keys),
                )
                for tweet in tweets
                if (preview := link_previews.load(tweet.link_preview))
            ]
            publish_removals("remove_preview", removals, moderator=moderator, service="tweets")
            decline_previews(tweets)


def _describe(tweet: Tweet) -> str:
    preview = link_previews.load(tweet.link_preview)
    return f"{tweet.content}\n{preview.describe()}" if preview else tweet.content

"""Keeps tweets' copies of their pictures current: see `grpc_services.clients.media`."""

from collections.abc import Collection

from django.utils import timezone

from common.batches import batched
from common.db import atomic
from grpc_services.clients import media
from hydration.invalidate import Change, drop
from messaging.events import TweetsAmended
from messaging.outbox import publish
from tweets import selectors
from tweets.models import Tweet, TweetMedia

# The pictures of one transaction.
BATCH = 200


def refresh_media(media_ids: Collection[int]) -> None:
    """Idempotent. The change is no edit, and makes no version."""
    for ids in batched(media_ids, BATCH):
        if tweet_ids := selectors.find_ids_by_media(ids):
            _refresh(tweet_ids, ids)


def _refresh(tweet_ids: Collection[int], media_ids: Collection[int]) -> None:
    current = media.get_attachments(media_ids)
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids).values()
        for tweet in tweets:
            tweet.media = media.dump(media.refreshed(media.load(tweet.media), current))
        Tweet.objects.bulk_update(tweets, ["media"])
        if emptied := tuple(tweet.id for tweet in tweets if not tweet.media):
            publish(TweetsAmended(ids=emptied, at=timezone.now()), service="tweets")
    drop(Change(entries=tweet_ids))
    # Last, because a retry after an outage of the cache finds the tweets by these rows.
    TweetMedia.objects.filter(media_id__in=[id for id in current if not current[id]]).delete()

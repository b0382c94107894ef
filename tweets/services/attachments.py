"""Keeps tweets' copies of their attachments current: see `grpc_services.clients.media`."""

from collections.abc import Collection
from itertools import batched

from django.conf import settings
from django.utils import timezone

from common.database.transactions import atomic, execute_with_values
from grpc_services.clients import media
from grpc_services.clients.remote_images import find_banned
from hydration.invalidate import Change, drop
from messaging.events import TweetsAmended
from messaging.outbox import publish
from tweets import selectors
from tweets.models import Tweet, TweetMedia
from tweets.services.editing import write_edit
from tweets.services.media_edits import find_new_descriptions
from tweets.services.remote import images

# The number of uploads in one transaction.
BATCH_SIZE = 200

# This is raw SQL because `bulk_update` takes twice as long.
_UPDATE_SQL = """
WITH copies (id, media) AS ({rows})
UPDATE tweets_tweet SET media = (SELECT media FROM copies WHERE copies.id = tweets_tweet.id)
WHERE id IN (SELECT id FROM copies)
"""


def refresh_media(media_ids: Collection[int]) -> None:
    """Updates the tweets' copies of these uploads' metadata. Idempotent.

    Only a change of the alt text is recorded as an edit of the tweet.
    """
    for ids in batched(media_ids, BATCH_SIZE):
        if tweet_ids := selectors.find_ids_by_media(ids):
            _refresh(tweet_ids, ids)


def _refresh(tweet_ids: Collection[int], media_ids: Collection[int]) -> None:
    current = media.get_attachments(media_ids)
    lost_ids = {id for id in current if not current[id]}
    banned_ids = lost_ids if settings.FEDERATION == "off" else find_banned(lost_ids)
    with atomic("tweets"):
        rows = Tweet.objects.lock(tweet_ids).values()
        images.refresh([row for row in rows if row.url], current, banned_ids=banned_ids)
        tweets = [row for row in rows if not row.url]
        amended_ids = []
        for tweet in tweets:
            if changes := find_new_descriptions(tweet, current):
                write_edit(tweet, changes)
            copies = media.load(tweet.media)
            new_copies = media.refresh_copies(copies, current)
            tweet.media = media.dump(new_copies)
            if len(new_copies) < len(copies):
                amended_ids.append(tweet.id)
        execute_with_values("tweets", _UPDATE_SQL, [(tweet.id, tweet.media) for tweet in tweets])
        if amended_ids:
            publish(TweetsAmended(ids=tuple(amended_ids), at=timezone.now()), service="tweets")
    drop(Change(entries=tweet_ids))
    # This comes last, because a retry after an outage of the cache finds the tweets by these rows.
    TweetMedia.objects.filter(media_id__in=lost_ids).delete()

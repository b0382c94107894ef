"""Gives pictures new names when somebody loses the right to see them.

A needless new name only makes readers load the tweet again, so every doubt leads to one.
"""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress

from django.db.models import Q
from django.utils import timezone

from common.batches import batched
from common.db import execute_with_values
from common.errors import Unavailable
from common.ids import MAX_ID
from common.index_order import newest_of
from grpc_services.clients import tweets
from grpc_services.clients.tweets import FOLLOWERS
from media.models import RESTRICTED, Media, held_by
from media.services.bans import remove_and_ban
from media.services.changes import BATCH, rename
from media.services.claims import reconcile, release
from messaging.events import RenamingSliced
from messaging.outbox import publish_alone

_WITH_MEDIA_FOR_FOLLOWERS = """
WITH asked (id) AS ({rows}) SELECT id FROM asked WHERE EXISTS (
    SELECT 1 FROM media_media WHERE user_id = asked.id
        AND visibility IN ('followers', 'mentioned') AND visibility = 'followers'
)
"""  # the first condition is that of the index `media_restricted`


def release_deleted(tweet_ids: Mapping[int, int]) -> None:
    """`tweet_ids` maps uploads to the deleted tweets that showed them."""
    if not tweet_ids:
        return
    rows = Media.objects.filter(id__in=list(tweet_ids))
    deleted = set(tweet_ids.values())
    rename(rows.exclude(held_by(deleted)))  # their holder is unknown, or a newer tweet
    release(rows.filter(held_by(deleted)))


def release_from_tweets(authors: Mapping[int, int], *, moderated: Collection[int]) -> None:
    """Does the same for events that name no uploads, and removes those of `moderated` tweets.

    `authors` maps deleted tweets to their authors.
    """
    own = Media.objects.filter(purpose="tweet", user_id__in=set(authors.values()))
    if not own.exists():
        return
    # A deleted tweet may have shown a picture that is older than it and is now in a newer tweet.
    posted_again = Q()
    for tweet_id, user_id in authors.items():
        posted_again |= Q(user_id=user_id, id__lt=tweet_id, holder_id__gt=tweet_id)
    remove_and_ban(list(own.filter(holder_id__in=moderated).values_list("id", flat=True)))
    _rename_claimed(set(authors.values()))
    rename(own.filter(posted_again))
    release(own.filter(holder_id__in=list(authors)))


def rename_in_tweets(authors: Mapping[int, int]) -> None:
    """`authors` maps tweets that lost a mention to their authors."""
    _rename_claimed(set(authors.values()))
    rename(Media.objects.filter(RESTRICTED, held_by(list(authors))))


def rename_of_authors(losses: Mapping[int, Collection[int]]) -> None:
    """Maps each author to the users who are blocked or block, or to none for a lost follower."""
    _rename_claimed(set(losses))
    for user_id, other_ids in losses.items():
        rename_slice(user_id, other_ids=tuple(sorted(other_ids)))


def rename_for_followers(author_ids: Collection[int]) -> None:
    """The authors have lost a follower. Publishes a slice for each who has media for followers."""
    for ids in batched(author_ids, BATCH):
        _rename_claimed(ids)
        found = execute_with_values("media", _WITH_MEDIA_FOR_FOLLOWERS, [(id,) for id in ids])
        now = timezone.now()
        slices = (
            RenamingSliced(user_id=id, other_ids=(), before_id=MAX_ID, at=now) for (id,) in found
        )
        publish_alone(*slices, service="media")


def rename_slice(user_id: int, *, other_ids: tuple[int, ...], before_id: int = MAX_ID) -> None:
    """Renames among the author's next pictures, newest first, and publishes the next slice.

    A lost follower could see all pictures for followers. A block ends follows by their own events,
    so it concerns only the tweets that address the other user.
    """
    rows = newest_of(Media.objects.filter(RESTRICTED, id__lt=before_id), "user_id", user_id)
    if not other_ids:
        rows = rows.filter(visibility=FOLLOWERS)
    ids = list(rows.values_list("id", flat=True)[:BATCH])
    rename(Media.objects.filter(id__in=_shown_to(set(other_ids), ids) if other_ids else ids))
    if len(ids) == BATCH:
        now = timezone.now()
        following = RenamingSliced(user_id=user_id, other_ids=other_ids, before_id=ids[-1], at=now)
        publish_alone(following, service="media")


def _shown_to(user_ids: set[int], media_ids: Sequence[int]) -> set[int]:
    """Leaves out the pictures of tweets that address none of the users."""
    try:
        found = tweets.get_tweets_by_media(media_ids)
    except Unavailable:  # new names do not wait for the end of an outage
        found = []
    others = (tweet for tweet in found if user_ids.isdisjoint(tweet.recipient_ids))
    return set(media_ids).difference(copy.id for tweet in others for copy in tweet.media)


def release_from_profiles(user_ids: Collection[int]) -> None:
    """Releases the avatars and headers that the users have replaced."""
    rows = Media.objects.filter(user_id__in=user_ids).exclude(purpose="tweet")
    rows = rows.exclude(holder_id=None, claimed_at=None)
    if rows.update(claimed_at=timezone.now()):  # voids the answers that others are waiting for
        reconcile(rows)


def _rename_claimed(user_ids: Collection[int]) -> None:
    """Finds the tweets of the users' claimed pictures, and renames those whose tweet is unknown."""
    claimed = Media.objects.filter(purpose="tweet", user_id__in=user_ids, claimed_at__isnull=False)
    with suppress(Unavailable):
        reconcile(claimed)
    rename(claimed)

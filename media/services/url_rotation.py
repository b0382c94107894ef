"""Renames uploads, which changes their URLs, when somebody loses the right to see them.

An unnecessary rename only makes readers load the tweet again, so when in doubt, uploads are
renamed.
"""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from itertools import batched

from django.db.models import Q
from django.utils import timezone

from common.database.index_order import newest_of
from common.database.transactions import execute_with_values
from common.errors import Unavailable
from common.ids import MAX_ID
from grpc_services.clients import tweets
from grpc_services.clients.tweets import FOLLOWERS
from media.models import RESTRICTED, Media, held_by
from media.services.bans import remove_and_ban
from media.services.changes import BATCH_SIZE, rename
from media.services.claims import reconcile, release
from messaging.events import RenamingSliced
from messaging.outbox import publish_alone

_AUTHORS_WITH_FOLLOWER_MEDIA_SQL = """
WITH asked (id) AS ({rows}) SELECT id FROM asked WHERE EXISTS (
    SELECT 1 FROM media_media WHERE user_id = asked.id
        AND visibility IN ('followers', 'mentioned') AND visibility = 'followers'
)
"""  # the redundant IN condition matches the partial index `media_restricted`


def release_deleted(tweet_ids: Mapping[int, int]) -> None:
    """Releases the uploads of deleted tweets. `tweet_ids` maps each upload to its tweet."""
    if not tweet_ids:
        return
    rows = Media.objects.filter(id__in=list(tweet_ids))
    deleted_ids = set(tweet_ids.values())
    rename(rows.exclude(held_by(deleted_ids)))  # their holder is unknown, or a newer tweet
    release(rows.filter(held_by(deleted_ids)))


def release_from_tweets(authors: Mapping[int, int], *, moderated_ids: Collection[int]) -> None:
    """Releases the uploads of deleted tweets whose events do not list their uploads.

    The uploads of tweets that a moderator deleted are removed and banned. `authors` maps the
    deleted tweets to their authors.
    """
    author_uploads = Media.objects.filter(purpose="tweet", user_id__in=set(authors.values()))
    if not author_uploads.exists():
        return
    # A deleted tweet may have shown an upload that is older than it and is now in a newer tweet.
    posted_again = Q()
    for tweet_id, user_id in authors.items():
        posted_again |= Q(user_id=user_id, id__lt=tweet_id, holder_id__gt=tweet_id)
    remove_and_ban(
        list(author_uploads.filter(holder_id__in=moderated_ids).values_list("id", flat=True))
    )
    _rename_claimed(set(authors.values()))
    rename(author_uploads.filter(posted_again))
    release(author_uploads.filter(holder_id__in=list(authors)))


def rename_in_tweets(authors: Mapping[int, int]) -> None:
    """Renames the uploads of tweets that lost a mention. `authors` maps tweets to their authors."""
    _rename_claimed(set(authors.values()))
    rename(Media.objects.filter(RESTRICTED, held_by(list(authors))))


def rename_for_authors(other_ids_by_author: Mapping[int, Collection[int]]) -> None:
    """Renames the authors' restricted uploads after blocks or lost followers.

    Each author maps to the other parties of the new blocks. An empty collection means that the
    author lost a follower.
    """
    _rename_claimed(set(other_ids_by_author))
    for user_id, other_ids in other_ids_by_author.items():
        rename_slice(user_id, other_ids=tuple(sorted(other_ids)))


def rename_for_followers(author_ids: Collection[int]) -> None:
    """Publishes a slice for each author who lost a follower and has followers-only media."""
    for ids in batched(author_ids, BATCH_SIZE):
        _rename_claimed(ids)
        author_rows = execute_with_values(
            "media", _AUTHORS_WITH_FOLLOWER_MEDIA_SQL, [(id,) for id in ids]
        )
        now = timezone.now()
        slices = (
            RenamingSliced(user_id=id, other_ids=(), before_id=MAX_ID, at=now)
            for (id,) in author_rows
        )
        publish_alone(*slices, service="media")


def rename_slice(user_id: int, *, other_ids: tuple[int, ...], before_id: int = MAX_ID) -> None:
    """Renames the affected uploads in one batch, newest first, and publishes the next slice.

    After a lost follower, all followers-only uploads are affected. After a block, only the uploads
    of tweets that address the other user are, because the follows that a block ends have their own
    events.
    """
    rows = newest_of(Media.objects.filter(RESTRICTED, id__lt=before_id), "user_id", user_id)
    if not other_ids:
        rows = rows.filter(visibility=FOLLOWERS)
    ids = list(rows.values_list("id", flat=True)[:BATCH_SIZE])
    rename(
        Media.objects.filter(id__in=_select_addressed_to(set(other_ids), ids) if other_ids else ids)
    )
    if len(ids) == BATCH_SIZE:
        now = timezone.now()
        next_slice = RenamingSliced(user_id=user_id, other_ids=other_ids, before_id=ids[-1], at=now)
        publish_alone(next_slice, service="media")


def _select_addressed_to(user_ids: set[int], media_ids: Sequence[int]) -> set[int]:
    """Returns the upload ids, except those whose tweet is known to address none of the users."""
    try:
        holder_tweets = tweets.get_tweets_by_media(media_ids)
    except Unavailable:  # rename all of them, rather than wait for the outage to end
        holder_tweets = []
    unrelated_tweets = (
        tweet for tweet in holder_tweets if user_ids.isdisjoint(tweet.recipient_ids)
    )
    return set(media_ids).difference(copy.id for tweet in unrelated_tweets for copy in tweet.media)


def release_from_profiles(user_ids: Collection[int]) -> None:
    """Releases the avatars and headers that the users have replaced."""
    rows = Media.objects.filter(user_id__in=user_ids).exclude(purpose="tweet")
    rows = rows.exclude(holder_id=None, claimed_at=None)
    if rows.update(claimed_at=timezone.now()):  # invalidates concurrent reconciliations
        reconcile(rows)


def _rename_claimed(user_ids: Collection[int]) -> None:
    """Confirms the users' pending claims, and renames the uploads whose tweet is still unknown."""
    claimed_uploads = Media.objects.filter(
        purpose="tweet", user_id__in=user_ids, claimed_at__isnull=False
    )
    with suppress(Unavailable):
        reconcile(claimed_uploads)
    rename(claimed_uploads)

"""Releases the uploads of deleted tweets and replaced profile images, which ends all their URLs.

An unnecessary rename only makes readers load the tweet again, so when in doubt, uploads are
renamed.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress

from django.db.models import Q
from django.utils import timezone

from common.errors import Unavailable
from media.models import Media, held_by
from media.services.bans import remove_and_ban
from media.services.changes import rename
from media.services.claims import reconcile, release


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

"""Gives pictures new names when somebody loses the right to see them.

A needless new name only makes readers load the tweet again, so every doubt leads to one.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress

from django.db.models import Q
from django.utils import timezone

from common.errors import Unavailable
from grpc_services.clients.tweets import FOLLOWERS, MENTIONED
from media.models import Media
from media.services.changes import remove, rename
from media.services.claims import reconcile, release

RESTRICTED = (FOLLOWERS, MENTIONED)


def release_from_tweets(authors: Mapping[int, int], *, moderated: Collection[int]) -> None:
    """`authors` maps deleted tweets to their authors. Pictures of `moderated` ones are removed."""
    own = Media.objects.filter(purpose="tweet", user_id__in=set(authors.values()))
    if not own.exists():
        return
    # A deleted tweet may have shown a picture that is older than it and is now in a newer tweet.
    posted_again = Q()
    for tweet_id, user_id in authors.items():
        posted_again |= Q(user_id=user_id, id__lt=tweet_id, holder_id__gt=tweet_id)
    remove(own.filter(holder_id__in=moderated))
    _rename(set(authors.values()), posted_again)
    release(own.filter(holder_id__in=list(authors)))


def rename_in_tweets(authors: Mapping[int, int]) -> None:
    """`authors` maps tweets that lost a mention to their authors."""
    _rename(set(authors.values()), Q(holder_id__in=list(authors), visibility__in=RESTRICTED))


def rename_of_authors(user_ids: Collection[int], visibilities: Collection[str]) -> None:
    _rename(user_ids, Q(visibility__in=visibilities))


def release_from_profiles(user_ids: Collection[int]) -> None:
    """Releases the avatars and headers that the users have replaced."""
    rows = Media.objects.filter(user_id__in=user_ids).exclude(purpose="tweet")
    rows = rows.exclude(holder_id=None, claimed_at=None)
    if rows.update(claimed_at=timezone.now()):  # voids the answers that others are waiting for
        reconcile(rows)


def _rename(user_ids: Collection[int], concerned: Q) -> None:
    """Also renames the users' claimed pictures whose tweet is unknown."""
    own = Media.objects.filter(purpose="tweet", user_id__in=user_ids)
    claimed = Q(claimed_at__isnull=False)
    with suppress(Unavailable):  # new names do not wait for the end of an outage
        reconcile(own.filter(claimed))
    rename(own.filter(concerned | claimed))

"""Deletes the old remote posts that nobody here has touched. They can be fetched again."""

from collections.abc import Collection
from datetime import datetime
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils import timezone

from common.database.transactions import atomic
from common.fediverse.handles import is_handle
from common.ids import first_id_at
from common.limits.periods import REMOTE_POST_RETENTION
from common.observability.metrics import ROWS_PRUNED
from grpc_services.clients import enforcement, moderation
from grpc_services.domain.constants import MENTIONED
from messaging import periodic
from messaging.watches import Now
from tweets.models import (
    Bookmark,
    DraftReference,
    Gap,
    Origin,
    RemoteTweet,
    SensitiveMark,
    ThreadMute,
    Tweet,
    Vote,
)
from tweets.models.tweets import LOCAL_REPLY
from tweets.services.deletion import BATCH_SIZE, remove_tweets
from tweets.text.entities import load_mentions

# A post with more reposts is kept, without asking whether a member made one of them.
_MAX_REPOSTS = 100
_MAX_GAPS = 5000


def _select_due(now: datetime | Now) -> QuerySet[RemoteTweet]:
    return RemoteTweet.objects.filter(check_at__lte=now).order_by("check_at")


@periodic.when(_select_due)
def prune_remote_posts() -> None:
    """Handles one batch, so that the events of its deletions never hold up new tweets for long."""
    now = timezone.now()
    ids = list(_select_due(now).values_list("id", flat=True)[:BATCH_SIZE])
    if not ids:
        return
    _delete_gaps(list(Gap.objects.filter(root_id__in=ids).values_list("id", flat=True)[:_MAX_GAPS]))
    candidates = {tweet.id: tweet for tweet in _list_untouched(ids, now)}
    unused_ids = (
        candidates.keys()
        - _find_reposted_here(candidates)
        - moderation.find_reported_tweets(candidates)
    )
    parent_ids = {parent_id for id in unused_ids if (parent_id := candidates[id].parent_id)}
    with atomic("tweets"):
        Tweet.objects.lock(unused_ids | parent_ids)
        count = remove_tweets([tweet.id for tweet in _list_untouched(unused_ids, now)])
        sources = RemoteTweet.objects.filter(
            Q(id__in=unused_ids) | Q(check_at__lte=now), id__in=ids
        )
        # A post that moderators have removed has an `Origin`, and must never be fetched again.
        sources.filter(~_has(Tweet, "id"), ~_has(Origin, "id")).delete()
        sources.update(check_at=now + REMOTE_POST_RETENTION)
        # A thread goes from its last replies upwards, so that it never shows a deleted parent.
        parent_ids |= _delete_gaps(parent_ids)
        RemoteTweet.objects.filter(_has(Tweet, "id"), id__in=parent_ids).update(check_at=now)
    ROWS_PRUNED.labels("remote_posts").inc(count)


def _list_untouched(ids: Collection[int], now: datetime) -> list[Tweet]:
    """Applies the conditions that need no other service. Only members like such posts."""
    thread_id = OuterRef("thread_id")
    tweets = (
        Tweet.objects.filter(id__in=ids, num_likes=0, num_replies=0)
        .exclude(visibility=MENTIONED)
        .alias(thread_id=Coalesce("root_id", "id"))
        .filter(
            ~_has(Bookmark, "tweet_id"),
            ~_has(Vote, "tweet_id"),
            ~_has(SensitiveMark, "tweet_id"),
            ~_has(DraftReference, "target_id"),
            ~_has(Gap, "parent_id"),
            ~_has(Tweet, "repost_of", id__gt=first_id_at(now - REMOTE_POST_RETENTION)),
            ~_has(ThreadMute, "tweet_id"),
            ~Exists(Tweet.objects.filter(LOCAL_REPLY, root_id=thread_id)),
            ~Exists(Tweet.objects.filter(id=thread_id, url="")),
            ~Exists(Tweet.objects.filter(quote_of=OuterRef("id"), url="")),
            ~Exists(Tweet.objects.filter(id=OuterRef("quote_of"), url="")),
            quote_detached=False,  # a new copy could embed the quoted tweet again
            num_reposts__lte=_MAX_REPOSTS,
        )
    )
    return [
        tweet
        for tweet in tweets.only("parent_id", "mentions")
        if all(is_handle(mention.username) for mention in load_mentions(tweet.mentions))
    ]


def _has(model: Any, column: str, **conditions: int) -> Exists:
    return Exists(model.objects.filter(**{column: OuterRef("id")}, **conditions))


def _find_reposted_here(ids: Collection[int]) -> set[int]:
    reposts = list(Tweet.objects.filter(repost_of__in=ids).values_list("repost_of", "user_id"))
    remote_ids = enforcement.find_remote_ids({user_id for _, user_id in reposts})
    return {id for id, user_id in reposts if id and user_id not in remote_ids}


def _delete_gaps(ids: Collection[int]) -> set[int]:
    """Deletes the gaps among the ids that hold nothing together any more. Returns their parents."""
    empty_gaps = Gap.objects.filter(~_has(Tweet, "parent_id"), ~_has(Gap, "parent_id"))
    parent_ids: set[int] = set()
    while gaps := dict(empty_gaps.filter(id__in=ids).values_list("id", "parent_id")):
        Gap.objects.filter(id__in=gaps).delete()
        ids = gaps.values()
        parent_ids.update(ids)
    return parent_ids

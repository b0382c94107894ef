"""Selects the tweets and reposts that a rule deletes, for both the preview and the job."""

from datetime import datetime, timedelta
from typing import NamedTuple

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from common.database.index_order import oldest_of
from common.database.queries import fetch
from common.ids import EPOCH, first_id_at
from grpc_services.clients.tweets import MENTIONED
from tweets.models import AutoDeletion, Bookmark, OpenPoll, Pin, Tweet
from tweets.models.tweets import GROUP_PIN

MAX_PREVIEW_ROWS = 50_000
# The home page runs this query.
_START_SQL = "SELECT starts_at FROM tweets_autodeletion WHERE user_id = %(user_id)s"


class Preview(NamedTuple):
    num_tweets: int
    num_reposts: int
    is_more: bool  # the user has further old entries, which were not counted


def find_start(user_id: int) -> datetime | None:
    """Returns when the user's rule begins to delete, or None if the user has no rule."""
    rows = fetch("tweets", _START_SQL, user_id=user_id)
    return rows[0][0] if rows else None


def select_old(rule: AutoDeletion) -> QuerySet[Tweet]:
    """Selects a range of the user's entries that includes all old ones, oldest first."""
    # Imported tweets from before `EPOCH` have ids of the day after it.
    end = max(_cutoff(rule), EPOCH) + timedelta(days=1)
    return oldest_of(Tweet.objects.filter(id__lt=first_id_at(end)), "user_id", rule.user_id)


def filter_deletable(entries: QuerySet[Tweet], rule: AutoDeletion) -> QuerySet[Tweet]:
    """Leaves out the user's entries that the rule keeps."""
    own_mark = {"user_id": rule.user_id, "tweet_id": OuterRef("id")}
    exceptions = (
        (True, ~Q(poll="") & Exists(OpenPoll.objects.filter(tweet_id=OuterRef("id")))),
        (True, GROUP_PIN),
        (rule.keep_pinned, Exists(Pin.objects.filter(**own_mark))),
        (rule.keep_bookmarked, Exists(Bookmark.objects.filter(**own_mark))),
        (rule.keep_messages, Q(visibility=MENTIONED)),
        (rule.keep_imported, Q(imported=True)),
        (rule.keep_media, ~Q(media="")),
        (rule.keep_polls, ~Q(poll="")),
        (rule.keep_reposts, Q(repost_of__isnull=False)),
        (rule.keep_from_likes, Q(num_likes__gte=rule.keep_from_likes)),
    )
    conditions = [~Q(condition) for is_kept, condition in exceptions if is_kept]
    return entries.filter(*conditions, created_at__lt=_cutoff(rule))


def preview(rule: AutoDeletion) -> Preview:
    entries = select_old(rule)
    uncounted_ids = entries.values_list("id", flat=True)[MAX_PREVIEW_ROWS : MAX_PREVIEW_ROWS + 1]
    if uncounted_ids:
        entries = entries.filter(id__lt=uncounted_ids[0])
    counts = filter_deletable(entries, rule).aggregate(all=Count("id"), reposts=Count("repost_of"))
    return Preview(counts["all"] - counts["reposts"], counts["reposts"], bool(uncounted_ids))


def _cutoff(rule: AutoDeletion) -> datetime:
    return timezone.now() - timedelta(days=rule.after_days)
